import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { JobKindName } from '../../../src/changes/engine/records/job-requests.schema.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { addressOf, CLUSTER_NAME } from '../fake-cluster.ts';
import { REQUESTED_KINDS, requestsOf } from './job-requests.ts';
import { created, startJobsApp, type JobsApp, type ShownJob } from './jobs-app.ts';

const NAME = `'The customer/${CLUSTER_NAME}'`;

let app: JobsApp;
beforeEach(async () => {
  app = await startJobsApp();
});
afterEach(() => app.close());

const unfreeze = () => app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
const ofCluster = (kind: JobKindName, options: object = {}) => ({ kind, clusterId: app.clusterId, options });
const ofArbiter = (kind: JobKindName, options: object = {}) => ({ kind, arbiterId: app.arbiterId, options });
const run = async (request: object) => app.ended(await created(app.admin, '/v1/jobs', request, 202));
const onboard = async () => expect(await run(ofCluster('onboard'))).toMatchObject({ state: 'done' });

/** Starts a job, and freezes the service when this step is about to run, or the first one. */
const frozenAt = async (request: object, name?: string): Promise<ShownJob> => {
  const watch = app.umpire.app.get(StepWatch, { strict: false });
  let freezing: Promise<unknown> | undefined;
  watch.observe(async (moment, step) => {
    if (moment !== 'intended' || (name ?? step.name) !== step.name) return;
    await (freezing ??= app.admin.post('/v1/freeze').send({ reason: 'a test' }).then(String));
  });
  const job = await run(request);
  watch.observe(() => Promise.resolve());
  expect(job).toMatchObject({ state: 'frozen' });
  return job;
};

const abandon = async ({ id }: ShownJob): Promise<ShownJob> => {
  const ran = app.hosts.changes.length;
  const job = (await app.admin.post(`/v1/jobs/${id}/abandon`).expect(200)).body as ShownJob;
  expect(job).toMatchObject({ state: 'cancelled', finding: { code: 'job_abandoned' }, actions: [] });
  expect(app.hosts.changes).toHaveLength(ran);
  await unfreeze();
  return job;
};

const certificateStates = async (): Promise<string[]> => {
  const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/certificates`).expect(200);
  return (body as { items: { state: string }[] }).items.map(({ state }) => state).toSorted();
};

describe('a frozen job that is given up', () => {
  it.each(REQUESTED_KINDS)(
    'touches no host, and lets the same request through again: %s',
    { tags: 'thorough' },
    async (kind) => {
      if (kind !== 'onboard') await onboard();
      const request = kind === 'onboard' ? ofCluster(kind) : await requestsOf(app)[kind]();
      const { id } = await abandon(await frozenAt(request));
      const { body } = await app.admin.post('/v1/jobs').send({ ...request, dryRun: true });
      expect(body).toMatchObject({ allowed: true });
      const { items } = (await app.admin.get('/v1/audit/events?kind=job.abandoned').expect(200)).body;
      expect(items).toMatchObject([{ data: { jobId: id, jobKind: kind } }]);
    },
  );

  it('was offered as a way out by every refusal, which offers nothing that is refused in turn', async () => {
    await onboard();
    const frozen = await frozenAt(ofCluster('rotate'), 'delete-old-databases');
    expect(frozen).toMatchObject({ actions: ['retry', 'abandon'] });
    await unfreeze();
    const refusals = [
      await app.admin.post('/v1/jobs').send(ofCluster('reconcile')).expect(409),
      await app.admin.post(`/v1/jobs/${frozen.id}/cancel`).expect(409),
      await app.admin.post(`/v1/jobs/${frozen.id}/undo`).expect(409),
    ];
    const ways = `You can continue it with "umpire retry ${NAME}", or give it up with "umpire abandon ${NAME}".`;
    for (const text of [frozen.finding?.message, ...refusals.map(({ body }) => body.detail)])
      expect(text).toContain(ways);
  });

  it('discards the certificates that no host can be using', { tags: 'thorough' }, async () => {
    await abandon(await frozenAt(ofCluster('onboard'), 'build-database'));
    expect(await certificateStates()).toEqual(['discarded', 'discarded']);
  });

  it('leaves a certificate valid that a node may be using, until the job that it names has replaced it', async () => {
    await onboard();
    const { finding } = await abandon(await frozenAt(ofCluster('rotate'), 'prove-certificate'));
    expect(finding?.message).toContain(`Switch to the new certificate: ${addressOf(1)}`);
    expect(finding?.message).toContain(`"umpire rotate ${NAME}"`);
    expect(await certificateStates()).toEqual(['installed', 'installed', 'issued', 'issued']);
    expect(app.hosts.cluster.distrusted.size).toBe(0);
    expect(await run(ofCluster('rotate'))).toMatchObject({ state: 'done' });
    expect(await certificateStates()).toEqual(['installed', 'installed', ...Array(4).fill('superseded')]);
  });

  it('leaves no certificate that outlives an off-boarding (invariant 27)', async () => {
    await onboard();
    await abandon(await frozenAt(ofCluster('rotate'), 'prove-certificate'));
    expect(await run(ofCluster('offboard'))).toMatchObject({ state: 'done' });
    expect(await certificateStates()).toEqual(Array(4).fill('revoked'));
    expect(app.hosts.cluster.distrusted.size).toBe(4);
  });

  it(
    'leaves a qnetd running that has clients and its certificate, and prepare-arbiter records it without a restart',
    { tags: 'thorough' },
    async () => {
      await onboard();
      await abandon(await frozenAt(ofArbiter('rotate'), 'probe-qnetd'));
      const { body } = await app.admin.post('/v1/jobs').send({ ...ofArbiter('prepare-arbiter'), dryRun: true });
      expect(body).toMatchObject({
        steps: ['probe-qnetd', 'enable-qnetd', 'record-preparation'].map((name) => ({ name })),
      });
    },
  );

  it('has its restore timers removed by the next job, before that changes anything', { tags: 'thorough' }, async () => {
    const { id, finding } = await abandon(await frozenAt(ofCluster('onboard'), 'keep-config'));
    expect(finding?.message).toContain(`"umpire reconcile ${NAME}"`);
    const ran = app.hosts.changes.length;
    expect(await run(ofCluster('reconcile'))).toMatchObject({ state: 'done' });
    const first = app.hosts.changes.slice(ran, ran + 2).map(({ address, script, args }) => [address, script, args[3]]);
    expect(first).toEqual([1, 2].map((node) => [addressOf(node), 'disarm-restore.sh', `umpire-restore-${id}`]));
    const next = await run(ofCluster('offboard'));
    expect(next.steps.map(({ name }) => name)).not.toContain('cancel-timer');
  });
});
