import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { PermitDraft, Restrictions } from '../../../client/umpire.ts';
import { ReadRestrictions } from '../../../src/inventory/permits/read-restrictions.ts';
import { User } from '../../cli/user.ts';
import { Signer } from '../../unit/corosync/gate/signer.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { Restrictable } from '../changes/restrictable.ts';
import { CLUSTER_NAME as DUO } from '../fake-cluster.ts';
import { RealClock } from './real-clock.ts';

const CUSTOMER = ['--customer', 'The customer'];

describe('umpire restrict and umpire window', () => {
  let app: JobsApp, user: User, ben: Signer;

  const state = async () => (await app.admin.get('/v1/restrictions').expect(200)).body as Restrictions;
  const closeAll = () => app.admin.post('/v1/restrictions/close').send({}).expect(200);
  const startAgent = async ({ keyFile }: Signer): Promise<void> => {
    const socket = join(user.home, 'agent');
    const agent = spawn('ssh-agent', ['-D', '-a', socket], { stdio: 'ignore' });
    user.env['SSH_AUTH_SOCK'] = socket;
    onTestFinished(() => {
      delete user.env['SSH_AUTH_SOCK'];
      agent.kill();
    });
    await expect.poll(() => existsSync(socket)).toBe(true);
    execFileSync('ssh-add', ['-q', keyFile], { env: user.env });
  };
  /** Has the service send other values for the next permit. */
  const tamper = (change: Partial<PermitDraft>): void => {
    const read = app.umpire.app.get(ReadRestrictions, { strict: false });
    const draft = read.draft.bind(read);
    const spy = vi.spyOn(read, 'draft');
    spy.mockImplementationOnce(async (query) => ({ ...(await draft(query)), ...change }));
    onTestFinished(() => spy.mockRestore());
  };

  beforeAll(async () => {
    app = await startJobsApp({ app: { clock: new RealClock() } });
    await new Restrictable(app).useOwnKey(false);
    await app.ended(await app.onboard());
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    ben = new Signer(user.home, 'ben');
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
  });

  it('makes the person the first signer, and restricts a cluster', async () => {
    expect(await user.run('restrict', DUO, '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('You have no SSH key'),
    });
    mkdirSync(join(user.home, '.ssh'));
    const anna = new Signer(join(user.home, '.ssh'), 'anna');
    expect(await user.run('restrict', DUO, '--yes')).toMatchObject({
      exitCode: 0,
      err: expect.stringMatching(/scripts on the allow-list[^]*\.ssh\/anna[^]*add a second one/),
    });
    expect(await state()).toMatchObject({
      signers: [{ name: 'anna', publicKey: anna.publicKey.replace(/ anna$/, '') }],
      clusters: [{ clusterName: DUO, outdated: [] }],
      signatureNeeded: false,
    });
  });

  it('leaves a cluster alone that is not of the customer that is named', async () => {
    await app.customer('Another');
    expect(await user.run('restrict', DUO, '--customer', 'Another', '--yes')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('belongs to another customer'),
    });
  });

  it.each([
    [['restrict', '--add-signer', 'nope.pub'], 'There is no file nope.pub.'],
    [['restrict', '--add-signer', '.ssh'], 'There is no file .ssh.'],
    [['window', '--all', '--key', '.ssh'], 'There is no file .ssh.'],
    [['window', '--all', '--for', '3'], 'from 1m to 24h'],
    [['window', '--all', '--for', '2d'], 'from 1m to 24h'],
  ])('says what is wrong with %j', async (args, text) =>
    expect(await user.run(...args, '--yes')).toMatchObject({ exitCode: 2, err: expect.stringContaining(text) }),
  );

  it('says once why a campaign does not start', async () => {
    const { exitCode, out, err } = await user.run('restrict', '--all', '--lift', '--yes');
    expect([exitCode, (out + err).match(/\[window_needed\]/g)?.length]).toEqual([1, 1]);
  });

  it('signs no script and no customer that the service slips in', async () => {
    const before = await state();
    tamper({ scripts: [{ name: 'look-node.sh', sha256: '0'.repeat(64) }] });
    expect((await user.run('restrict', '--sign', '--yes')).err).toContain('allow-list differs');
    tamper({ customers: ['all'] });
    expect((await user.run('window', ...CUSTOMER, '--yes')).err).toContain('Nothing was signed');
    expect(await state()).toEqual(before);
  });

  it('never opens a window for a job without asking', { tags: 'script' }, async () => {
    expect(await user.run('offboard', DUO)).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('[window_needed]'),
    });
    expect((await user.type('offboard', DUO, '--yes').ended()).exitCode).toBe(1);
    const asking = user.type('offboard', DUO);
    await asking.answer(/ The customer\n[^]*Sign this access window\? \[y\/N/, '');
    expect([(await asking.ended()).exitCode, (await state()).windows]).toEqual([1, []]);
  });

  it('asks for the window that a job needs, and goes on', { tags: 'script' }, async () => {
    const adding = user.type('restrict', '--add-signer', `${ben.keyFile}.pub`);
    await adding.answer(/Let "ben" sign.*\[y\/N/, 'y');
    await adding.answer(/Sign this access window\? \[y\/N/, '');
    expect((await adding.ended()).out).toMatch(/still have their earlier[^]*umpire restrict --update/);
    expect((await user.run('restrict', '--sign', '--yes')).err).toContain('To update them: umpire restrict --update');
    const updating = user.type('restrict', '--update');
    await updating.answer(/Sign this access window\? \[y\/N/, 'y');
    await updating.answer(/Continue\? \[y\/N/, 'y');
    expect(await updating.ended()).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/is open until .* umpire window --customer 'The customer' --close/),
    });
    expect(await state()).toMatchObject({ clusters: [{ outdated: [] }], windows: [{ customerId: app.customerId }] });
    await closeAll();
  });

  it('says who has to sign the routine scripts before their signer is removed', async () => {
    expect(await user.run('restrict', '--remove-signer', 'anna', '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/"anna" has signed the allow-list[^]*\n {2}ben {2}SHA256:/),
    });
  });

  it('offers a window with the key that the command names', { tags: 'script' }, async () => {
    const lifting = user.type('restrict', DUO, '--lift', '--key', ben.keyFile);
    await lifting.answer(/\/ben\)[^]*Sign this access window\? \[y\/N/, '');
    expect((await lifting.ended()).exitCode).toBe(1);
  });

  it('asks for the passphrase of a key', { tags: ['script', 'thorough'] }, async () => {
    const carol = new Signer(user.home, 'carol', '-N', 'a passphrase', '-a', '1');
    const { body } = await app.admin
      .post('/v1/restrictions/signers')
      .send({ name: 'carol', publicKey: carol.publicKey });
    const opening = user.type('window', '--all', '--key', carol.keyFile, '--yes');
    await opening.answer(/has not installed this key on 1 restricted cluster[^]*passphrase/, 'a passphrase');
    expect(await opening.ended()).toMatchObject({ exitCode: 0, out: expect.stringContaining('is open until') });
    await app.admin.delete(`/v1/restrictions/signers/${body.id}`).set('If-Match', '*').expect(204);
  });

  it('signs with a key that only the agent has, and takes over from the signer that it removes', async () => {
    await startAgent(ben);
    for (const path of [ben.keyFile, join(user.home, '.ssh')]) rmSync(path, { recursive: true });
    expect((await user.run('window', ...CUSTOMER, '--for', '90m', '--yes')).err).toMatch(
      /For 1 h 30 min[^]*ben in your agent/,
    );
    expect(await user.run('restrict', '--remove-signer', 'anna', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await state()).toMatchObject({
      signers: [{ name: 'ben' }],
      routine: { signerName: 'ben' },
      clusters: [{ outdated: [] }],
    });
    expect((await user.run('restrict', '--remove-signer', 'ben', '--yes')).err).toContain('the only signer');
  });

  it('closes a window without a key, and opens none', { tags: 'thorough' }, async () => {
    app.hosts.cluster.down.add(2);
    const closing = await user.run('window', '--all', '--close');
    app.hosts.cluster.down.delete(2);
    expect(closing).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/Confirmed by 1 node\.\nNot confirmed by 1 node:\n {2}10\.77\.1\.2 of /),
    });
    expect((await user.run('window', '--all', '--yes')).err).toMatch(
      /--key of "umpire window".* ask a signer:\n {2}ben {2}SHA256:/,
    );
  });
});
