import { describe, expect, it } from 'vitest';
import { conformanceSymptom, ownRuleSymptom } from '../../../../src/alerts/rules/conformance-symptoms.ts';
import type { CheckedNow, CheckResult } from '../../../../src/conformance/rules/check.ts';
import {
  conformanceState,
  keepChecks,
  nextCheckAt,
  needsRecheck,
  type StoredCheck,
} from '../../../../src/conformance/rules/judge.ts';
import type { FindingCode } from '../../../../src/kernel/findings/catalogue.ts';
import { HOUR_MS, instant, MINUTE_MS } from '../../../../src/kernel/time.ts';

const at = (hour: number) => instant(hour * HOUR_MS);
/** `unreached`: unknown because its host was not reached. */
type Outcome = CheckResult | 'unreached';
const check = (outcome: Outcome, code: FindingCode = 'clock_right'): CheckedNow => ({
  code,
  title: 'A title',
  subject: 'north',
  action: null,
  result: outcome === 'unreached' ? 'unknown' : outcome,
  evidence:
    outcome === 'unreached'
      ? { finding: 'ssh_unreachable' }
      : outcome === 'unknown'
        ? { why: 'a program is asked' }
        : {},
  mend: outcome === 'failed' ? 'Fix it.' : null,
});
/** A check with these results, one per hour. */
const after = (...outcomes: Outcome[]): readonly StoredCheck[] =>
  outcomes.reduce<readonly StoredCheck[]>(
    (kept, outcome, hour) => keepChecks(at(hour), [check(outcome)], kept).kept,
    [],
  );
const verdict = (...outcomes: Outcome[]) =>
  conformanceSymptom({ owner: 'Arbiter north', checks: after(...outcomes), checkedAt: at(9) }).verdict;

describe('the history of a check', () => {
  it('records when its result began', () => {
    expect(after('met', 'met', 'failed', 'failed')[0]?.since).toBe(at(2));
    expect(after('failed', 'unknown', 'failed')[0]).toMatchObject({ since: at(2), known: { since: at(0) } });
  });

  it('records a change for a different or a first result', () => {
    const { kept } = keepChecks(at(0), [check('met')], []);
    expect(keepChecks(at(1), [check('met')], kept).changes).toEqual([]);
    expect(keepChecks(at(1), [check('failed'), check('met', 'room_left')], kept).changes).toEqual([
      { code: 'clock_right', subject: 'north', from: 'met', to: 'failed' },
      { code: 'room_left', subject: 'north', from: null, to: 'met' },
    ]);
  });
});

describe('the state', () => {
  it.each<[string, CheckResult[]]>([
    ['not-conformant', ['met', 'unknown', 'failed']],
    ['unknown', ['met', 'unknown']],
    ['unknown', []],
    ['conformant', ['met', 'met']],
  ])('is %s for %s', (state, given) => {
    expect(conformanceState(given.map((result) => check(result)))).toBe(state);
  });
});

describe('the alert', () => {
  it('is bad with a failed check, and names the check and its fix', () => {
    const symptom = conformanceSymptom({ owner: 'Arbiter north', checks: after('met', 'failed'), checkedAt: at(1) });
    expect(symptom).toMatchObject({
      rule: 'not_conformant',
      verdict: 'bad',
      since: at(1),
      findings: [{ code: 'clock_right', subject: 'north', message: 'Not met: A title. Fix it.' }],
      details: { conformance: { failed: [{ code: 'clock_right', subject: 'north', title: 'A title' }] } },
    });
  });

  it('stays open for an unknown check only if that check had failed before', () => {
    expect(verdict('failed', 'unknown', 'unknown')).toBe('unclear');
    expect(verdict('failed', 'unknown', 'met', 'unknown')).toBe('fine');
    expect(verdict('unknown', 'unknown', 'unknown')).toBe('fine');
  });

  it('is bad if a check was met and then unknown twice, and says why (invariant 21)', () => {
    const checks = after('met', 'unknown', 'unknown');
    expect(conformanceSymptom({ owner: 'Arbiter north', checks, checkedAt: at(2) })).toMatchObject({
      verdict: 'bad',
      since: at(1),
      summary: 'Arbiter north may not be conformant: 1 check can no longer be judged.',
      findings: [{ code: 'clock_right', message: expect.stringContaining('a program is asked') as string }],
      details: {
        conformance: { failed: [], unknown: [{ code: 'clock_right', subject: 'north', title: 'A title' }] },
      },
    });
  });

  it.each<[string, Outcome[]]>([
    ['fine', ['met', 'unknown']],
    ['fine', ['met', 'unreached', 'unreached', 'unreached']],
    ['fine', ['met', 'unreached', 'unreached', 'unknown']],
    ['bad', ['met', 'unknown', 'unreached', 'unknown']],
    ['unclear', ['met', 'unknown', 'unknown', 'unreached']],
    ['fine', ['met', 'unknown', 'unknown', 'met']],
  ])('is %s after %s: an unreachable host has its own alert and resolves no other', (expected, outcomes) => {
    expect(verdict(...outcomes)).toBe(expected);
  });
});

describe('the alert that sbd resets the nodes', () => {
  const ofSbd = (...outcomes: Outcome[]) => {
    const checks = after(...outcomes).map((kept) => ({ ...kept, code: 'sbd_outlasts_device' as const }));
    const judged = { owner: 'Cluster duo', checks, checkedAt: at(9) };
    return [ownRuleSymptom(judged, 'sbd_resets_nodes'), conformanceSymptom(judged).verdict] as const;
  };

  it('is opened only by its own check, which does not also open the general alert', () => {
    const [symptom, other] = ofSbd('met', 'failed');
    expect(symptom).toMatchObject({ verdict: 'bad', since: at(1), findings: [{ code: 'sbd_outlasts_device' }] });
    expect(other).toBe('fine');
  });

  it('stays open while the node cannot be judged (invariant 21)', () => {
    expect(ofSbd('failed', 'unreached')[0]?.verdict).toBe('unclear');
    expect(ofSbd('met', 'unreached')[0]?.verdict).toBe('fine');
  });
});

describe('the next check', () => {
  it.each<[boolean, Outcome[]]>([
    [true, ['met', 'unknown']],
    [false, ['met', 'unknown', 'unknown']],
    [false, ['unknown']],
    [false, ['failed']],
  ])('is needed soon: %s after %s', (isSoon, outcomes) => {
    expect(after(...outcomes).some(needsRecheck)).toBe(isSoon);
  });

  it('is due within six hours, spread over half an hour, or after one hour if a host did not answer', () => {
    const ids = ['0000', '8000', 'ffff'].map((end) => `00000000-0000-7000-8000-00000000${end}`);
    const hours = ids.map((id) => nextCheckAt(id, false, at(0)) / MINUTE_MS);
    expect(hours.map(Math.round)).toEqual([360, 345, 330]);
    expect(ids.map((id) => nextCheckAt(id, true, at(0)))).toEqual(ids.map(() => at(1)));
  });
});
