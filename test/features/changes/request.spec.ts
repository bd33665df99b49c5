import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Agent } from '../app.ts';
import { refusing } from '../fake-hosts.ts';
import { created, jobsOnRecord, startJobsApp, type JobsApp, type Wishes } from './jobs-app.ts';

const ABSENT = '01900000-0000-7000-8000-000000000000';

describe('a job request', () => {
  let app: JobsApp;
  const start = async (wishes: Wishes = {}) => (app = await startJobsApp(wishes));
  afterEach(() => app.close());

  const ask = (body: object) => app.admin.post('/v1/jobs').send(body);
  const onboard = (more: object = {}) => ask({ kind: 'onboard', clusterId: app.clusterId, ...more });
  const codesOf = ({ body }: { body: { findings?: { code: string }[] } }) =>
    (body.findings ?? []).map(({ code }) => code);

  it('returns 202 with the job, its location and its pending steps', async () => {
    await start();
    const { body, headers } = await onboard().expect(202);
    expect(headers['location']).toBe(`/v1/jobs/${body.id}`);
    expect(body).toMatchObject({
      kind: 'onboard',
      state: 'queued',
      customerId: app.customerId,
      clusterId: app.clusterId,
    });
    expect(new Set(body.steps.map(({ state }: { state: string }) => state))).toEqual(new Set(['pending']));
    await app.ended(body.id as string);
  });

  it('as a dry run answers 200 with the plan, touches nothing and stores nothing', async () => {
    await start();
    const { body } = await onboard({ dryRun: true }).expect(200);
    expect(body).toMatchObject({ allowed: true, quorum: { after: { expectedVotes: 3, quorum: 2, qdeviceVotes: 1 } } });
    expect(body.steps.map(({ name }: { name: string }) => name)).toContain('write-config');
    expect(JSON.stringify(body.steps)).not.toContain('base64');
    expect(app.hosts.changes).toEqual([]);
    expect(app.hosts.calls.length).toBeGreaterThan(0);
    expect(await jobsOnRecord(app)).toBe(0);
    await onboard()
      .expect(202)
      .then(({ body: job }) => app.ended(job.id as string));
  });

  it('as a dry run that would be refused answers 200 with the reasons, and allowed is false', async () => {
    await start({ nodeCount: 3 });
    const { body } = await onboard({ dryRun: true }).expect(200);
    expect(body).toMatchObject({ allowed: false, steps: [] });
    expect(codesOf({ body })).toContain('odd_node_risk_not_accepted');
  });

  it('is refused with 409 and every finding when a node is away, and nothing on any node is touched (invariant 3)', async () => {
    await start();
    app.hosts.cluster.down.add(2);
    app.hosts.before('gather-node.sh', () => refusing('run_not_written'), '10.77.1.2');
    const refused = await onboard().expect(409);
    expect(refused.body).toMatchObject({ code: 'refused', status: 409 });
    expect(codesOf(refused)).toEqual(expect.arrayContaining(['run_not_written', 'membership_differs']));
    expect(app.hosts.changes).toEqual([]);
    expect(await jobsOnRecord(app)).toBe(0);
  });

  it('is refused if a probe was cut short, since the missing part could hide a problem', async () => {
    await start();
    app.hosts.before('gather-node.sh', () => ({ exitCode: 143, stdout: '', stderr: 'Terminated\n' }), '10.77.1.1');
    expect(codesOf(await onboard().expect(409))).toContain('command_failed');
    expect(app.hosts.changes).toEqual([]);
  });

  it('is refused while nobody has confirmed the host keys, and no login is tried', async () => {
    await start({ confirmed: false });
    const refused = await onboard().expect(409);
    expect(codesOf(refused).filter((code) => code === 'host_key_unconfirmed')).toHaveLength(3);
    expect(app.hosts.logins).toEqual([]);
  });

  it('is refused while a host key has only been seen, and no login is tried', async () => {
    await start();
    await app.database.write((tx) => tx.manager.query("UPDATE host_keys SET status = 'unconfirmed'"));
    expect(codesOf(await onboard().expect(409))).toContain('host_key_unconfirmed');
    expect(app.hosts.logins).toEqual([]);
  });

  it('is accepted once the obstacle is removed', async () => {
    await start();
    app.hosts.before('gather-node.sh', () => refusing('run_not_written'));
    await onboard().expect(409);
    app.hosts.leave('gather-node.sh');
    const { body } = await onboard().expect(202);
    expect(await app.ended(body.id as string)).toMatchObject({ state: 'done' });
  });

  it('cannot verify a cluster that has no device', async () => {
    await start();
    expect(codesOf(await ask({ kind: 'verify', clusterId: app.clusterId }).expect(409))).toEqual(['not_onboarded']);
  });

  it('is one change of a cluster at a time; of two concurrent requests, one is refused and names the other (invariant 6)', async () => {
    await start();
    // Each request finds the cluster free, because none ends before all have begun to read both nodes.
    const { promise: allRead, resolve } = Promise.withResolvers<void>();
    let reads = 0;
    app.hosts.before('gather-node.sh', () => {
      if ((reads += 1) === 6) resolve();
      return allRead;
    });
    const answers = await Promise.all([onboard(), onboard(), onboard()]);
    expect(answers.map(({ status }) => status).toSorted()).toEqual([202, 409, 409]);
    const winner = answers.find(({ status }) => status === 202)?.body.id as string;
    for (const { body } of answers.filter(({ status }) => status === 409))
      expect(body).toMatchObject({ code: 'change_in_progress' });
    await app.ended(winner);
    expect(await jobsOnRecord(app)).toBe(1);
  });

  it('is refused while another one runs, by its id; nor may the arbiter be changed meanwhile', async () => {
    await start();
    let go = () => {};
    const gate = new Promise<void>((resolve) => (go = resolve));
    app.hosts.before('request-key.sh', () => gate);
    const id = await app.onboard();
    const second = await onboard().expect(409);
    expect(second.body).toMatchObject({ code: 'change_in_progress', findings: [{ params: { jobId: id } }] });
    const asIf = await ask({ kind: 'onboard', clusterId: app.clusterId, dryRun: true }).expect(200);
    expect(asIf.body).toMatchObject({ allowed: false, steps: [], findings: [{ code: 'change_in_progress' }] });
    app.hosts.before('gather-arbiter.sh', () => undefined);
    const arbiter = await ask({ kind: 'prepare-arbiter', arbiterId: app.arbiterId });
    expect([arbiter.status, arbiter.body.code ?? 'a job']).toEqual([409, 'change_in_progress']);
    go();
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
  });
});

describe('an invalid job request', () => {
  let app: JobsApp;
  beforeAll(async () => {
    app = await startJobsApp();
  });
  afterAll(() => app.close());

  const ask = (body: object) => app.admin.post('/v1/jobs').send(body);

  it.each([
    [
      'a cluster where an arbiter is meant',
      () => ({ kind: 'prepare-arbiter', clusterId: app.clusterId }),
      'wrong_target',
    ],
    ['an arbiter where a cluster is meant', () => ({ kind: 'onboard', arbiterId: app.arbiterId }), 'wrong_target'],
    [
      'an option that the kind does not have',
      () => ({ kind: 'onboard', clusterId: app.clusterId, options: { force: true } }),
      'unknown_field',
    ],
    [
      'an option of the wrong type',
      () => ({ kind: 'onboard', clusterId: app.clusterId, options: { acceptOddNodeRisk: 'yes' } }),
      'invalid_field',
    ],
    ['an unknown field', () => ({ kind: 'onboard', clusterId: app.clusterId, dryrun: true }), 'unknown_field'],
    ['an unknown kind', () => ({ kind: 'format', clusterId: app.clusterId }), 'invalid_field'],
    [
      'two targets at once',
      () => ({ kind: 'onboard', clusterId: app.clusterId, arbiterId: app.arbiterId }),
      'invalid_field',
    ],
    ['no target', () => ({ kind: 'onboard' }), 'invalid_field'],
  ])('is refused with 400 for %s', async (_, body, code) => {
    const { body: problem } = await ask(body()).expect(400);
    expect(problem.findings.map((finding: { code: string }) => finding.code)).toContain(code);
    expect(app.hosts.calls).toEqual([]);
  });

  it.each([0, 8444, 'https'])('says which ports a redirect can have, and %s is not one', async (port) => {
    const options = { customerId: app.customerId, port };
    const { body } = await ask({ kind: 'redirect', arbiterId: app.arbiterId, options }).expect(400);
    expect(body.findings).toMatchObject([
      { code: 'invalid_field', message: expect.stringContaining('from 1 to 1023') },
    ]);
  });

  it('is refused with 404 for a cluster or an arbiter that does not exist', async () => {
    await ask({ kind: 'onboard', clusterId: ABSENT }).expect(404);
    await ask({ kind: 'prepare-arbiter', arbiterId: ABSENT }).expect(404);
  });
});

describe('stored jobs', () => {
  let app: JobsApp;
  let stranger: Agent;
  let owner: Agent;
  let first: string;
  let second: string;
  beforeAll(async () => {
    app = await startJobsApp();
    owner = (await app.tokenFor({ scopes: ['read', 'operate'], customerId: app.customerId })).agent;
    stranger = (await app.tokenFor({ scopes: ['admin'], customerId: await app.customer('Another') })).agent;
    first = await app.onboard();
    await app.ended(first);
    second = await created(owner, '/v1/jobs', { kind: 'verify', clusterId: app.clusterId }, 202);
    await app.ended(second);
  });
  afterAll(() => app.close());

  const ids = async (query: string, agent: Agent = app.admin) =>
    ((await agent.get(`/v1/jobs${query}`).expect(200)).body as { items: { id: string }[] }).items.map(({ id }) => id);

  it('are listed newest first, without their steps', async () => {
    expect(await ids('')).toEqual([second, first]);
    const { items } = (await app.admin.get('/v1/jobs').expect(200)).body;
    expect(items[0]).not.toHaveProperty('steps');
  });

  it('can be filtered by kind, state, cluster and arbiter', async () => {
    expect(await ids('?kind=verify')).toEqual([second]);
    expect(await ids('?state=done')).toEqual([second, first]);
    expect(await ids('?state=frozen')).toEqual([]);
    expect(await ids(`?clusterId=${app.clusterId}&kind=onboard`)).toEqual([first]);
    expect(await ids(`?arbiterId=${app.arbiterId}`)).toEqual([second, first]);
    expect(await ids(`?clusterId=${ABSENT}`)).toEqual([]);
    await app.admin.get('/v1/jobs?state=sleeping').expect(400);
  });

  it('are paginated', async () => {
    const page = (await app.admin.get('/v1/jobs?limit=1').expect(200)).body;
    expect(page.items.map(({ id }: { id: string }) => id)).toEqual([second]);
    expect(await ids(`?limit=1&cursor=${page.nextCursor}`)).toEqual([first]);
  });

  it('are limited to its own customer for a customer’s token', async () => {
    expect(await ids('', owner)).toEqual([second, first]);
    expect(await ids('', stranger)).toEqual([]);
    expect(await ids(`?clusterId=${app.clusterId}`, stranger)).toEqual([]);
  });

  it('that have ended can be neither cancelled, retried nor undone', async () => {
    expect((await app.admin.post(`/v1/jobs/${first}/cancel`).expect(409)).body).toMatchObject({
      code: 'job_not_cancellable',
    });
    for (const way of ['retry', 'undo'])
      expect((await app.admin.post(`/v1/jobs/${first}/${way}`).expect(409)).body).toMatchObject({
        code: 'job_not_frozen',
      });
  });

  it('have a paginated transcript, oldest first', async () => {
    const all = (await app.admin.get(`/v1/jobs/${first}/transcript?limit=500`).expect(200)).body.items as {
      id: string;
    }[];
    const start = (await app.admin.get(`/v1/jobs/${first}/transcript?limit=2`).expect(200)).body;
    const next = (await app.admin.get(`/v1/jobs/${first}/transcript?limit=2&cursor=${start.nextCursor}`).expect(200))
      .body;
    expect([...start.items, ...next.items]).toEqual(all.slice(0, 4));
    expect(all.length).toBeGreaterThan(10);
  });
});
