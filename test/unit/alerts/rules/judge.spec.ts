import { describe, expect, it } from 'vitest';
import { judgeAlert, SUPPRESSED_CHECK_MS, UPDATE_EVERY_MS, type OnRecord } from '../../../../src/alerts/rules/judge.ts';
import type { Params } from '../../../../src/kernel/finding.ts';
import { SECOND_MS } from '../../../../src/kernel/time.ts';
import { anyError } from '../../any-finding.ts';
import { after, at, live, ruleWith, symptomAt, noticesIn, type Phase } from './alert-world.ts';

const FINE: Phase = { from: 0, verdict: 'fine' };
const bad = (from: number, ...codes: string[]): Phase => ({ from, verdict: 'bad', ...(codes.length > 0 && { codes }) });
const fine = (from: number): Phase => ({ from, verdict: 'fine' });
const unclear = (from: number): Phase => ({ from, verdict: 'unclear' });

describe('an alert with 60 s before it opens and 30 s before it is resolved', () => {
  it.each([
    ['opens and is resolved after these delays', [FINE, bad(10), fine(100)], ['70 open', '130 resolve']],
    ['does not open for a shorter problem', [FINE, bad(10), fine(69)], []],
    ['opens exactly when the delay ends', [FINE, bad(10), fine(71)], ['70 open', '101 resolve']],
    ['restarts the delay after a single healthy second', [FINE, bad(10), fine(60), bad(61), fine(110)], []],
    ['is not opened while the verdict is unclear', [FINE, bad(10), unclear(60)], []],
    ['counts unclear time towards the delay', [FINE, bad(10), unclear(60), bad(65)], ['70 open']],
    ['is not resolved while the verdict is unclear (invariant 21)', [bad(0), unclear(70)], ['60 open']],
    [
      'restarts the healthy time after an unclear verdict',
      [bad(0), fine(70), unclear(90), fine(95)],
      ['60 open', '125 resolve'],
    ],
    [
      'stays open during a shorter recovery',
      [bad(0), fine(70), bad(99), fine(110), bad(139)],
      ['60 open', '360 update'],
    ],
    [
      'opens again after it was resolved',
      [bad(0), fine(70), bad(110), fine(180)],
      ['60 open', '100 resolve', '170 open', '210 resolve'],
    ],
  ] as const)('%s', (_, phases, expected) => {
    expect(noticesIn(live({ phases, until: 600 }).written)).toEqual(expected);
  });

  it('sends the address that the firewall drops without the usual pause, but only once', () => {
    const phases = [
      bad(0, 'firewall_may_drop_node'),
      bad(70, 'firewall_drops_node'),
      bad(80, 'firewall_drops_node', 'x'),
    ];
    expect(noticesIn(live({ phases, until: 600 }).written)).toEqual(['60 open', '70 update', '370 update']);
  });

  it('starts when the problem began, not when it was opened', () => {
    const [open] = live({ phases: [FINE, bad(10)], until: 200 }).written.filter(({ change }) => change.kind === 'open');
    expect(open?.change).toMatchObject({ since: at(10) });
  });

  it('opens at once if the problem is already old enough', () => {
    const judged = judgeAlert(symptomAt('bad', at(-3600)), null, { rule: ruleWith(), windows: [], now: at(0) });
    expect(judged).toMatchObject({ change: { kind: 'open', since: at(-3600) }, next: null });
  });

  it('ignores start times in the future', () => {
    const judged = judgeAlert(symptomAt('bad', at(500)), null, { rule: ruleWith(), windows: [], now: at(0) });
    expect(judged).toEqual({ change: { kind: 'wait', since: at(0) }, next: at(60) });
  });

  it('counts how often the problem returned', () => {
    const { record } = live({ phases: [bad(0), fine(70), bad(80), fine(90), bad(100)], until: 110 });
    expect(record).toMatchObject({ kind: 'open', clearedAt: null, recurrences: 2 });
  });
});

describe('an alert without delays', () => {
  const rule = ruleWith({ afterSeconds: 0, resolveAfterSeconds: 0 });

  it('opens and is resolved at once', () => {
    expect(noticesIn(live({ phases: [FINE, bad(10), fine(20)], until: 30, rule }).written)).toEqual([
      '10 open',
      '20 resolve',
    ]);
  });
});

describe('an update', () => {
  const rule = ruleWith({ afterSeconds: 0 });
  const pace = UPDATE_EVERY_MS / SECOND_MS;

  it('reports changed findings at most every five minutes', () => {
    const phases = [bad(0, 'a_a'), bad(10, 'b_b'), bad(20, 'c_c'), bad(pace + 50, 'd_d')];
    const { written } = live({ phases, until: 3 * pace, rule });
    expect(noticesIn(written)).toEqual(['0 open', `${pace} update`, `${2 * pace} update`]);
  });

  it('reports a second finding of the same kind, but not a changed age', () => {
    const stranger = (params: Params) => ({
      ...symptomAt('bad', at(0)),
      findings: [anyError('unexpected_client', 'duo', 'A message.', params)],
    });
    const circumstances = { rule, windows: [], now: at(0) };
    const opened = judgeAlert(stranger({ addresses: ['192.0.2.1'], ageMs: 1 }), null, circumstances);
    const record = after(null, opened.change, at(0));
    const later = { ...circumstances, now: at(pace) };
    expect(judgeAlert(stranger({ addresses: ['192.0.2.1'], ageMs: 2 }), record, later).change).toBeNull();
    expect(judgeAlert(stranger({ addresses: ['192.0.2.1', '192.0.2.2'] }), record, later).change).toMatchObject({
      kind: 'update',
      rewrite: true,
      notify: true,
    });
  });

  it('is saved at once, even if its notice is delayed', () => {
    const { record } = live({ phases: [bad(0, 'a_a'), bad(10, 'b_b')], until: 11, rule });
    expect(record).toMatchObject({ essence: expect.stringContaining('b_b') as string });
    expect((record as Extract<OnRecord, { kind: 'open' }>).told).toContain('a_a');
  });

  it('is not sent if nothing differs from the last notice', () => {
    const phases = [bad(0, 'a_a'), bad(10, 'b_b'), bad(20, 'a_a')];
    expect(noticesIn(live({ phases, until: 3 * pace, rule }).written)).toEqual(['0 open']);
  });

  it('reports a changed severity', () => {
    const { record } = live({ phases: [bad(0)], until: pace, rule });
    const circumstances = { rule: ruleWith({ severity: 'critical' }), windows: [], now: at(pace) };
    expect(judgeAlert(symptomAt('bad', at(0)), record, circumstances).change).toMatchObject({
      kind: 'update',
      notify: true,
    });
  });
});

describe('maintenance', () => {
  const rule = ruleWith({ afterSeconds: 0 });
  const window = { from: at(0), to: at(1_000), createdAt: at(-100) };
  const opened = (phases: readonly Phase[], windows = [window], inForce = rule) =>
    noticesIn(live({ phases, until: 2_000, rule: inForce, windows }).written);

  it('suppresses problems that begin in a window that was planned before', () => {
    expect(opened([FINE, bad(10), fine(900)])).toEqual([]);
  });

  it('no longer suppresses a problem after its end', () => {
    expect(opened([FINE, bad(10), fine(1_200)])).toEqual(['1000 open', '1230 resolve']);
  });

  it('does not suppress problems that began before it was planned', () => {
    expect(opened([FINE, bad(10)], [{ ...window, createdAt: at(11) }])).toEqual(['10 open']);
    expect(opened([FINE, bad(10)], [{ ...window, createdAt: at(10) }])).toEqual(['1000 open']);
  });

  it('suppresses nothing before it begins or after it ends', () => {
    expect(opened([FINE, bad(10)], [{ ...window, from: at(11) }])).toEqual(['10 open']);
    expect(opened([FINE, bad(10)], [{ ...window, to: at(10) }])).toEqual(['10 open']);
  });

  it('never suppresses unknown clients', () => {
    expect(opened([FINE, bad(10)], [window], ruleWith({ afterSeconds: 0, quietInMaintenance: false }))).toEqual([
      '10 open',
    ]);
  });

  it('delays updates of an open alert, but never its end', () => {
    const early = { from: at(100), to: at(1_000), createdAt: at(-100) };
    const phases = [bad(0, 'a_a'), bad(200, 'b_b'), fine(950)];
    expect(opened(phases, [early])).toEqual(['0 open', '980 resolve']);
    expect(opened([bad(0, 'a_a'), bad(200, 'b_b')], [early])).toEqual(['0 open', '1000 update']);
  });

  describe('that is announced while an alert is about to end', () => {
    const late = { from: at(105), to: at(1_000), createdAt: at(105) };
    const repaired = [bad(0), fine(100)];

    it('ends it when the problem returns, and opens a new one if that outlasts the window', () => {
      expect(opened([...repaired, bad(110)], [late])).toEqual(['0 open', '110 resolve', '1000 open']);
    });

    it('ends it when nothing is known any more', () => {
      expect(opened([...repaired, { from: 110, verdict: 'unclear' }], [late])).toEqual(['0 open', '110 resolve']);
    });

    it('does not end it if the problem has returned before, or the quorum is lost', () => {
      expect(opened([...repaired, bad(104)], [late])).toEqual(['0 open', '300 update']);
      const lost: Phase = { from: 110, verdict: 'unclear', codes: ['quorum_lost'] };
      expect(opened([...repaired, lost], [late])).toEqual(['0 open']);
    });
  });

  it('is checked every minute, because it can end early', () => {
    const judged = judgeAlert(symptomAt('bad', at(10)), null, { rule, windows: [window], now: at(10) });
    expect(judged).toEqual({ change: { kind: 'wait', since: at(10) }, next: at(10 + SUPPRESSED_CHECK_MS / SECOND_MS) });
    const ended = judgeAlert(
      symptomAt('bad', at(10)),
      { kind: 'pending', since: at(10) },
      { rule, windows: [], now: at(70) },
    );
    expect(ended.change).toMatchObject({ kind: 'open', since: at(10) });
  });
});

describe('a disabled rule or deleted subject', () => {
  const { record: open } = live({ phases: [bad(0)], until: 100 });
  const pending: OnRecord = { kind: 'pending', since: at(0) };
  const off = { rule: ruleWith({ enabled: false }), windows: [], now: at(100) };
  const on = { ...off, rule: ruleWith() };

  it('resolves open alerts at once with the reason', () => {
    expect(judgeAlert(symptomAt('bad', at(0)), open, off)).toEqual({
      change: { kind: 'resolve', because: 'disabled' },
      next: null,
    });
    expect(judgeAlert(null, open, on)).toEqual({ change: { kind: 'resolve', because: 'gone' }, next: null });
  });

  it('removes pending alerts', () => {
    expect(judgeAlert(symptomAt('bad', at(0)), pending, off).change).toEqual({ kind: 'forget' });
    expect(judgeAlert(null, pending, on).change).toEqual({ kind: 'forget' });
  });

  it('opens no alert', () => {
    expect(judgeAlert(symptomAt('bad', at(0)), null, off)).toEqual({ change: null, next: null });
    expect(judgeAlert(null, null, on)).toEqual({ change: null, next: null });
  });
});
