import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { RUN_JOB } from '../../../src/changes/engine/waking.ts';
import { WorkQueue } from '../../../src/platform/queue/queue.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { jobsOnRecord, startJobsApp } from './jobs-app.ts';

const app = forEachTest(startJobsApp);

const query = (sql: string) => app.database.write((tx) => tx.manager.query(sql));
interface Fault {
  readonly what: string;
  readonly sql: string;
  readonly mend: string;
}
const NO_SPACE: Fault = {
  what: 'no row can be added to it, as on a disk that is full',
  sql: "CREATE TRIGGER broken BEFORE INSERT ON audit_events BEGIN SELECT RAISE(ABORT, 'no space'); END",
  mend: 'DROP TRIGGER broken',
};
/** Each of these starts at a given moment. */
const FAULTS: readonly Fault[] = [
  NO_SPACE,
  {
    what: 'its tree is gone',
    sql: 'ALTER TABLE audit_tree RENAME TO away',
    mend: 'ALTER TABLE away RENAME TO audit_tree',
  },
  {
    what: 'no position in it can be assigned',
    sql: "CREATE TRIGGER broken BEFORE UPDATE ON audit_tree BEGIN SELECT RAISE(ABORT, 'no place'); END",
    mend: 'DROP TRIGGER broken',
  },
  {
    what: 'the row with its size is missing',
    sql: "UPDATE audit_tree SET key = 'away'",
    mend: "UPDATE audit_tree SET key = 'this'",
  },
];
const scripts = () => app.hosts.calls.map(({ script }) => script);
/** Wakes the runner repeatedly, as the one-second timer and the sweep do. */
const wake = (id: string) => app.umpire.app.get(WorkQueue, { strict: false }).wake(RUN_JOB, id);
const tryOften = async (id: string): Promise<void> => {
  for (let tries = 0; tries < 3; tries += 1) {
    await wake(id);
    await wait(300);
  }
};
const runningJobs = async (): Promise<number | undefined> => {
  const counts = await app.umpire.app.get(WorkQueue, { strict: false }).counts();
  return counts.ok ? counts.value.find(({ name }) => name === RUN_JOB)?.active : undefined;
};
const endedByItself = async (id: string) => {
  await wake(id);
  return app.ended(id);
};

describe('while the audit log cannot be written (invariant 22)', () => {
  it.each(FAULTS)('no job is accepted, and no host is changed: $what', async ({ sql }) => {
    await query(sql);
    await app.admin.post('/v1/jobs').send({ kind: 'onboard', clusterId: app.clusterId }).expect(500);
    expect(await jobsOnRecord(app)).toBe(0);
    expect(app.hosts.changes).toEqual([]);
  });

  it('a queued job begins no step', async () => {
    app.hosts.before('install-packages.sh', () => {
      throw new Error('this must not run');
    });
    // The job request can be written, but no step intent.
    await query(
      "CREATE TRIGGER broken BEFORE INSERT ON audit_events WHEN NEW.kind LIKE 'step.%' BEGIN SELECT RAISE(ABORT, 'no space'); END",
    );
    const id = await app.onboard();
    const gathered = scripts().length;
    await tryOften(id);
    expect(scripts()).toHaveLength(gathered);
    expect((await app.stepsOnRecord(id)).every(({ state }) => state === 'pending')).toBe(true);
    app.hosts.leave('install-packages.sh');
    await query(NO_SPACE.mend);
    expect(await endedByItself(id)).toMatchObject({ state: 'done' });
  });

  it.each([
    ...['install-packages.sh', 'install-certificates.sh', 'reload.sh', 'start-qdevice.sh'].map((script) => ({
      ...NO_SPACE,
      script,
    })),
    ...FAULTS.slice(1).map((fault) => ({ ...fault, script: 'install-certificates.sh' })),
  ])(
    'a running job stops after $script, whose intent was written: no changing command runs, not even the raising of a fence: $what',
    async ({ script, sql, mend }) => {
      let ran = 0;
      app.hosts.before(script, async () => {
        ran += 1;
        if (ran === 1) await query(sql);
      });
      const id = await app.onboard();
      while (ran === 0) await wait(10);
      // A concurrent step has already recorded its intent, and finishes before the run ends.
      await expect.poll(runningJobs).toBe(0);
      const calls = scripts().length;
      await tryOften(id);
      expect(scripts()).toHaveLength(calls);
      expect(await app.job(id)).toMatchObject({ state: 'running' });
      await query(mend);
      expect(await endedByItself(id)).toMatchObject({ state: 'done' });
      expect(scripts()).toContain('raise-fence.sh');
    },
  );
});
