import { expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { startJobsApp } from './jobs-app.ts';

const app = forAllTests(startJobsApp);

it('an internal error is undone like any failure, and is logged but not shown to the caller', async () => {
  app.hosts.before('start-qdevice.sh', () => {
    throw new TypeError('a fault with something private in it');
  });
  const job = await app.ended(await app.onboard());
  expect(job).toMatchObject({ state: 'undone', finding: { code: 'step_crashed' } });
  expect(JSON.stringify(job)).not.toContain('something private');
  expect(app.logged()).toContain('a fault with something private in it');
});
