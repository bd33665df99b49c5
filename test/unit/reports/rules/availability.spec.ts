import { describe, expect, it } from 'vitest';
import * as fc from 'fast-check';
import { barsOf, PresenceBars } from '../../../../src/reports/rules/chart-bars.ts';
import {
  sharesOf,
  sumOf,
  withWorstInterruptions,
  type AvailabilityData,
  type AvailabilityOfCluster,
} from '../../../../src/reports/rules/kinds/availability.ts';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import type { Presence } from '../../../../src/votes/rules/vote-state.ts';
import type { PresenceChange } from '../../../../src/votes/rules/stretches.ts';
import { DAY_MS, instant, plus } from '../../../../src/kernel/time.ts';
import { availability, stretchesOf } from '../../votes/rules/accounts.ts';
import { pastOf } from './past.ts';
import { availabilityBody, availabilityData, CLUSTERS, DECEMBER, NOVEMBER, PERIOD, report } from './world.ts';
import { repeats } from '../../../runner/selection.ts';

const PRESENCES: readonly Presence[] = ['present', 'degraded', 'absent', 'unknown'];
const figure = (key: string) => report('availability').summary.find((one) => one.key === key)?.value;

const bodyOf = (data: AvailabilityData, customer: { id: string; name: string } | null = null) =>
  availabilityBody(data, { customer, language: 'en', period: PERIOD }, wordsIn('en'));

describe('an availability report', () => {
  it('has times for each cluster that add up to the period', () => {
    const { clusters } = availabilityData();
    expect(clusters.map(({ times }) => sumOf(times))).toEqual(CLUSTERS.map(() => DECEMBER - NOVEMBER));
  });

  it('has the same totals in its summary, rows and chart', () => {
    const { tables, chart } = report('availability');
    const [table] = tables;
    for (const [index, presence] of PRESENCES.entries()) {
      const column = table?.columns.findIndex(({ key }) => key === presence) ?? -1;
      const rows = table?.rows.reduce((sum, row) => sum + Number(row[column]), 0);
      expect(figure(presence)).toBe(rows);
      expect(chart?.bars.reduce((sum, { values }) => sum + (values[index] ?? 0), 0)).toBe(rows);
    }
    expect(figure('interruptions')).toBe(tables[1]?.rows.length);
  });

  it('never counts unknown time as present (invariant 21)', () => {
    const times = { present: 80, degraded: 5, absent: 5, unknown: 10 };
    const inMaintenance = { present: 0, degraded: 0, absent: 5, unknown: 0 };
    expect(sharesOf(times, inMaintenance)).toEqual({ present: 0.8, outsideMaintenance: 80 / 95 });
    const none = { present: 0, degraded: 0, absent: 0, unknown: 0 };
    expect(sharesOf(none, none)).toEqual({ present: null, outsideMaintenance: null });
  });

  it('has no customer column if it is about one customer', () => {
    const keys = (customer: { id: string; name: string } | null) =>
      bodyOf(availabilityData(), customer).tables[0]?.columns.map(({ key }) => key);
    expect(keys(null)).toContain('customer');
    expect(keys({ id: 'c', name: 'C' })).not.toContain('customer');
  });

  it('says whether there were no clusters or no interruptions', () => {
    const empty = pastOf([], 'UTC').past;
    const { summary, chart } = bodyOf(empty);
    expect(chart).toBeNull();
    expect(summary.find(({ key }) => key === 'presentShare')?.value).toBeNull();
  });

  it('says that the vote was always present only if that is known for the whole period', () => {
    const [quiet] = availabilityData().clusters.filter(({ interruptions }) => interruptions.length === 0);
    if (!quiet) throw new Error('something happened to every cluster');
    const said = (...clusters: AvailabilityOfCluster[]) => bodyOf({ ...availabilityData(), clusters }).tables[1]?.empty;
    const firstSeenLater = { ...quiet, times: { ...quiet.times, present: DAY_MS, unknown: 29 * DAY_MS } };
    expect(said(quiet)).toBe('The vote was always present.');
    expect(said(quiet, firstSeenLater)).toBe('No interruptions were recorded.');
    expect(said()).toBe('No interruptions were recorded.');
  });

  it('lists clusters whose history was deleted, and includes them in no other figure', () => {
    const { tables, summary } = report('availability');
    const unaccounted = tables.find(({ key }) => key === 'unaccounted');
    expect(unaccounted?.rows).toEqual([['pve-ancien', 'Crédit Agricole d’Évry', plus(NOVEMBER, 11.3 * DAY_MS)]]);
    expect(figure('unaccounted')).toBe(1);
    const data = { ...availabilityData(), unaccounted: [] };
    const without = bodyOf(data);
    expect(without.summary.slice(0, -1)).toEqual(summary.slice(0, -1));
  });

  it('lists those that stopped a cluster and then the longest if there are too many interruptions, and still counts all', () => {
    const { clusters } = availabilityData();
    const all = clusters.flatMap(({ interruptions }) => interruptions);
    const stopped = all.filter((one) => 'stoppedMs' in one && Number(one.stoppedMs) > 0);
    const [longest, ...shorter] = all.filter((one) => !stopped.includes(one)).sort((a, b) => b.lengthMs - a.lengthMs);
    expect(Math.min(stopped.length, shorter.length)).toBeGreaterThan(0);
    const listed = withWorstInterruptions(clusters, stopped.length + 1);
    expect(new Set(listed.flatMap(({ interruptions }) => interruptions))).toEqual(new Set([...stopped, longest]));
    expect(listed.map(({ interruptionCount }) => interruptionCount)).toEqual(
      clusters.map(({ interruptionCount }) => interruptionCount),
    );
  });

  it('says if interruptions are left out or the data ends early', () => {
    const data = availabilityData();
    const many = data.clusters.map((cluster) => ({ ...cluster, interruptionCount: cluster.interruptions.length + 1 }));
    const { notes } = bodyOf({ ...data, clusters: many, isPartial: true });
    expect(notes.slice(3)).toEqual([wordsIn('en').availability.capped, wordsIn('en').availability.partial]);
  });
});

describe('the bars of a chart', () => {
  it('are UTC days, or weeks for more than two months, cut to the period', () => {
    const noon = plus(NOVEMBER, DAY_MS / 2);
    expect(barsOf({ from: noon, to: plus(noon, DAY_MS) })).toEqual([
      { from: noon, to: plus(NOVEMBER, DAY_MS) },
      { from: plus(NOVEMBER, DAY_MS), to: plus(noon, DAY_MS) },
    ]);
    expect(barsOf(PERIOD)).toHaveLength(30);
    expect(barsOf({ from: NOVEMBER, to: plus(NOVEMBER, 366 * DAY_MS) })).toHaveLength(53);
  });

  it('add up to the totals of the period', async () => {
    const change = fc.record({
      days: fc.double({ min: -5, max: 35, noNaN: true }),
      presence: fc.constantFrom(...PRESENCES),
    });
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 40 }), fc.integer({ min: 1, max: 30 }), (some, days) => {
        const changes = some
          .toSorted((a, b) => a.days - b.days)
          .map(({ days: on, presence }, index): PresenceChange => {
            const at = plus(NOVEMBER, on * DAY_MS);
            return { id: String(index), at, presence, state: 'ok' };
          });
        const period = { from: NOVEMBER, to: plus(NOVEMBER, days * DAY_MS) };
        const evidenceUntil = instant(period.to + 1);
        const bars = new PresenceBars(period);
        bars.add(stretchesOf(changes, evidenceUntil), period.to);
        const { times } = availability({ period, changes, evidenceUntil, windows: [] });
        for (const presence of PRESENCES)
          expect(bars.sums.reduce((sum, one) => sum + one[presence], 0)).toBe(times[presence]);
      }),
      { numRuns: repeats(500) },
    );
  });
});
