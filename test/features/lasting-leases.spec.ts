import { expect, it, vi } from 'vitest';
import { LEASE_MS } from '../../src/changes/engine/hosts/leases.ts';
import { forAllTests } from '../runner/set-up.ts';
import { startJobsApp } from './changes/jobs-app.ts';

const app = forAllTests(startJobsApp);

it('a job of a test ends, even if the machine holds the test up for as long as a lease lasts', async () => {
  const now = performance.now.bind(performance);
  app.hosts.before('start-qdevice.sh', () => {
    vi.spyOn(performance, 'now').mockImplementation(() => now() + LEASE_MS);
  });
  const job = await app.ended(await app.onboard());
  expect(job.state).toBe('done');
  expect(job.steps.filter(({ attempts }) => attempts > 1)).toEqual([]);
});
