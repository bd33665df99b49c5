import { expect, it } from 'vitest';
import { describeWorld, stepsOf } from './world.ts';

const EVERY_MINUTE = { env: { UMPIRE_ARBITER_TESTS_CRON: '* * * * *' } };
const PATIENTLY = { timeout: 240_000, interval: 1_000 };

describeWorld('The nightly proof', EVERY_MINUTE, (world) => {
  it('passes without a job, and is counted', { timeout: 300_000 }, async () => {
    const { client, inventory } = world();
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    await expect
      .poll(() => client.get(`/v1/arbiters/${inventory.arbiterId}/tests`), PATIENTLY)
      .toMatchObject({ proofs: { passedCount: 1, total: 1 }, instances: [{ proof: { passed: true, jobId: null } }] });
    expect(await client.get('/v1/jobs?kind=prove-arbiter')).toMatchObject({ items: [] });
  });
});
