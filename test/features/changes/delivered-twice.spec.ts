/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Leases } from '../../../src/changes/engine/hosts/leases.ts';
import { RunJob } from '../../../src/changes/engine/run/run-job.ts';
import { forAllTests, forEachTest } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp, type TestApp } from '../app.ts';
import { expectOnce, startJobsApp, type JobsApp } from './jobs-app.ts';

const LATER = { againInMs: 1_000 };
const never = new AbortController().signal;
type Process = Pick<TestApp, 'umpire'>;

/** Bypasses the queue, which never runs a job twice at once, as if it had forgotten which process has the job. */
const deliver = ({ umpire }: Process, jobId: string) =>
  umpire.app.get(RunJob, { strict: false }).run(jobId, { signal: never });

const leasesOf = ({ umpire }: Process): Leases => umpire.app.get(Leases, { strict: false });

/** Pauses a job in the middle of a step. */
const standAt = (app: JobsApp, script: string) => {
  const there = Promise.withResolvers<void>();
  const go = Promise.withResolvers<void>();
  app.hosts.before(script, async () => {
    there.resolve();
    await go.promise;
  });
  return { there: there.promise, goOn: go.resolve };
};

/** Every step was begun once, every change made once, and the job was never taken over. */
const expectOneRunner = async (app: JobsApp, id: string): Promise<void> => {
  const job = await app.ended(id);
  expect(job).toMatchObject({ state: 'done', finding: null });
  expect(job.steps.filter(({ attempts }) => attempts !== 1)).toEqual([]);
  expectOnce(app.hosts);
  expect(await app.database.read.manager.countBy(AuditEventRow, { kind: 'job.taken-over' })).toBe(0);
};

/** @param processes the processes that run this app's jobs, including itself */
const guarantees = (appAndProcesses: () => { readonly app: JobsApp; readonly processes: readonly Process[] }): void => {
  it('at the same moment: each effect once (invariants 6 and 10)', async () => {
    const { app, processes } = appAndProcesses();
    const id = await app.onboard();
    await Promise.all([...processes, ...processes].map((process) => deliver(process, id)));
    await expectOneRunner(app, id);
  });

  it('in the middle of a step: the later runner is rejected and the first continues (invariants 6 and 10)', async () => {
    const { app, processes } = appAndProcesses();
    const { there, goOn } = standAt(app, 'start-qdevice.sh');
    const id = await app.onboard();
    await there;
    const calls = app.hosts.calls.length;
    const late = await Promise.all([...processes, ...processes].map((process) => deliver(process, id)));
    expect(late).toEqual(late.map(() => LATER));
    expect(app.hosts.calls.slice(calls).map(({ script }) => script)).toEqual([]);
    goOn();
    await expectOneRunner(app, id);
  });

  it('has one lease, however many runners compete for it and whichever is first (invariant 6)', async () => {
    const { app, processes } = appAndProcesses();
    const id = await app.onboard();
    await app.ended(id);
    for (let turn = 1; turn <= 20; turn += 1) {
      const subject = `cluster-of-turn-${turn}`;
      const asked = [...processes, ...processes].map((process) => leasesOf(process).acquire(subject, id));
      const held = (await Promise.all(asked)).filter((lease) => lease !== null);
      expect(held).toHaveLength(1);
    }
  });
};

describe('a job that is delivered twice to one process', () => {
  const app = forEachTest(startJobsApp);
  guarantees(() => ({ app, processes: [app] }));
});

describe('a job that is delivered to two processes', () => {
  onPostgres(() => {
    let app: JobsApp;
    let other: TestApp;
    const server = forAllTests(() => PostgresServer.start());
    beforeEach(async () => {
      const databaseUrl = server.createDatabase();
      app = await startJobsApp({ app: { config: { databaseUrl } } });
      // A separate queue: the two share only the database.
      other = await startApp({ config: { databaseUrl, kekFile: app.config.kekFile }, clock: app.clock });
      other.ssh.answer = (target, options) => app.hosts.connect(target, options);
    });
    afterEach(async () => {
      await other.close();
      await app.close();
    });
    guarantees(() => ({ app, processes: [app, other] }));
  });
});
