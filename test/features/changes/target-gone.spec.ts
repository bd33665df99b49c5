import { expect, it } from 'vitest';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { RUN_JOB } from '../../../src/changes/engine/waking.ts';
import { WorkQueue } from '../../../src/platform/queue/queue.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { refusing } from '../fake-hosts.ts';
import { startJobsApp } from './jobs-app.ts';

const app = forAllTests(startJobsApp);

it('a job whose cluster is no longer registered ends frozen, and says so, instead of being retried forever (invariant 15)', async () => {
  app.hosts.before('request-key.sh', () => refusing('key_not_made'));
  const id = await app.onboard();
  expect(await app.ended(id)).toMatchObject({ state: 'undone' });
  await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
  await app.database.write((tx) => tx.manager.update(Job, { id }, { state: 'running' }));
  await app.umpire.app.get(WorkQueue, { strict: false }).wake(RUN_JOB, id);
  expect(await app.ended(id)).toMatchObject({ state: 'frozen', finding: { code: 'job_target_gone' } });
  expect(await app.job(id)).toMatchObject({ actions: ['abandon'] });
  await app.admin.post(`/v1/jobs/${id}/retry`).expect(409);
  await app.admin.post(`/v1/jobs/${id}/abandon`).expect(200);
});
