import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { aFewAtOnce } from '../../../src/cli/onboarding/a-few-at-once.ts';

it('works on four of a large fleet at a time, and returns all results in order', async () => {
  const fleet = Array.from({ length: 12 }, (_, at) => at);
  let running = 0;
  let most = 0;
  const results = await aFewAtOnce(fleet, async (at) => {
    running += 1;
    most = Math.max(most, running);
    await pause(fleet.length - at);
    running -= 1;
    return at;
  });
  expect(results).toEqual(fleet);
  expect(most).toBe(4);
});
