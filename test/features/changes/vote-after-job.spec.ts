import { expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { created, startJobsApp } from './jobs-app.ts';

const app = forAllTests(startJobsApp);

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
