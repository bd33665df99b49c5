/** @module-tag thorough */
import { afterEach, describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { User, type Running } from '../../cli/user.ts';
import { freePort } from '../../machine/free-port.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { ANNA, NODES, prepareRestriction, Restrictable } from '../changes/restrictable.ts';
import { addressOf, CLUSTER_NAME } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { keyOfNode, runLine, startUnregistered } from '../onboardings/onboardings-app.ts';
import { shown } from '../records/requests.ts';

const INVITE = ['invite', '--customer', 'ACME GmbH'];

let app: JobsApp;
afterEach(() => app.close());
const aUser = (): User => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });

it('umpire add cluster registers a node that is off, and refuses the cluster to another customer', async () => {
  app = await startUnregistered();
  using user = aUser();
  app.ssh.shown.delete(addressOf(2));
  const flags = ['--no-ssh', '--yes', '--host-keys', user.file('keys', keyOfNode(1))];
  const add = (customer: string) => user.run('add', 'cluster', addressOf(1), '--customer', customer, ...flags);
  expect(await add('ACME')).toMatchObject({ exitCode: 0, out: expect.stringContaining('is registered') });
  expect(await add('Other')).toMatchObject({ exitCode: 1, err: expect.stringContaining('which belongs to "ACME"') });
  expect((await shown(app.admin, '/v1/clusters')).items).toMatchObject([{ nodes: [{}, { address: addressOf(2) }] }]);
});

it('umpire import --restricted names a cluster that has its vote and is not restricted', async () => {
  app = await startJobsApp();
  await prepareRestriction(app);
  await app.ended(await app.onboard());
  using user = aUser();
  const sheet = user.file('clusters.csv', `customer,nodes\nThe customer,${addressOf(1)}\n`);
  expect(await user.run('import', sheet, '--restricted', '--no-ssh', '--yes')).toMatchObject({
    exitCode: 1,
    err: expect.stringMatching(/is not restricted\. Run: umpire restrict /),
  });
});

it('umpire import adds each recipient of a summary once, also when the commands still work', async () => {
  const smtp = { host: '127.0.0.1', port: await freePort(), isTls: false, login: null, from: 'umpire@msp.example' };
  app = await startUnregistered({ app: { config: { smtp } } });
  using user = aUser();
  const run = (rows: string) => user.run('import', user.file('list.csv', `Customer,Summary to\n${rows}`), '--yes');
  expect(await run('Bakery,a@bakery.example\nDental,')).toMatchObject({
    exitCode: 0,
    err: expect.stringContaining('umpire schedules add summary --each-customer'),
  });
  expect((await run('Bakery,A@bakery.example\nDental,b@dental.example')).err).toContain('Added 1 recipient.');
  expect((await shown(app.admin, '/v1/mail-recipients')).items).toMatchObject([
    { address: 'b@dental.example', customerName: 'Dental', events: ['report.ready'] },
    { address: 'a@bakery.example', customerName: 'Bakery', events: ['report.ready'] },
  ]);
});

it('umpire invitations revoke takes the id of a customer that an invitation has added for all its invitations', async () => {
  app = await startUnregistered();
  using user = aUser();
  const invite = (key: string) =>
    app.admin.post('/v1/invitations').set('Idempotency-Key', key).send({ customer: 'Bakery', nodes: 2 }).expect(201);
  const { customerId } = (await invite('the-first-invitation')).body;
  await invite('the-second-invitation');
  expect((await user.run('invitations', 'revoke', customerId)).out).toContain('Revoked 2 invitations');
});

describe('umpire invite', () => {
  const linesOf = async (running: Running, count: number): Promise<string[]> => {
    const lines = (): string[] => running.out.match(/^.*umpire-setup\.sh.*\n/gm) ?? [];
    await running.says(new RegExp(String.raw`(sha256sum[^]*){${count}}\n`));
    expect(lines()).toHaveLength(count);
    return lines();
  };

  it('shows the nodes as they call in, continues after Ctrl-C, and gives the vote after one question', async () => {
    app = await startUnregistered();
    using user = aUser();
    const first = user.start(...INVITE);
    await runLine(app, (await linesOf(first, 2))[0]!, 1);
    await first.says(new RegExp(`${CLUSTER_NAME}: \\S+ has connected\\. Waiting for \\S+…`));
    expect(await first.stop('SIGINT')).toMatchObject({ exitCode: 130, err: expect.stringContaining('same command') });

    const second = user.type(...INVITE);
    await runLine(app, (await linesOf(second, 1))[0]!, 2);
    await second.says(/Onboard it\?/);
    expect(app.hosts.changes).toEqual([]);
    await second.answer(/Onboard it\?/, 'y');
    const { exitCode, out } = await second.ended();
    expect([exitCode, out]).toEqual([
      0,
      expect.stringMatching(/have connected\.[^]*\(ACME GmbH\) has its vote: .*■■│◆/),
    ]);
    expect((await shown(app.admin, '/v1/onboardings')).items).toMatchObject([{ stage: 'done' }]);
  });

  it('revokes the earlier lines when it is repeated, unless it is for another cluster or node', async () => {
    app = await startUnregistered();
    using user = aUser();
    const states = async (): Promise<string[]> =>
      (await shown(app.admin, '/v1/invitations')).items.map(({ state }: { state: string }) => state).toReversed();
    await user.run(...INVITE, '--no-wait');
    const { lines } = await user.json<{ lines: string[] }>(...INVITE, '--no-wait');
    expect(await states()).toEqual(['revoked', 'open']);
    for (const [at, line] of lines.entries()) await runLine(app, line, at + 1);
    await user.run(...INVITE, '--yes');
    for (const words of [
      ['invite', '--cluster', CLUSTER_NAME, '--no-wait'],
      [...INVITE, '--reusable'],
    ]) {
      for (const more of [[], [], ['--new']]) expect(await user.run(...words, ...more)).toMatchObject({ exitCode: 0 });
      expect((await states()).slice(-3)).toEqual(['revoked', 'open', 'open']);
    }
    expect((await states()).filter((state) => state === 'open')).toHaveLength(4);
  });

  it('adds one customer for two first invitations at once', async () => {
    app = await startUnregistered();
    const request = () => app.admin.post('/v1/onboardings').send({ customer: 'New', invitation: {} }).expect(201);
    const [one, other] = await Promise.all([request(), request()]);
    expect(one.body.customerId).toBe(other.body.customerId);
  });

  it('is shown by status until it is finished or given up', async () => {
    app = await startUnregistered();
    using user = aUser();
    await user.run(...INVITE, '--no-wait');
    expect((await user.run('status')).out).toMatch(
      /invitation of ACME GmbH .* waits for 2 nodes\.\nTo continue: umpire invite --customer 'ACME GmbH'/,
    );
    expect((await user.run(...INVITE, '--cancel')).exitCode).toBe(0);
    expect((await shown(app.admin, '/v1/invitations')).items).toMatchObject([{ state: 'revoked' }]);
    expect((await user.run('status')).out).not.toContain('invitation');
  });

  it('does not report success while the restriction is missing, and repeats it', async () => {
    app = await startUnregistered();
    using user = aUser();
    const permits = new Restrictable(app);
    await permits.trust(ANNA);
    await permits.signScripts();
    const { lines } = await user.json<{ lines: string[] }>(...INVITE, '--restricted', '--no-wait');
    for (const [at, line] of lines.entries()) await runLine(app, line, at + 1);
    app.hosts.before('install-gate.sh', () => refusing('gate_test_failed'));
    const failed = { exitCode: 1, err: expect.stringMatching(/is not restricted\.[^]*umpire restrict /) };
    expect(await user.run(...INVITE, '--yes')).toMatchObject(failed);
    expect(await user.run('onboard', CLUSTER_NAME, '--restricted', '--yes')).toMatchObject(failed);
    app.hosts.leave('install-gate.sh');
    expect(await user.run(...INVITE)).toMatchObject({ exitCode: 0, out: expect.stringContaining('is restricted.') });
    expect(NODES.filter((address) => app.hosts.access.isRestricted(address))).toEqual(NODES);
    const again = await user.run('onboard', CLUSTER_NAME, '--restricted', '--yes');
    expect([again.exitCode, again.out + again.err]).toEqual([0, expect.not.stringContaining('umpire restrict')]);
  });

  it('prints further lines for a larger cluster, and stops when they have expired', async () => {
    app = await startUnregistered({ nodeCount: 4 });
    using user = aUser();
    const running = user.start(...INVITE, '--nodes', '1', '--yes');
    await runLine(app, (await linesOf(running, 1))[0]!, 1);
    await linesOf(running, 4);
    app.clock.advance(HOUR_MS);
    expect(await running.ended()).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('invitation commands have expired'),
    });
    const other = await user.json(...INVITE, '--new', '--no-wait');
    expect(other).toMatchObject({ name: null, lines: [expect.any(String), expect.any(String)] });
  });

  it('continues with a node of a registered cluster that has called in, unless another is asked for', async () => {
    app = await startUnregistered();
    using user = aUser();
    const { lines } = await user.json<{ lines: string[] }>(...INVITE, '--no-wait');
    for (const [at, line] of lines.entries()) await runLine(app, line, at + 1);
    expect(await user.run(...INVITE, '--yes')).toMatchObject({ exitCode: 0 });
    const again = ['invite', '--cluster', CLUSTER_NAME, '--yes'];

    const first = user.start(...again);
    const [line = ''] = await linesOf(first, 1);
    await first.stop('SIGINT');
    await runLine(app, line, 3);
    app.hosts.before(
      'gather-node.sh',
      ({ address }) => Promise.reject(new SshFailure('ssh_connect_timeout', address as never)),
      addressOf(3),
    );
    const second = user.start(...again);
    await second.says(/Waiting for|Continuing with/);
    expect(second.out).not.toContain('umpire-setup.sh');
    expect(await second.ended()).toMatchObject({ exitCode: 0, err: expect.stringContaining('Continuing with node-3') });

    const third = user.start(...again, '--new');
    await linesOf(third, 1);
    await third.stop('SIGINT');
  });

  it('says that the tunnel server is off, and adds no customer', async () => {
    app = await startJobsApp();
    using user = aUser();
    expect(await user.run(...INVITE)).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('UMPIRE_TUNNEL_ADDRESS'),
    });
    expect((await shown(app.admin, '/v1/customers')).items).toHaveLength(1);
  });
});
