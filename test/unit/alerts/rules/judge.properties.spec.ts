import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { judgeAlert, UPDATE_EVERY_MS } from '../../../../src/alerts/rules/judge.ts';
import type { MaintenanceWindow } from '../../../../src/inventory/maintenance/rules/window.ts';
import type { RuleInForce } from '../../../../src/alerts/rules/settings.ts';
import type { SymptomVerdict } from '../../../../src/alerts/rules/symptom.ts';
import { SECOND_MS } from '../../../../src/kernel/time.ts';
import { after, at, live, ruleWith, symptomAt, noticesIn, type Phase } from './alert-world.ts';
import { repeats } from '../../../runner/selection.ts';

const UNTIL = 1_500;

const verdict = fc.constantFrom<SymptomVerdict>('bad', 'fine', 'unclear');
const codes = fc.subarray(['a_a', 'b_b', 'c_c'], { minLength: 1 });
const rule: fc.Arbitrary<RuleInForce> = fc
  .record({ afterSeconds: fc.integer({ min: 0, max: 120 }), resolveAfterSeconds: fc.integer({ min: 0, max: 120 }) })
  .map(ruleWith);

/** Phases with these verdicts, at most the given number of seconds apart. The first begins at 0. */
const phasesOf = (kind: fc.Arbitrary<SymptomVerdict>, longest: number): fc.Arbitrary<Phase[]> =>
  fc
    .array(fc.record({ lasts: fc.integer({ min: 1, max: longest }), verdict: kind, codes }), {
      minLength: 1,
      maxLength: 40,
    })
    .map((phases) => {
      let from = 0;
      return phases.map(({ lasts, ...phase }) => {
        const begins = from;
        from += lasts;
        return { ...phase, from: begins };
      });
    });

const window: fc.Arbitrary<MaintenanceWindow> = fc
  .record({
    from: fc.integer({ min: -200, max: UNTIL }),
    lasts: fc.integer({ min: 1, max: 600 }),
    made: fc.integer({ min: -400, max: UNTIL }),
  })
  .map(({ from, lasts, made }) => ({
    from: at(from),
    to: at(from + lasts),
    createdAt: at(Math.min(made, from + lasts - 1)),
  }));
const windows = fc.array(window, { maxLength: 4 });

const RUNS = { numRuns: repeats(400) };

describe('in any sequence of events', () => {
  it('no alert stays open or pending after everything was healthy long enough', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, windows, (phases, inForce, quiet) => {
        const last = phases.at(-1)?.from ?? 0;
        const healthy = [...phases, { from: last + 200, verdict: 'fine' as const }];
        const until = last + 200 + inForce.resolveAfterSeconds;
        expect(live({ phases: healthy, until, rule: inForce, windows: quiet }).record).toBeNull();
      }),
      RUNS,
    );
  });

  it('every problem that lasts long enough outside maintenance gets an alert, but not too early', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, (phases, inForce) => {
        const begins = (phases.at(-1)?.from ?? 0) + 200;
        const worse = [
          ...phases,
          { from: begins, verdict: 'fine' as const },
          { from: begins + 300, verdict: 'bad' as const },
        ];
        const due = begins + 300 + inForce.afterSeconds;
        const lived = live({ phases: worse, until: due, rule: inForce });
        expect(lived.record).toMatchObject({ kind: 'open', since: at(begins + 300) });
        expect(noticesIn(lived.written).at(-1)).toBe(`${due} open`);
        if (inForce.afterSeconds > 0)
          expect(live({ phases: worse, until: due - 1, rule: inForce }).record).toMatchObject({ kind: 'pending' });
      }),
      RUNS,
    );
  });

  it('evaluating again at the same time changes nothing', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, windows, verdict, codes, (phases, inForce, quiet, kind, found) => {
        const { record } = live({ phases, until: UNTIL, rule: inForce, windows: quiet });
        const now = at(UNTIL);
        const circumstances = { rule: inForce, windows: quiet, now };
        const symptom = symptomAt(kind, at(UNTIL - 5), found);
        const first = judgeAlert(symptom, record, circumstances);
        const second = judgeAlert(symptom, after(record, first.change, now), circumstances);
        const isResolved = first.change?.kind === 'resolve' || first.change?.kind === 'forget';
        expect(second.change).toBeNull();
        if (!isResolved)
          expect(second.next).toEqual(first.change?.kind === 'update' && first.change.notify ? null : first.next);
      }),
      RUNS,
    );
  });

  it('evaluating only when due gives the same notices as evaluating every second', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, (phases, inForce) => {
        const world = { phases, until: UNTIL, rule: inForce };
        expect(live(world).written).toEqual(live({ ...world, eachSecond: true }).written);
      }),
      RUNS,
    );
  });

  it('the end of a maintenance window causes no extra delay', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, window, (phases, inForce, quiet) => {
        const world = { phases, until: UNTIL, rule: inForce, windows: [quiet] };
        expect(noticesIn(live(world).written)).toEqual(noticesIn(live({ ...world, eachSecond: true }).written));
      }),
      RUNS,
    );
  });
});

describe('when the state flaps faster than the delays', () => {
  const flapping = (resolveAfterSeconds: number) =>
    fc
      .array(fc.tuple(fc.integer({ min: 1, max: 200 }), fc.integer({ min: 1, max: resolveAfterSeconds - 1 })), {
        minLength: 5,
        maxLength: 40,
      })
      .map((pairs) => {
        let from = 0;
        return pairs.flatMap(([ill, well]): Phase[] => {
          const begins = from;
          from += ill + well;
          return [
            { from: begins, verdict: 'bad' },
            { from: begins + ill, verdict: 'fine' },
          ];
        });
      });

  it('there is one alert with few updates, which only a return within planned maintenance ends', async () => {
    await fc.assert(
      fc.property(flapping(60), fc.integer({ min: 0, max: 120 }), windows, (phases, afterSeconds, quiet) => {
        const until = phases.at(-1)?.from ?? 0;
        const { written } = live({
          phases,
          until,
          rule: ruleWith({ afterSeconds, resolveAfterSeconds: 60 }),
          windows: quiet,
        });
        const secondsOf = (kind: string): number[] =>
          written.filter(({ change }) => change.kind === kind).map(({ second }) => second);
        const isPlanned = (second: number): boolean =>
          quiet.some(({ createdAt, from, to }) => Math.max(createdAt, from) <= at(second) && at(second) < to);
        const excusedReturns = phases.filter((phase) => phase.verdict === 'bad' && isPlanned(phase.from));
        const [opens, ends] = [secondsOf('open'), secondsOf('resolve')];
        expect(ends).toEqual(opens.flatMap((opened) => excusedReturns.find(({ from }) => from > opened)?.from ?? []));
        expect(opens.length).toBeLessThanOrEqual(ends.length + 1);
        const updates = noticesIn(written).filter((line) => line.endsWith('update')).length;
        expect(updates).toBeLessThanOrEqual((until * SECOND_MS) / UPDATE_EVERY_MS);
      }),
      RUNS,
    );
  });
});

describe('maintenance announced after the outage', () => {
  it('changes nothing', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 500 }), rule, windows, (begins, inForce, quiet) => {
        const phases: Phase[] = [
          { from: 0, verdict: 'fine' },
          { from: begins + 1, verdict: 'bad' },
        ];
        const late = quiet.map((one) => ({ ...one, createdAt: at(begins + 2) }));
        const world = { phases, until: UNTIL, rule: inForce };
        expect(live({ ...world, windows: late }).written).toEqual(live(world).written);
      }),
      RUNS,
    );
  });
});

describe('a disabled rule', () => {
  it('never opens an alert', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), windows, (phases, quiet) => {
        expect(live({ phases, until: UNTIL, rule: ruleWith({ enabled: false }), windows: quiet }).written).toEqual([]);
      }),
      RUNS,
    );
  });
});

describe('when nothing can be checked any more (invariant 21)', () => {
  it('every open alert stays open', async () => {
    await fc.assert(
      fc.property(phasesOf(verdict, 200), rule, (phases, inForce) => {
        const last = (phases.at(-1)?.from ?? 0) + 1;
        const before = live({ phases, until: last, rule: inForce });
        fc.pre(before.record?.kind === 'open');
        const dark = [...phases, { from: last + 1, verdict: 'unclear' as const }];
        expect(live({ phases: dark, until: last + 2_000, rule: inForce }).record).toMatchObject({ kind: 'open' });
      }),
      RUNS,
    );
  });
});
