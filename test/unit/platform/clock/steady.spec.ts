import { expect, it } from 'vitest';
import { isTrustedSince } from '../../../../src/kernel/clock-change.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/kernel/time.ts';
import { SystemClock } from '../../../../src/platform/clock/clock.ts';

it('trusts the time since a moment if the clock has not jumped meanwhile, or has been steady for an hour', () => {
  let [elapsed, offset] = [0, 1_800_000_000_000];
  const clock = new SystemClock(
    () => offset + elapsed,
    () => elapsed,
  );
  elapsed += MINUTE_MS;
  const moment = clock.now();
  elapsed += MINUTE_MS;
  expect([clock.isSteady(), isTrustedSince(clock, moment)]).toEqual([false, true]);
  offset += 7 * DAY_MS;
  expect(isTrustedSince(clock, moment)).toBe(false);
  elapsed += HOUR_MS;
  expect(isTrustedSince(clock, moment)).toBe(true);
});
