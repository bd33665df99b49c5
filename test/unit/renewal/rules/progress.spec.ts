import { describe, expect, it } from 'vitest';
import type { Hours } from '../../../../src/renewal/rules/begin.ts';
import { renewalDueAt } from '../../../../src/renewal/rules/due.ts';
import {
  afterFailure,
  judgeRenewal,
  NOTHING_REMEMBERED,
  type Remembered,
} from '../../../../src/renewal/rules/progress.ts';
import { needOfTarget } from '../../../../src/renewal/rules/reasons.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, type Instant } from '../../../../src/kernel/time.ts';
import { anyWarning } from '../../any-finding.ts';
import { inputOf, issuedNow, NOW, policyOf } from './worlds.ts';

const YEAR = policyOf(365 * 24 * 60);
const REFUSED = anyWarning('membership_differs', 'c1', 'A node is away.');
const ANY_TIME: { readonly hours: Hours; readonly vote: string } = {
  hours: { schedules: [], windows: [] },
  vote: 'ok',
};
const certificate = issuedNow(YEAR, NOW, `01${'0'.repeat(30)}`);
const due = renewalDueAt(YEAR, certificate);

const judge = (now: Instant, remembered: Remembered = NOTHING_REMEMBERED, around = ANY_TIME) =>
  judgeRenewal(needOfTarget([inputOf(certificate, YEAR)], now), remembered, around, now);

describe('a renewal target', () => {
  it('rests until it is due, and is checked again then, or twice a day', () => {
    expect(judge(NOW)).toMatchObject({
      state: 'resting',
      reason: 'renewal_due',
      dueAt: due,
      nextCheckAt: plus(NOW, DAY_MS / 2),
    });
    const justBefore = plus(due, -HOUR_MS);
    expect(judge(justBefore)).toMatchObject({ state: 'resting', since: null, readyAt: null, nextCheckAt: due });
  });

  it('is ready for a rotation as soon as it is due', () => {
    expect(judge(due)).toMatchObject({ state: 'due', waitsFor: 'turn', readyAt: due, since: due, failures: 0 });
  });

  it('waits out the pause after a failure', () => {
    const first = judge(due);
    const remembered = afterFailure(first, REFUSED, 120 * DAY_MS, due);
    expect(remembered).toMatchObject({ failures: 1, heldUntil: plus(due, 15 * MINUTE_MS), finding: REFUSED });
    const held = judge(plus(due, MINUTE_MS), remembered);
    expect(held).toMatchObject({ waitsFor: 'back_off', failures: 1, finding: REFUSED, readyAt: remembered.heldUntil });
    expect(judge(plus(due, 15 * MINUTE_MS), remembered)).toMatchObject({ waitsFor: 'turn', failures: 1 });
  });

  it('starts over when its vote or its reason changes', () => {
    const remembered = afterFailure(judge(due), REFUSED, 120 * DAY_MS, due);
    const now = plus(due, MINUTE_MS);
    expect(judge(now, remembered, { ...ANY_TIME, vote: 'at-risk' })).toMatchObject({
      waitsFor: 'turn',
      failures: 0,
      finding: null,
    });
    const revoked = { ...certificate, revokedAt: now };
    const urgent = judgeRenewal(needOfTarget([inputOf(revoked, YEAR)], now), remembered, ANY_TIME, now);
    expect(urgent).toMatchObject({ reason: 'revoked', waitsFor: 'turn', failures: 0, readyAt: now });
  });

  it('forgets its failures once no certificate is due', () => {
    const remembered = afterFailure(judge(due), REFUSED, 120 * DAY_MS, due);
    expect(judge(NOW, remembered)).toMatchObject({ state: 'resting', failures: 0, heldUntil: null, finding: null });
  });

  it('waits for its schedule or the end of its pause, whichever is later', () => {
    const opens = plus(due, 5 * HOUR_MS);
    const schedules = [
      { durationMinutes: 60, recurrence: { next: (after: Instant) => (after < opens ? opens : null) } },
    ];
    const around = { ...ANY_TIME, hours: { schedules, windows: [] } };
    const waiting = judge(due, NOTHING_REMEMBERED, around);
    expect(waiting).toMatchObject({ waitsFor: 'schedule', readyAt: opens });
    const held = { ...afterFailure(waiting, REFUSED, 120 * DAY_MS, due), heldUntil: plus(due, 9 * HOUR_MS) };
    expect(judge(due, held, around)).toMatchObject({ waitsFor: 'back_off', readyAt: plus(due, 9 * HOUR_MS) });
  });

  it('without a certificate is checked again later', () => {
    expect(judgeRenewal(null, NOTHING_REMEMBERED, ANY_TIME, NOW)).toMatchObject({
      state: 'resting',
      reason: null,
      dueAt: null,
      nextCheckAt: plus(NOW, DAY_MS / 2),
    });
  });
});
