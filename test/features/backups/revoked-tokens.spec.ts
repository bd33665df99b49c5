import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Restore } from '../../../client/umpire.ts';
import { GrantAgentToken } from '../../../src/access/grant-agent-token.ts';
import { RefusedSubject } from '../../../src/access/refused-subject.entity.ts';
import { RevokeAgentTokens } from '../../../src/access/revoke-agent-tokens.ts';
import { mintToken } from '../../../src/access/token-text.ts';
import { runRestore } from '../../../src/backups/backup-commands.ts';
import { writeBackup } from '../../../src/backups/make-backup.ts';
import { NoticeRestore } from '../../../src/backups/notice-restore.ts';
import { restoreBackup } from '../../../src/backups/restore-backup.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { iso, MINUTE_MS } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { openFile, sqliteFileIn } from '../../../src/platform/database/sqlite-file.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN, startApp, type Agent, type IssuedToken, type TestApp, type TestOptions } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { shown } from '../records/requests.ts';

let app: TestApp, directory: string, anna: IssuedToken, bob: IssuedToken;

beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'umpire-backups-'))));
afterEach(async () => {
  await app.close();
  rmSync(directory, { recursive: true });
});

const backUp = async (): Promise<string> => {
  const file = join(directory, `${randomUUIDv7()}.sqlite`);
  await writeBackup(app.config, file);
  return file;
};
const restoreStopped = async (file: string): Promise<string> => {
  const settings = { UMPIRE_DATA: app.config.dataDirectory, DATABASE_URL: app.config.databaseUrl ?? '' };
  const { exitCode, lines } = await runRestore([file], settings, ENTITIES);
  expect(exitCode, lines.join('\n')).toBe(0);
  return lines.join('\n');
};
const unreachable: TestOptions['login'] = ({ address }) => Promise.reject(new SshFailure('ssh_unreachable', address));
const restart = async (): Promise<void> => {
  const { config, clock } = app;
  clock.advance(MINUTE_MS);
  app = await startApp({ dataDirectory: config.dataDirectory, config, clock, login: unreachable });
  await app.tick('compare-restored-hosts');
};
/** @param meanwhile what happens to the database of the stopped service @returns what the command has said */
const restore = async (file: string, meanwhile?: () => unknown): Promise<string> => {
  await app.stop();
  await meanwhile?.();
  const said = await restoreStopped(file);
  await restart();
  return said;
};

const live = (): string => sqliteFileIn(app.config.dataDirectory);
const loseDatabase = (): void => ['', '-wal', '-shm'].forEach((end) => rmSync(live() + end, { force: true }));
const copyByHand = (file: string): void => (loseDatabase(), copyFileSync(file, live()));

const revoke = ({ id }: IssuedToken) => app.admin.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
const answerTo = async ({ token }: { token: string }): Promise<string> =>
  ((await app.as(token).get('/v1/me')).body as { code?: string }).code ?? 'valid';
const answers = (...tokens: readonly { token: string }[]): Promise<string[]> => Promise.all(tokens.map(answerTo));
const lastRestore = (): Promise<Restore> => shown(app.admin, '/v1/restore');
const userOf = (token: string): User => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: token });

/** Two administrators, a backup, and then Bob is removed. @returns the backup */
const removeBob = async (started: Promise<TestApp>): Promise<string> => {
  app = await started;
  anna = await app.tokenFor({ name: 'anna', scopes: ['admin'] });
  bob = await app.tokenFor({ name: 'bob', scopes: ['admin'] });
  const file = await backUp();
  await revoke(bob);
  return file;
};

onEachDatabase('A restore over an intact database (invariant 43)', (start) => {
  it('leaves a removed administrator out, and everybody else in', async () => {
    await restore(await removeBob(start()));
    expect(await answers(anna, bob)).toEqual(['valid', 'token_invalid']);
    await app.as(bob.token).delete('/v1/freeze').set('If-Match', '*').expect(401);
    expect((await lastRestore()).suspendedTokens).toEqual([]);
    const { items } = await shown(app.admin, '/v1/audit/events?kind=token.revoked');
    expect(items).toMatchObject([{ data: { name: 'bob' } }]);
    await app.admin.post('/v1/restore').expect(202);
    expect(await answerTo(anna), 'after the comparison was repeated').toBe('valid');
  });

  it('keeps rotations, blocked users, withdrawn status pages and erasures, and ends sessions', async () => {
    app = await start();
    const program = await app.tokenFor({ scopes: ['read'] });
    const [gone = '', hidden = '', moved = '', same = ''] = await Promise.all(
      ['Gone', 'Hidden', 'Moved', 'Same'].map((name) => app.customer(name)),
    );
    const ofGone = await app.tokenFor({ scopes: ['read'], customerId: gone });
    const share = async (id: string): Promise<string> =>
      `/status${new URL((await app.admin.post(`/v1/customers/${id}/status-page`).expect(201)).body.pageUrl).search}`;
    const pages = [await share(hidden), await share(moved), await share(same)];
    const cookie = String((await app.admin.post('/session').expect(204)).headers['set-cookie']).split(';')[0] ?? '';
    const withCookie = () => app.nobody.get('/v1/me').set('Cookie', cookie);
    await withCookie().expect(200);
    const file = await backUp();

    const rotated = (await app.admin.post(`/v1/tokens/${program.id}/rotate`).send({ overlapMinutes: 0 })).body;
    await app.admin.delete(`/v1/customers/${hidden}/status-page`).expect(204);
    pages.push(await share(moved));
    await app.admin.post(`/v1/customers/${gone}/erasure`).send({ name: 'Gone' }).expect(200);
    const eve = { id: randomUUIDv7(), tokenId: randomUUIDv7(), issuer: 'https://id.example', subject: 'eve' };
    const blocked = { ...eve, reason: 'left', version: 1, createdAt: app.clock.now() };
    await app.database.write((tx) => insertRows(tx, RefusedSubject, blocked));

    for (const time of ['first', 'second']) {
      await restore(file);
      expect(await answers(program, rotated, ofGone), time).toEqual(['token_invalid', 'valid', 'token_invalid']);
      const statuses = await Promise.all(pages.map(async (path) => (await app.nobody.get(path)).status));
      expect(statuses, time).toEqual([404, 404, 200, 200]);
      expect(await app.database.read.manager.find(RefusedSubject)).toEqual([blocked]);
      await app.admin.get(`/v1/customers/${gone}`).expect(404);
      expect((await shown(app.admin, '/v1/audit/events?kind=customer.erased')).items).toHaveLength(1);
      await withCookie().expect(401);
    }
  });

  it('still knows at the second restore in a row, before Umpire has started', async () => {
    const file = await removeBob(start());
    await restore(file, () => restoreStopped(file));
    expect(readdirSync(app.config.dataDirectory).filter((name) => /^before-restore-.*sqlite$/.test(name))).toHaveLength(
      2,
    );
    expect(await answers(anna, bob)).toEqual(['valid', 'token_invalid']);
  });

  it.each([
    ['with', restart],
    ['without', () => undefined],
  ])('remembers a revocation through an older backup that lacks the token, %s a start', async (_, between) => {
    app = await start();
    const older = await backUp();
    const newer = await removeBob(Promise.resolve(app));
    await app.stop();
    await restoreStopped(older);
    await between();
    await restore(newer);
    expect(await answers(anna, bob)).toEqual(['token_suspended', 'token_invalid']);
  });

  it('does not end a suspension', async () => {
    const file = await removeBob(start());
    await app.admin.post('/v1/restore').expect(202);
    await restore(file);
    expect(await answers(anna, bob)).toEqual(['token_suspended', 'token_invalid']);
  });

  it('works when the previous database is of a later version, as in a rollback', async (test) => {
    const file = await removeBob(start());
    test.skip(app.config.databaseUrl !== null);
    await restore(file, () => {
      using later = openFile(live());
      later.exec(
        `ALTER TABLE tokens ADD COLUMN more text; INSERT INTO migrations (timestamp, name) VALUES (9, 'Later')`,
      );
    });
    expect(await answers(anna, bob)).toEqual(['valid', 'token_invalid']);
  });
});

describe('A restore that cannot know what was revoked (invariant 43)', () => {
  const damage = (): void => {
    const pageOf = (): number => {
      using file = openFile(live());
      return Number(file.prepare(`SELECT rootpage FROM sqlite_master WHERE name = 'incidents'`).pluck().get());
    };
    const end = pageOf() * 4096;
    writeFileSync(live(), readFileSync(live()).fill(0xff, end - 4096, end));
  };
  const installAfresh = async (): Promise<void> => {
    loseDatabase();
    await (await startApp({ dataDirectory: app.config.dataDirectory })).stop();
  };

  it.each<[string, (file: string) => unknown]>([
    ['there is no database', loseDatabase],
    ['the database is unreadable', () => writeFileSync(live(), 'not a database')],
    ['the database is of a new server', installAfresh],
    ['the database is that backup, copied by hand', copyByHand],
    ['the first of two restores could not know', (file) => (loseDatabase(), restoreStopped(file))],
  ])('suspends all tokens but the first if %s', async (_, meanwhile) => {
    const file = await removeBob(startApp());
    expect(await restore(file, () => meanwhile(file))).toContain('umpire tokens keep');
    expect(await answers(anna, bob, { token: ADMIN_TOKEN })).toEqual(['token_suspended', 'token_suspended', 'valid']);
  });

  it('trusts a damaged database only with what it has revoked', async () => {
    await restore(await removeBob(startApp()), damage);
    expect(await answers(anna, bob)).toEqual(['token_suspended', 'token_invalid']);
  });

  it('does not trust the database of a standby', async () => {
    const file = await removeBob(startApp());
    await app.stop();
    await restoreBackup({ ...app.config, file, entities: ENTITIES, isOutdated: true }, app.clock.now());
    await restart();
    expect(await answers(anna, bob)).toEqual(['token_suspended', 'token_invalid']);
  });

  it('suspends them when a person asks after a snapshot, also one from the change freeze of a restore', async () => {
    await restore(await removeBob(startApp()));
    await app.stop();
    await restart();
    await app.admin.post('/v1/restore').expect(202);
    expect(await answerTo(anna)).toBe('token_suspended');
  });

  it('suspends them if a backup is copied by hand, also one that was made right after a restore', async () => {
    const file = await removeBob(startApp());
    await app.stop();
    await restoreStopped(file);
    const early = await backUp();
    await restart();
    await revoke(anna);
    await app.stop();
    copyByHand(early);
    await restart();
    expect(await answerTo(anna)).toBe('token_suspended');
  });

  it('suspends them if an arbiter knows of later events, and gives a suspended token no way out', async () => {
    await removeBob(startApp());
    const { code } = (await anna.agent.post('/session/links').expect(200)).body;
    await app.umpire.app.get(NoticeRestore).run('hosts');
    await app.tick('compare-restored-hosts');
    const attempts = [
      anna.agent.post('/v1/restore/keep').send({ ids: [anna.id] }),
      anna.agent.delete('/v1/freeze').set('If-Match', '*'),
      anna.agent.post(`/v1/tokens/${anna.id}/rotate`).send({}),
      anna.agent.post('/session'),
    ];
    for (const attempt of attempts) expect((await attempt.expect(401)).body.code).toBe('token_suspended');
    await app.nobody.post('/session/by-link').set('Origin', app.url).send({ code }).expect(401);
  });

  it('makes a new first admin token if only suspended ones are left', async () => {
    await removeBob(startApp({ config: { adminToken: null } }));
    const { id } = await shown(app.admin, '/v1/me');
    await anna.agent.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
    await restore(await backUp(), loseDatabase);
    expect(await answerTo(anna)).toBe('token_suspended');
    await app.admin
      .post('/v1/restore/keep')
      .send({ ids: [anna.id] })
      .expect(204);
    expect(await answerTo(anna)).toBe('valid');
  });

  it('tells the operator how to keep and drop them', async () => {
    const file = await removeBob(startApp());
    await restore(file, loseDatabase);
    using asAnna = userOf(anna.token);
    using root = userOf(ADMIN_TOKEN);
    const { err } = await asAnna.run('unfreeze', '--yes');
    expect(err).toContain('sudo umpire tokens keep');
    expect(err).not.toContain('umpire login');
    const { out, err: said } = await root.run('unfreeze', '--yes');
    expect(out + said).toMatch(/anna +admin[^]*bob +admin[^]*umpire tokens drop NAME[^]*umpire tokens keep/);
    expect(await root.run('tokens', 'keep')).toMatchObject({ exitCode: 2 });
    expect(await root.run('tokens', 'keep', 'nobody', '--yes')).toMatchObject({ exitCode: 2 });
    await root.run('invitations', 'keep', '--yes');
    expect(await answers(anna, bob)).toEqual(['token_suspended', 'token_suspended']);
    expect(await root.run('tokens', 'drop', 'bob', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await root.run('tokens', 'keep', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await answers(anna, bob)).toEqual(['valid', 'token_invalid']);

    await app.admin.post('/v1/restore').expect(202);
    await app.tick('compare-restored-hosts');
    const asking = root.type('unfreeze');
    await asking.answer(/Allow jobs again\?/, 'y');
    await asking.answer(/anna +admin[^]*Keep them\?/, 'y');
    expect(await asking.ended()).toMatchObject({ exitCode: 0 });
    expect(await answerTo(anna)).toBe('valid');
  });
});

describe('A restore of a cluster (invariant 43)', () => {
  it('keeps the revocation of an agent, or suspends it', async () => {
    const jobs = (app = await startJobsApp());
    const { clusterId, customerId } = jobs;
    const { nodes } = await shown(app.admin, `/v1/clusters/${clusterId}`);
    const agents = (nodes as { id: string }[]).map(({ id }) => ({ nodeId: id, ...mintToken() }));
    for (const { nodeId, ...token } of agents)
      await app.umpire.app.get(GrantAgentToken).run(THE_SERVICE, { nodeId, clusterId, customerId }, token, null);
    const tools = jobs.hosts.cluster.viewOf(jobs.hosts.cluster.nodes[0]!);
    let sequence = 0;
    const report = async (agent: Agent): Promise<string> => {
      const body = { sequence: ++sequence, sentAt: iso(app.clock.now()), tools };
      const answer = await agent.post(`/v1/clusters/${clusterId}/readings`).send(body);
      return answer.ok ? 'valid' : (answer.body as { code: string }).code;
    };
    const reports = () => Promise.all(agents.map(({ text }) => report(app.as(text.reveal()))));
    const file = await backUp();
    await app.database.write((tx) => app.umpire.app.get(RevokeAgentTokens).ofNode(tx, THE_SERVICE, agents[0]!.nodeId));

    await restore(file);
    expect(await reports()).toEqual(['token_invalid', 'valid']);
    await restore(file, loseDatabase);
    expect(await reports()).toEqual(['token_suspended', 'token_suspended']);
    using root = userOf(ADMIN_TOKEN);
    await root.run('tokens', 'keep', agents[1]!.id, '--yes');
    expect(await reports()).toEqual(['token_suspended', 'valid']);
  });

  it('names an erased customer whose cluster has come back, and shuts its tokens out', async () => {
    const { clusterId, customerId } = (app = await startJobsApp());
    const own = await app.tokenFor({ scopes: ['read'], customerId });
    const { name } = await shown(app.admin, `/v1/customers/${customerId}`);
    const file = await backUp();
    await app.admin.post(`/v1/clusters/${clusterId}/removal`).expect(200);
    await app.admin.post(`/v1/customers/${customerId}/erasure`).send({ name }).expect(200);
    for (const time of ['first', 'second']) {
      await restore(file);
      expect(await answerTo(own)).toBe('token_invalid');
      const { unresolved } = await lastRestore();
      expect(unresolved, time).toContainEqual(expect.objectContaining({ code: 'restore_not_erased', subject: name }));
    }
  });
});
