import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { DiscoverCluster } from '../../../src/inventory/clusters/discover-cluster.ts';
import { TunnelAccess } from '../../../src/inventory/tunnels/tunnel-access.ts';
import { error } from '../../../src/kernel/finding.ts';
import { refused } from '../../../src/kernel/refusal.ts';
import { DAY_MS, HOUR_MS } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { report } from '../../unit/corosync/facts/frames.ts';
import { startApp } from '../app.ts';
import { created, FINGERPRINT, jobsOnRecord, takeForPrepared, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf, CLUSTER_NAME, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { codesIn, remove, shown } from '../records/requests.ts';
import { tokenIn } from '../inventory/tunnels/calling-node.ts';
import { keyOfNode, PATH, requestsOf, runLine, startUnregistered } from './onboardings-app.ts';

const FIRST = addressOf(1);
const SECOND = addressOf(2);
const BY_ADDRESS = { customer: 'ACME GmbH', nodes: [{ address: FIRST }] };
const CONFIRMED = { ...BY_ADDRESS, hostKeys: [keyOfNode(1), keyOfNode(2)] };

let app: JobsApp;
afterEach(() => app.close());

const customerNames = async (): Promise<string[]> =>
  (await shown(app.admin, '/v1/customers')).items.map(({ name }: { name: string }) => name);

onEachDatabase('an onboarding', (start) => {
  it('says what it waits for, from an address to the vote, and repeating a call is harmless', async () => {
    onTestFinished(() => void vi.restoreAllMocks());
    app = await startUnregistered({ start });
    const { create, next, approve, afterJob } = requestsOf(app.admin);
    const begun = await create(BY_ADDRESS);
    expect(begun).toMatchObject({ stage: 'ready', customerName: 'ACME GmbH', arbiterId: app.arbiterId });
    expect((await create({ ...BY_ADDRESS, customer: 'acme  gmbh' })).id).toBe(begun.id);
    const keyOf = (node: number) => [{ address: addressOf(node), fingerprint: keyOfNode(node) }];
    expect(await next(begun)).toMatchObject({ stage: 'host-keys', unconfirmedKeys: keyOf(1) });
    expect(app.hosts.logins).toEqual([]);

    const closed = new Set([FIRST]);
    app.ssh.answer = (target, options) =>
      closed.has(target.address)
        ? Promise.reject(new SshFailure('ssh_authentication_failed', target.address))
        : app.hosts.connect(target, options);
    expect(await next(begun, { hostKeys: [keyOfNode(1)] })).toMatchObject({
      stage: 'access',
      nodesWithoutKey: [FIRST],
      login: { user: 'root', publicKey: expect.stringMatching(/^ssh-ed25519 /) },
    });
    closed.add(SECOND).delete(FIRST);
    expect(await next(begun)).toMatchObject({ stage: 'host-keys', name: CLUSTER_NAME, unconfirmedKeys: keyOf(2) });
    expect(await next(begun, { hostKeys: [keyOfNode(2)] })).toMatchObject({
      stage: 'access',
      nodesWithoutKey: [SECOND],
    });
    closed.clear();
    const [planned] = await Promise.all([next(begun), next(begun)]);
    expect(planned).toMatchObject({ stage: 'plan', jobKind: 'onboard', plan: { allowed: true }, jobId: null });
    expect(app.hosts.changes).toEqual([]);

    const [one, other] = await Promise.all([approve(planned), approve(planned)]);
    expect([one.jobId, other.jobId]).toEqual([expect.any(String), one.jobId]);
    expect(await afterJob(begun)).toMatchObject({ stage: 'done', findings: [] });
    expect([(await approve(planned)).stage, (await next(begun)).stage]).toEqual(['done', 'done']);
    const { size } = await shown(app.admin, '/v1/audit/checkpoint');
    for (const again of [CONFIRMED, { ...BY_ADDRESS, nodes: [{ address: SECOND }] }, { clusterId: planned.clusterId }])
      expect(await create(again)).toMatchObject({ id: begun.id, stage: 'done' });
    expect(await shown(app.admin, '/v1/audit/checkpoint')).toMatchObject({ size });
    expect(await next(await create(CONFIRMED))).toMatchObject({ stage: 'done', clusterId: planned.clusterId });
    expect([await jobsOnRecord(app), await customerNames()]).toEqual([1, ['ACME GmbH', 'The customer']]);
  });

  it('shows invited nodes as they call in, and gives new lines for those that are missing', async () => {
    app = await startUnregistered({ start });
    const { create, get, next, invite, approve, afterJob } = requestsOf(app.admin);
    const begun = await create({ customer: 'ACME GmbH', invitation: { nodes: 1 } });
    expect(await get(begun)).toMatchObject({ stage: 'calling-in', missingNodes: 1, unusedLines: 1, lines: [] });
    await runLine(app, begun.lines[0]!, 1);
    expect((await get(begun)).stage).toBe('ready');
    expect(await next(begun)).toMatchObject({
      stage: 'calling-in',
      name: CLUSTER_NAME,
      nodes: [{ via: expect.any(String) }, { via: null }],
      missingNodes: 1,
      unusedLines: 0,
    });
    expect(app.hosts.logins).not.toContain(SECOND);
    expect((await invite(begun)).unusedLines).toBe(1);
    app.clock.advance(HOUR_MS);
    expect((await get(begun)).unusedLines).toBe(0);
    const { lines } = await invite(begun);
    await runLine(app, lines[0]!, 2);
    const planned = await next(begun);
    expect(planned).toMatchObject({ stage: 'plan', nodes: [{ via: expect.any(String) }, { via: expect.any(String) }] });
    expect((await app.admin.post(`${PATH}/${begun.id}/invite`).expect(409)).body.code).toBe('wrong_stage');
    expect((await afterJob(await approve(planned))).stage).toBe('done');
    expect(app.logged() + app.stored().toString('latin1')).not.toContain(tokenIn(lines[0]!));
  });
});

it('waits for a node that has enrolled, but whose tunnel has not connected yet', async () => {
  app = await startUnregistered();
  const { create, get, next } = requestsOf(app.admin);
  const begun = await create({ customer: 'ACME GmbH', invitation: {} });
  await runLine(app, begun.lines[0]!, 1);
  const connected = new Set((await shown(app.admin, '/v1/tunnels')).items.map(({ id }: { id: string }) => id));
  await runLine(app, begun.lines[1]!, 2);
  const states = vi.spyOn(TunnelAccess.prototype, 'states');
  states.mockImplementation((ids) => Promise.resolve(ids.map((id) => (connected.has(id) ? 'connected' : 'absent'))));
  app.ssh.shown.delete(SECOND);
  expect(await next(begun)).toMatchObject({ stage: 'calling-in', nodes: [{ via: expect.any(String) }, { via: null }] });

  states.mockImplementation((ids) => Promise.resolve(ids.map(() => 'connected')));
  app.ssh.shown.set(SECOND, keyOfNode(2));
  expect((await get(begun)).stage).toBe('ready');
  expect((await next(begun)).stage).toBe('plan');
});

it('names the hosts if a line was run on a node of another cluster, and goes on once its tunnel is deleted', async () => {
  app = await startUnregistered();
  const { create, next } = requestsOf(app.admin);
  const begun = await create({ customer: 'ACME GmbH', invitation: {} });
  await runLine(app, begun.lines[0]!, 1);
  await runLine(app, begun.lines[1]!, 2);
  const stranger = error('not_a_member', SECOND, { cluster: CLUSTER_NAME, member: FIRST });
  vi.spyOn(app.umpire.app.get(DiscoverCluster), 'run').mockRejectedValueOnce(refused([stranger]));
  const { findings } = await next(begun);
  expect(findings).toMatchObject([{ message: expect.stringMatching(/\(node-\d, node-\d\).*umpire tunnels delete/) }]);

  const { items } = await shown(app.admin, '/v1/tunnels');
  const wrong = items.find(({ hostname }: { hostname: string }) => hostname === 'node-2');
  await app.admin.delete(`/v1/tunnels/${wrong.id}`).set('If-Match', '*').expect(204);
  expect(await next(begun)).toMatchObject({ stage: 'calling-in', missingNodes: 1 });
});

it('starts no other plan than the approved one (invariant 36), and plans again after a job has failed', async () => {
  app = await startUnregistered();
  const { create, get, next, approve, afterJob } = requestsOf(app.admin);
  const begun = await create(CONFIRMED);
  await expect(approve({ ...begun, plan: { outline: [] } } as never)).rejects.toThrow(/409.*wrong_stage/);
  const planned = await next(begun);
  for (const node of app.hosts.cluster.nodes) node.config = node.config.replace('quorum {', 'quorum {\n  # edited');
  await expect(approve(planned)).rejects.toThrow(/409.*plan_changed/);
  expect([(await get(begun)).stage, await jobsOnRecord(app)]).toEqual(['ready', 0]);

  app.hosts.before('request-key.sh', () => refusing('key_not_made'));
  const failed = await afterJob(await approve(await next(begun)));
  expect(failed).toMatchObject({ stage: 'blocked', findings: [{ severity: 'error' }], plan: null });
  app.hosts.leave('request-key.sh');
  const done = await afterJob(await approve(await next(begun)));
  expect([done.stage, done.jobId === failed.jobId]).toEqual(['done', false]);
});

it('keeps its plan across a restart of the service', async () => {
  app = await startUnregistered();
  const before = requestsOf(app.admin);
  const planned = await before.next(await before.create(CONFIRMED));
  await app.stop();
  const { hosts, clock, config } = app;
  const login = hosts.connect.bind(hosts);
  app = { ...app, ...(await startApp({ dataDirectory: config.dataDirectory, clock, login })) };
  const { get, approve, afterJob } = requestsOf(app.admin);
  expect(await get(planned)).toEqual(planned);
  expect((await afterJob(await approve(planned))).stage).toBe('done');
});

it('starts a missing qnetd once, unless it is told not to', async () => {
  app = await startUnregistered({ prepared: false });
  const { create, next, afterJob } = requestsOf(app.admin);
  const begun = await create(CONFIRMED);
  const refused = await next(begun, { startQnetd: false });
  expect([refused.stage, codesIn(refused), await jobsOnRecord(app)]).toEqual([
    'blocked',
    expect.arrayContaining(['arbiter_not_prepared']),
    0,
  ]);
  const bare = { user: told('0\n'), machine: told(`${'a'.repeat(32)}\n`), packages: told(''), units: told('') };
  const space = told('Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda 9999999 1 9999998 1% /\n');
  const sections = { ...bare, database: told('absent\n'), signs: told(''), space, clock: told(`${app.clock.now()}\n`) };
  app.hosts.before('gather-arbiter.sh', ({ args }) => told(report(sections, args[0] ?? '')));
  const { promise: installing, resolve } = Promise.withResolvers<ReturnType<typeof refusing>>();
  app.hosts.before('install-packages.sh', () => installing);
  app.hosts.before('remove-packages.sh', () => told(''));
  const preparing = await next(begun);
  expect([preparing.stage, (await next(begun)).jobId]).toEqual(['preparing', preparing.jobId]);
  expect(await app.job(preparing.jobId!)).toMatchObject({ kind: 'prepare-arbiter' });
  resolve(refusing('packages_unavailable'));
  expect((await afterJob(begun)).stage).toBe('blocked');
  app.hosts.leave('gather-arbiter.sh');
  await takeForPrepared(app, app.arbiterId);
  expect((await next(begun)).stage).toBe('plan');
});

it('needs the rights of each of its steps, and leaves no customer behind when it is refused', async () => {
  const config = { customerRanges: { allow: ['10.0.0.0/8'], deny: [] } };
  app = await startUnregistered({ prepared: false, app: { config } });
  const { customerId, arbiterId, credentialId } = app;
  const operator = requestsOf((await app.tokenFor({ scopes: ['operate'] })).agent);
  await expect(operator.create(BY_ADDRESS)).rejects.toThrow(/403.*missing_scope/);
  const provider = await operator.create({ ...BY_ADDRESS, customer: 'the customer' });

  const { agent } = await app.tokenFor({ scopes: ['operate'], customerId });
  const customer = requestsOf(agent);
  await agent.get(`${PATH}/${provider.id}`).expect(404);
  const asked = { ...CONFIRMED, customer: undefined, customerId };
  await expect(customer.create(asked)).rejects.toThrow(/400.*onboarding_unclear/);
  await expect(customer.create({ ...asked, arbiterId, credentialId })).rejects.toThrow(/400.*reference_not_found/);
  const own = await customer.create({ ...asked, arbiterId });
  expect(own.login?.publicKey).not.toBe(provider.login?.publicKey);
  expect((await shown(agent, PATH)).items).toMatchObject([{ id: own.id }]);
  const continued = await operator.next(own);
  expect([codesIn(continued), await jobsOnRecord(app)]).toEqual([expect.arrayContaining(['arbiter_not_prepared']), 0]);

  const south = { name: 'south', address: '192.0.2.8', credentialId, hostKeyFingerprint: FINGERPRINT };
  await created(app.admin, '/v1/arbiters', south);
  await expect(requestsOf(app.admin).create(BY_ADDRESS)).rejects.toThrow(/400.*onboarding_unclear/);
  expect(await operator.create({ customerId, invitation: {} })).toMatchObject({ arbiterId });
  expect(await customerNames()).toEqual(['The customer']);
});

it('refuses a cluster that is another customer’s, ends with its cluster, and goes with its customer', async () => {
  app = await startUnregistered();
  const { create, get, next } = requestsOf(app.admin);
  const first = await next(await create(CONFIRMED));
  const second = await next(await create({ ...CONFIRMED, customer: 'Other Ltd' }));
  expect([second.stage, second.clusterId, codesIn(second)[0]]).toEqual(['blocked', null, 'node_in_two_clusters']);
  await app.admin.post(`/v1/clusters/${first.clusterId}/removal`).expect(200);
  expect((await get(first)).stage).toBe('removed');
  await remove(app.admin, `/v1/customers/${first.customerId}`).expect(204);
  expect((await shown(app.admin, PATH)).items).toMatchObject([{ id: second.id }]);
});

it('stops after the discovery or the registration, and registers a node that is off only on request', async () => {
  app = await startUnregistered();
  const { create, next } = requestsOf(app.admin);
  const begun = await create(CONFIRMED);
  expect(await next(begun, { stopAfter: 'discovery' })).toMatchObject({
    stage: 'ready',
    clusterId: null,
    nodes: [1, 2].map((node) => ({ fingerprint: keyOfNode(node), confirmed: true })),
  });
  app.ssh.shown.delete(SECOND);
  const refused = await next(begun);
  expect([refused.stage, refused.clusterId, codesIn(refused)]).toEqual(['blocked', null, ['node_not_reached']]);
  expect(await next(begun, { stopAfter: 'registration', acceptUnreachedNodes: true })).toMatchObject({
    stage: 'ready',
    clusterId: expect.any(String),
    plan: null,
  });
});

it('has a preview that stores nothing, and is deleted after 30 days', async () => {
  app = await startUnregistered();
  const preview = async (body: object) => (await app.admin.post(`${PATH}/preview`).send(body).expect(200)).body;
  expect(await preview(BY_ADDRESS)).toMatchObject({ customerId: null, arbiterId: app.arbiterId, clusterId: null });
  expect([await customerNames(), (await shown(app.admin, PATH)).items]).toEqual([['The customer'], []]);
  const { create, next } = requestsOf(app.admin);
  const { clusterId, plan } = await next(await create(CONFIRMED));
  expect(await preview({ ...BY_ADDRESS, nodes: [{ address: SECOND }] })).toMatchObject({ clusterId, plan: null });
  expect(await preview({ clusterId })).toMatchObject({ jobKind: 'onboard', plan: { outline: plan?.outline } });

  const countAfter = async (days: number): Promise<number> => {
    app.clock.advance(days * DAY_MS);
    await app.tick('prune-onboardings');
    return (await shown(app.admin, PATH)).items.length;
  };
  expect([await countAfter(29), await countAfter(2)]).toEqual([1, 0]);
});
