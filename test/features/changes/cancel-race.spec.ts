import { expect, it, vi } from 'vitest';
import { JobContext } from '../../../src/changes/engine/plan/job-context.ts';
import { RunJob } from '../../../src/changes/engine/run/run-job.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startJobsApp } from './jobs-app.ts';

const app = forEachTest(startJobsApp);

it('a job that is cancelled just as a runner is about to start it stays cancelled, and no host is changed', async () => {
  const context = app.umpire.app.get(JobContext, { strict: false });
  const targetOf = context.targetOf.bind(context);
  const cancelled = Promise.withResolvers<string>();
  // The runner holds the lease and has read the job, and has not begun it yet.
  vi.spyOn(context, 'targetOf').mockImplementationOnce(async (job) => {
    const { body } = await app.admin.post(`/v1/jobs/${job.id}/cancel`).expect(202);
    cancelled.resolve((body as { state: string }).state);
    return targetOf(job);
  });
  const id = await app.onboard();
  expect(await cancelled.promise).toBe('cancelled');
  const { signal } = new AbortController();
  await expect.poll(() => app.umpire.app.get(RunJob, { strict: false }).run(id, { signal })).toBe('done');
  expect(await app.job(id)).toMatchObject({ state: 'cancelled' });
  expect(app.hosts.changes).toEqual([]);
});
