import { setTimeout as wait } from 'node:timers/promises';
import { expect } from 'vitest';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { Job, JobStep } from '../../../src/changes/engine/records/job.entity.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { startApp, type Agent, type TestApp, type TestOptions } from '../app.ts';
import { addressOf, ARBITER_ADDRESS, CLUSTER_NAME } from '../fake-cluster.ts';
import { FakeHosts } from '../fake-hosts.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';

export const FINGERPRINT = `SHA256:${'A'.repeat(43)}`;

/** The fields of a job in the API that tests use. */
export interface ShownJob {
  readonly id: string;
  readonly state: string;
  readonly finding: { code: string; message: string } | null;
  readonly findings: readonly { code: string }[];
  readonly cancelRequested: boolean;
  readonly steps: readonly {
    name: string;
    subject: string;
    state: string;
    attempts: number;
    finding: { code: string } | null;
  }[];
}

/** The service with one arbiter and one registered cluster, on fake hosts. */
export interface JobsApp extends TestApp {
  readonly hosts: FakeHosts;
  readonly customerId: string;
  readonly credentialId: string;
  readonly arbiterId: string;
  readonly clusterId: string;
  /** Requests an onboarding and returns its id. */
  onboard(): Promise<string>;
  /** Requests an offboarding and returns its id. */
  offboard(options?: object): Promise<string>;
  /** Requests new certificates for the cluster's nodes or the arbiter, and returns the job's id. */
  rotate(options?: object): Promise<string>;
  rotateServer(): Promise<string>;
  job(id: string): Promise<ShownJob>;
  /** The job once it is in one of these states. */
  until(id: string, ...states: readonly string[]): Promise<ShownJob>;
  /** The job once it has ended. */
  ended(id: string): Promise<ShownJob>;
  /** The rows of the journal as they are committed. */
  stepsOnRecord(jobId: string): Promise<JobStep[]>;
}

export interface Wishes {
  readonly nodeCount?: number;
  /** Whether the arbiter is recorded as prepared. */
  readonly prepared?: boolean;
  /** Whether the host keys are confirmed. */
  readonly confirmed?: boolean;
  /** Start options, and the start function to use for another database. */
  readonly app?: TestOptions;
  readonly start?: (options: TestOptions) => Promise<TestApp>;
}

/** Only meant to end tests that hang. An undo alone is tried for 16 s before its job freezes. */
const PATIENCE_MS = 200_000;

export const startJobsApp = async ({
  nodeCount = 2,
  prepared = true,
  confirmed = true,
  app: options = {},
  start = startApp,
}: Wishes = {}): Promise<JobsApp> => {
  const app = await start(options);
  const hosts = new FakeHosts(nodeCount, app.clock);
  app.ssh.answer = (target, options) => hosts.connect(target, options);
  const hostKeyFingerprint = confirmed ? FINGERPRINT : undefined;
  const customerId = await app.customer('The customer');
  const credentialId = await created(app.admin, '/v1/ssh-credentials', {
    name: 'c',
    user: 'root',
    generate: true,
    isShared: true,
  });
  const arbiter = { name: 'north', address: ARBITER_ADDRESS, isolation: 'shared', credentialId, hostKeyFingerprint };
  const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
  const nodes = Array.from({ length: nodeCount }, (_, index) => ({
    address: addressOf(index + 1),
    credentialId,
    hostKeyFingerprint,
  }));
  const cluster = { customerId, arbiterId, name: CLUSTER_NAME, kind: 'corosync', nodes };
  const clusterId = await created(app.admin, '/v1/clusters', cluster);
  if (prepared) await takeForPrepared(app, arbiterId);
  const job = async (id: string) => (await app.admin.get(`/v1/jobs/${id}`).expect(200)).body as ShownJob;
  const until = (id: string, ...states: readonly string[]) =>
    eventually(
      () => job(id),
      ({ state }) => states.includes(state),
    );
  return {
    ...app,
    hosts,
    customerId,
    credentialId,
    arbiterId,
    clusterId,
    job,
    until,
    onboard: async () => {
      const options = nodeCount % 2 === 1 ? { acceptOddNodeRisk: true } : {};
      return created(app.admin, '/v1/jobs', { kind: 'onboard', clusterId, options }, 202);
    },
    offboard: (options = {}) => created(app.admin, '/v1/jobs', { kind: 'offboard', clusterId, options }, 202),
    rotate: (options = {}) => created(app.admin, '/v1/jobs', { kind: 'rotate', clusterId, options }, 202),
    rotateServer: () => created(app.admin, '/v1/jobs', { kind: 'rotate', arbiterId }, 202),
    ended: (id) => until(id, 'done', 'undone', 'frozen', 'cancelled'),
    stepsOnRecord: (jobId) => app.database.read.manager.find(JobStep, { where: { jobId }, order: { position: 'ASC' } }),
  };
};

/** The same after the cluster's onboarding, whose calls the hosts have forgotten. */
export const startOnboardedApp = async (wishes: Wishes = {}): Promise<JobsApp> => {
  const app = await startJobsApp(wishes);
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  app.hosts.calls.length = 0;
  return app;
};

export const created = async (agent: Agent, path: string, body: object, status = 201): Promise<string> => {
  const answer = await agent.post(path).send(body);
  if (answer.status !== status) throw new Error(`${path}: ${answer.status} ${JSON.stringify(answer.body)}`);
  return (answer.body as { id: string }).id;
};

/** The plan of a job that is not started. */
export const dryRun = async ({ admin }: TestApp, request: object) => {
  const asked = { ...request, dryRun: true };
  return (await admin.post('/v1/jobs').send(asked).expect(200)).body;
};

/** Polls until the result is acceptable. The pauses grow, or asking would cost more than the work that is waited for. */
export const eventually = async <T>(ask: () => Promise<T>, isGood: (value: T) => boolean): Promise<T> => {
  const begun = unhinderedMs();
  for (;;) {
    const value = await ask();
    if (isGood(value)) return value;
    const waitedMs = unhinderedMs() - begun;
    if (waitedMs > PATIENCE_MS) throw new Error(`still not so: ${JSON.stringify(value)}`);
    await wait(Math.min(50 + waitedMs / 5, 500));
  }
};

/** Records what a prepare-arbiter job would. @returns the instance's id */
export const takeForPrepared = async (app: TestApp, arbiterId: string): Promise<string> => {
  const arbiters = app.umpire.app.get(ArbitersStore, { strict: false });
  const [instance] = await arbiters.instancesOf(app.database.read, EVERYTHING, arbiterId);
  if (!instance) throw new Error('the arbiter has no instance');
  await app.database.write((tx) => arbiters.updateInstance(tx, { ...instance, state: 'prepared' }));
  return instance.id;
};

/** The number of stored jobs. */
export const jobsOnRecord = (app: TestApp): Promise<number> => app.database.read.manager.count(Job);

/** Every change of an onboarding was made on each node exactly once; only the first node reloads. */
export const expectOnce = ({ changes }: FakeHosts): void => {
  const counts = new Map<string, number>();
  for (const { address, script } of changes) {
    const change = `${script} ${address}`;
    counts.set(change, (counts.get(change) ?? 0) + 1);
  }
  expect([...counts].filter(([, count]) => count !== 1)).toEqual([]);
  expect([...counts.keys()].filter((change) => change.startsWith('start-qdevice.sh'))).toHaveLength(2);
};
