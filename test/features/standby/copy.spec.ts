import { createSecretKey, randomBytes } from 'node:crypto';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ASK_STANDBY, SCRIPTS } from '../../../src/corosync/scripts.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { Keyring } from '../../../src/platform/crypto/sealing.ts';
import { VERSION } from '../../../src/platform/version.ts';
import { SettingsFiles } from '../../../src/standby/settings-files.ts';
import { Sandbox } from '../../unit/corosync/scripts/sandbox/sandbox.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';

const COPY = '/var/lib/umpire-standby/copy';
const RELEASE = '/opt/umpire/current';
const SECRET = 'the-password-of-the-mail-server';
const keyOf = (letter: string): string => `SHA256:${letter.repeat(42)}A`;

/* Both servers are sandboxes, on which the real scripts run. */
onEachDatabase('The copy of Umpire on a standby', (start) => {
  let app: JobsApp;
  let first: Sandbox;
  let second: Sandbox;
  let directory: string;
  let settings: string;
  let credentialId: string;

  const install = (version: string): void => second.write(`${RELEASE}/package.json`, `  "version": "${version}",\n`);

  beforeEach(async () => {
    directory = mkdtempSync(join(tmpdir(), 'umpire-backups-'));
    const config = { backups: { directory, everyHours: 24, days: 14 }, arbiterTestsCron: '17 3 * * *' };
    app = await startJobsApp({ start, app: { config } });
    credentialId = (await app.admin.get(`/v1/arbiters/${app.arbiterId}`)).body.credentialId;
    settings = `UMPIRE_HEARTBEAT_URL=https://watcher.example/${SECRET}\n`;
    vi.spyOn(app.umpire.app.get(SettingsFiles, { strict: false }), 'read').mockImplementation(() =>
      Promise.resolve({ text: settings, files: [] }),
    );
    [first, second] = [new Sandbox(), new Sandbox()];
    first.prints('ssh-keygen', '*', 'ssh-ed25519 AAAAask');
    first.prints('ssh', '*', 'standby');
    first.write('/etc/umpire-guard/standby/key');
    install(VERSION);
    second.write(`${RELEASE}/scripts/installation.sh`, 'STANDBY=\n');
    second.install(`${RELEASE}/node`, {
      text: "printf 'customers: 0, arbiters: 0, clusters: 0\\nNothing was changed.\\n'",
    });
    second.write('/root/.ssh/authorized_keys');
    second.prints('getent', 'passwd *', 'root:x:0:0::/root:/bin/sh');
    second.prints('ssh-keyscan', '*', 'the key of the first server');
    for (const script of [
      SCRIPTS.becomeCopy,
      SCRIPTS.lookCopy,
      SCRIPTS.putCopy,
      SCRIPTS.putBackup,
      SCRIPTS.testCopy,
      SCRIPTS.putAsk,
      ASK_STANDBY,
    ])
      app.hosts.before(script.name, ({ address, args, payload }) =>
        (address === '127.0.0.1' ? first : second).run(script, args, payload),
      );
  });

  afterEach(async () => {
    await app.close();
    for (const host of [first, second]) host[Symbol.dispose]();
    rmSync(directory, { recursive: true });
  });

  const beArbiter = (voteAddress = 'votes.example'): Promise<string> =>
    created(app.admin, '/v1/arbiters', {
      name: 'votes',
      address: '127.0.0.1',
      voteAddress,
      credentialId,
      hostKeyFingerprint: keyOf('B'),
    });
  const request = (more = {}) =>
    app.admin
      .post('/v1/standby')
      .send({ name: 'second', address: '192.0.2.2', credentialId, hostKeyFingerprint: keyOf('C'), ...more });
  const copy = async () => (await app.admin.get('/v1/fleet/summary').expect(200)).body.standbyCopy;
  /** @returns the scripts that ran */
  const round = async (laterMs = MINUTE_MS): Promise<string[]> => {
    app.clock.advance(laterMs);
    const before = app.hosts.calls.length;
    await app.tick('update-standby-copy');
    return app.hosts.calls.slice(before).map(({ script }) => script);
  };
  const add = async (more = {}): Promise<void> => {
    await beArbiter();
    await request(more).expect(202);
    await round();
  };

  it('is only for a server that is an arbiter itself', async () => {
    expect(await copy()).toBeNull();
    expect((await request().expect(409)).body.code).toBe('no_local_arbiter');
    await beArbiter();
    expect(await copy()).toMatchObject({ state: 'none', name: null });
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    expect((await agent.get('/v1/fleet/summary').expect(200)).body.standbyCopy).toBeNull();
  });

  it('has the settings only encrypted, and the key file only on request', async () => {
    const key = readFileSync(app.config.kekFile, 'utf8');
    const everything = () => [...second.files().keys()].map((path) => second.read(path)).join();
    await add();
    expect(await copy()).toMatchObject({ state: 'ready', name: 'second', hasKey: false });
    for (const secret of [SECRET, key.trim()]) expect(everything()).not.toContain(secret);
    app.clock.advance(MINUTE_MS);
    await request({ copiesKey: true }).expect(202);
    await round();
    expect([second.read(`${COPY}/key`), (await copy()).hasKey]).toEqual([key, true]);
    expect(JSON.stringify(app.hosts.calls.map(({ args }) => args)) + app.logged()).not.toContain(key.trim());
    await request().expect(202);
    await round();
    expect([second.read(`${COPY}/key`), (await copy()).hasKey]).toEqual([null, false]);
    const { items } = (await app.admin.get('/v1/audit/events?kind=standby-copy.requested')).body;
    expect(items.map(({ data }: { data: { copiesKey: boolean } }) => data.copiesKey)).toEqual([false, true, false]);
  });

  it('is only read while nothing is due, follows the settings, and is tested every night', async () => {
    await add();
    expect(await round()).toEqual(['look-copy.sh']);
    settings += 'TZ=UTC\n';
    expect(await round()).toEqual(['look-copy.sh', 'put-ask.sh', 'put-copy.sh', 'put-ask.sh']);
    expect(await round(DAY_MS)).toContain('test-copy.sh');
    expect(await round()).toEqual(['look-copy.sh']);
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    expect(await round(DAY_MS)).toEqual(['look-copy.sh']);
  });

  it('gets the settings again under a new key, because no re-keying reaches them', async () => {
    const keysOfCopy = () =>
      [...second.files().keys()].flatMap((path) => second.read(path)?.match(/^v1:\w{16}:/) ?? []);
    await add();
    const keyring = app.umpire.app.get(Keyring);
    expect(keysOfCopy()).toEqual([`v1:${keyring.current.id}:`]);
    const next = { id: randomBytes(8).toString('hex'), key: createSecretKey(randomBytes(32)) };
    vi.spyOn(keyring, 'current', 'get').mockReturnValue(next);
    await round();
    expect(keysOfCopy()).toEqual([`v1:${next.id}:`]);
  });

  it('gets a large backup whole, and nothing of one that was interrupted', async () => {
    await add();
    app.clock.advance(MINUTE_MS);
    await app.admin.post('/v1/backups').expect(200);
    const name = readdirSync(directory).toSorted().at(-1) ?? '';
    appendFileSync(join(directory, name), Array.from({ length: 1_500_000 }, (_, at) => at).join());
    const { backupAt } = await copy();
    second.on('gzip', '*', `[ ! -s ${COPY}/receiving ] || [ -e /tmp/has-room ] || exit 1`);
    await round();
    expect(await copy()).toMatchObject({ state: 'failing', backupAt, finding: { code: 'standby_copy_failed' } });
    expect(second.exists(`${COPY}/backups/${name}`)).toBe(false);
    second.write('/tmp/has-room');
    await round();
    expect(sha256(readFileSync(second.path(`${COPY}/backups/${name}`)))).toBe(
      sha256(readFileSync(join(directory, name))),
    );
    expect(second.read(`${COPY}/newest`)).toBe(`${name}\n`);
    expect((await copy()).state).toBe('ready');
  });

  it('fails its nightly test if the Umpire there is too old', async () => {
    await add();
    install('1.0.0');
    await round(DAY_MS);
    expect(await copy()).toMatchObject({ state: 'failing', finding: { code: 'standby_too_old' } });
  });

  it('warns of a long TTL, and of servers that cannot check each other', async () => {
    await beArbiter();
    app.network.ttls.set('votes.example', 300);
    expect((await request().expect(202)).body.findings).toEqual([]);
    await round();
    app.network.ttls.set('votes.example', 301);
    first.fails('ssh');
    expect((await request().expect(202)).body.findings).toMatchObject([{ code: 'vote_name_ttl_long' }]);
    await round();
    expect(await copy()).toMatchObject({
      state: 'ready',
      finding: { code: 'standby_cannot_check', severity: 'warning' },
    });
    app.network.ttls.set('votes.example', 60);
    first.prints('ssh', '*', 'standby');
    app.clock.advance(MINUTE_MS);
    expect((await request().expect(202)).body.findings).toEqual([]);
    await round();
    expect((await copy()).finding).toBeNull();
  });

  it('warns if nodes dial an address, until they get a name', async () => {
    const id = await beArbiter('192.0.2.1');
    expect((await request().expect(202)).body.findings).toMatchObject([{ code: 'nodes_dial_address' }]);
    await app.admin.patch(`/v1/arbiters/${id}`).set('If-Match', '*').send({ voteAddress: 'votes.example' }).expect(200);
    expect((await request().expect(202)).body.findings).toEqual([]);
  });

  it('is refused on a server that has taken over from this one, until a person says that this is past', async () => {
    await add();
    const [server = ''] = readdirSync(second.path('/var/lib/umpire-standby/answers'));
    second.write('/var/lib/umpire-standby/took-over', `${server}\n`);
    expect((await request().expect(409)).body.findings).toMatchObject([{ code: 'standby_took_over' }]);
    second.remove('/var/lib/umpire-standby/took-over');
    await request().expect(202);
  });

  it('registers no server that it refuses, and no second one', async () => {
    await beArbiter();
    install('1.0.0');
    expect((await request().expect(409)).body.findings).toMatchObject([{ code: 'standby_too_old' }]);
    expect((await app.admin.get('/v1/arbiters')).body.items).toHaveLength(2);
    install(VERSION);
    await request().expect(202);
    const third = { name: 'third', address: '192.0.2.3', hostKeyFingerprint: keyOf('D') };
    expect((await request(third).expect(409)).body.code).toBe('standby_exists');
  });

  it('stops this server when the standby has taken over, also in a change freeze (invariant 32)', async () => {
    await add();
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    const [server] = readdirSync(second.path('/var/lib/umpire-standby/answers'));
    second.write(`/var/lib/umpire-standby/answers/${server}`, 'took-over\n');
    expect(await round()).toEqual(['look-copy.sh', 'ask-standby.sh']);
    expect(first.commands()).toContain('systemctl stop --no-block umpire-qnetd@* umpire.service');
  });

  it('stops this server while a backup is stuck on its way to the standby (invariant 32)', async () => {
    const [isSending, isSent] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    await add();
    app.hosts.before(SCRIPTS.putBackup.name, async ({ args, payload }) => {
      isSending.resolve();
      await isSent.promise;
      return second.run(SCRIPTS.putBackup, args, payload);
    });
    app.clock.advance(MINUTE_MS);
    await request().expect(202);
    const sending = round();
    await isSending.promise;
    await app.tick('ask-standby');
    expect(first.commands()).not.toContain('systemctl stop --no-block umpire-qnetd@* umpire.service');
    const [server] = readdirSync(second.path('/var/lib/umpire-standby/answers'));
    second.write(`/var/lib/umpire-standby/answers/${server}`, 'took-over\n');
    await app.tick('ask-standby');
    expect(first.commands()).toContain('systemctl stop --no-block umpire-qnetd@* umpire.service');
    isSent.resolve();
    await sending;
  });
});
