import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { WatchVotes } from '../../../src/votes/watch-votes.ts';
import { created, startJobsApp, type JobsApp } from './jobs-app.ts';
import { disableRegularChecks } from '../regular-checks.ts';

let app: JobsApp;
beforeAll(async () => {
  // Only the jobs read the hosts, so that no later reading makes up for what they leave out.
  disableRegularChecks();
  vi.spyOn(WatchVotes.prototype, 'soon').mockResolvedValue();
  app = await startJobsApp();
});
afterAll(async () => {
  await app.close();
  vi.restoreAllMocks();
});

it('a cluster is ok as soon as its onboarding is done', async () => {
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const { body } = await app.admin.get('/v1/clusters').expect(200);
  expect(body.items).toMatchObject([{ vote: { state: 'ok', since: expect.any(String) } }]);
});

it('its own votes are known as soon as its off-boarding is done', async () => {
  const jobId = await created(app.admin, '/v1/jobs', { kind: 'offboard', clusterId: app.clusterId }, 202);
  expect(await app.ended(jobId)).toMatchObject({ state: 'done' });
  const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
  expect(body).toMatchObject({ votes: { total: 2, expected: 2 }, diagnosis: null });
});
