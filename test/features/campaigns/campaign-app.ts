import { vi } from 'vitest';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import type { JobState } from '../../../src/changes/rules/jobs/progress.ts';
import { JobEnds } from '../../../src/changes/engine/records/job-ends.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { JobsStore } from '../../../src/changes/engine/records/jobs.store.ts';
import { RequestJob } from '../../../src/changes/engine/plan/request-job.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import type { Caller } from '../../../src/kernel/caller.ts';
import type { Refusal } from '../../../src/kernel/refusal.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startApp, type TestApp } from '../app.ts';
import type { Start } from '../each-database.ts';
import { created, eventually, FINGERPRINT } from '../changes/jobs-app.ts';
import { jobRow } from '../stored-rows.ts';

export interface ShownCampaign {
  readonly id: string;
  readonly state: string;
  readonly stoppedBecause: { code: string } | null;
  readonly progress: { members: Readonly<Record<string, number>>; wave: number | null };
}

/** The service with six onboarded clusters of three customers on two arbiters. The test controls their jobs. */
export interface CampaignApp extends TestApp {
  readonly customerIds: readonly string[];
  readonly arbiterIds: readonly string[];
  readonly clusterIds: readonly string[];
  /** The requested jobs, in order. */
  readonly asked: readonly string[];
  /** The refusal that the next job request for this cluster gets. A promise holds the request up. */
  readonly refuse: Map<string, Refusal | Error | Promise<Refusal>>;
  start(body?: object): Promise<string>;
  campaign(id: string): Promise<ShownCampaign>;
  /** Waits until the campaign meets the condition, and returns it. */
  until(id: string, isGood: (campaign: ShownCampaign) => boolean): Promise<ShownCampaign>;
  /** Waits until the job of a cluster runs, and ends it. */
  end(index: number, state?: JobState): Promise<void>;
}

const OWNERS = [0, 0, 0, 1, 1, 2];
const ARBITERS = [0, 0, 0, 1, 1, 0];

export const startCampaignApp = async (start: Start = startApp): Promise<CampaignApp> => {
  const app = await start();
  const { admin } = app;
  const customerIds = await inTurn(['one', 'two', 'three'], (name) => app.customer(name));
  const key = { name: 'c', user: 'root', generate: true };
  const credentialId = await created(admin, '/v1/ssh-credentials', key);
  const host = { credentialId, hostKeyFingerprint: FINGERPRINT };
  const arbiterIds = await inTurn([1, 2], (number) =>
    created(admin, '/v1/arbiters', { name: `a${number}`, address: `10.9.0.${number}`, isolation: 'shared', ...host }),
  );
  const clusterIds = await inTurn(OWNERS, (owner, index) =>
    created(admin, '/v1/clusters', {
      customerId: customerIds[owner],
      arbiterId: arbiterIds[ARBITERS[index] ?? 0],
      name: `c${index}`,
      kind: 'corosync',
      nodes: [1, 2].map((node) => ({ address: `10.1.${index}.${node}`, ...host })),
    }),
  );
  await app.database.write((tx) => tx.manager.update(Cluster, { state: 'registered' }, { state: 'onboarded' }));
  const asked: string[] = [];
  const refuse: CampaignApp['refuse'] = new Map();
  const requests = app.umpire.app.get(RequestJob, { strict: false });
  vi.spyOn(requests, 'run').mockImplementation(async (caller, { kind, clusterId = '' }) => {
    asked.push(clusterId);
    const refusal = refuse.get(clusterId);
    refuse.delete(clusterId);
    if (refusal) throw await refusal;
    const job = runningJob(app, caller, kind, await clusterOf(app, clusterId));
    await app.database.write((tx) => insertRows(tx, Job, job));
    return { kind: 'job', job, steps: [] };
  });
  const campaign = async (id: string) => (await admin.get(`/v1/campaigns/${id}`).expect(200)).body as ShownCampaign;
  return {
    ...app,
    customerIds,
    arbiterIds,
    clusterIds,
    asked,
    refuse,
    campaign,
    start: (body = {}) =>
      created(
        admin,
        '/v1/campaigns',
        { kind: 'rotation', reason: 'a test', selector: { everything: true }, ...body },
        202,
      ),
    until: (id, isGood) => eventually(() => app.tick('drive-campaigns').then(() => campaign(id)), isGood),
    end: (index, state = 'done') => endJob(app, clusterIds[index] ?? '', state),
  };
};

const inTurn = async <T, R>(items: readonly T[], make: (item: T, index: number) => Promise<R>): Promise<R[]> => {
  const made: R[] = [];
  for (const [index, item] of items.entries()) made.push(await make(item, index));
  return made;
};

const clusterOf = (app: TestApp, id: string): Promise<Cluster> =>
  app.database.read.manager.findOneByOrFail(Cluster, { id });

const runningJob = (app: TestApp, caller: Caller, kind: string, cluster: Cluster): Job =>
  jobRow(app.clock.now(), {
    id: caller.newResourceId ?? '',
    kind,
    customerId: cluster.customerId,
    clusterId: cluster.id,
    arbiterId: cluster.arbiterId,
    instanceId: cluster.instanceId,
    state: 'running',
  });

const FAILED: Finding = anyError('vote_not_cast', 'a node', 'No vote within 40 seconds.');

const endJob = async (app: TestApp, clusterId: string, state: JobState): Promise<void> => {
  const running = async () => {
    await app.tick('drive-campaigns');
    return app.database.read.manager.findOneBy(Job, { clusterId, state: 'running' });
  };
  const job = await eventually(running, (found) => found !== null);
  if (!job) throw new Error('no such job');
  app.clock.advance(1_000);
  const finding = state === 'done' ? null : FAILED;
  const ended = { ...job, state, finding, endedAt: app.clock.now(), version: job.version + 1 };
  const jobs = app.umpire.app.get(JobsStore, { strict: false });
  await app.database.write((tx) => jobs.updateJob(tx, ended));
  app.umpire.app.get(JobEnds, { strict: false }).notify(ended);
};
