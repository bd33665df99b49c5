import { describe, expect, it } from 'vitest';
import { isDue, type TestResult, type TestSituation } from '../../../../src/failover/rules/test-result.ts';
import { DAY_MS, HOUR_MS, instant, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { anyError } from '../../any-finding.ts';

const at = instant(Date.parse('2026-11-22T10:00:00Z'));
const passed: TestResult = { jobId: 'job', finding: null, tested: null, at };
const failed: TestResult = { ...passed, finding: anyError('proof_failed', 'north', 'It failed.') };
const daily: TestSituation['schedule'] = { next: (after) => plus(after, DAY_MS) };

const isDueAfter = (ms: number, situation: Partial<TestSituation>): boolean =>
  isDue({ last: null, toTest: null, schedule: daily, startedAt: at, now: plus(at, ms), ...situation });

describe('a test of an arbiter', () => {
  it.each([
    ['after the start', {}, DAY_MS],
    ['after it passed', { last: passed }, DAY_MS],
    ['after it failed, also without a schedule', { last: failed, schedule: null }, HOUR_MS],
    ['after it could not begin', { last: { ...failed, jobId: null } }, MINUTE_MS / 2],
  ])('is due in time %s', (_, situation, ms) => {
    expect([isDueAfter(ms - 1, situation), isDueAfter(ms, situation)]).toEqual([false, true]);
  });

  it('is due at once for a standby that is new or behind', () => {
    expect(isDueAfter(0, { toTest: 'b' })).toBe(true);
    expect(isDueAfter(0, { toTest: 'b', last: { ...passed, tested: 'a' } })).toBe(true);
    expect(isDueAfter(0, { toTest: 'b', last: { ...passed, tested: 'b' } })).toBe(false);
  });

  it('is not repeated without a schedule', () => {
    expect(isDueAfter(400 * DAY_MS, { last: passed, schedule: null })).toBe(false);
  });
});
