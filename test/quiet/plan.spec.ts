import { describe, expect, it } from 'vitest';
import { BUDGET, TOO_MANY_BREAKS } from './budget.ts';
import { KINDS, SELECTIONS, type KindName } from './kinds.ts';
import { breaksOf, eventsAt, minutesOf, planOf, type Plan, type PlannedEvent } from './plan.ts';

const fullPlan = (seed: number): Plan => planOf({ seed, events: 100, selection: 'all' });
const plans = Array.from({ length: 30 }, (_, index) => fullPlan(index + 1));

const eventsOf = ({ before, sites, after }: Plan): PlannedEvent[] => [...before, ...sites.flatMap(eventsAt), ...after];
const kindsOf = (events: readonly PlannedEvent[]): KindName[] => events.map(({ kind }) => kind);

describe('The plan of a quiet run', () => {
  it('is the same for the same seed, and another for another', () => {
    expect(fullPlan(17)).toEqual(plans[16]);
    expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(plans.length);
  });

  it('has every kind in 100 events, within 50 minutes', () => {
    for (const plan of plans) {
      expect(eventsOf(plan)).toHaveLength(100);
      expect(new Set(kindsOf(eventsOf(plan)))).toEqual(new Set(Object.keys(KINDS)));
      expect(minutesOf(plan)).toBeLessThan(50);
    }
  });

  it.each([
    ['line away', 'line-away'],
    ['router restarts', 'line-away'],
    ['node reboots', 'shut-down'],
    ['corosync restarts', 'corosync-stopped'],
    ['device restarts', 'device-stopped'],
    ['qnetd restarts', 'qnetd-stopped'],
    ['arbiter reboots', 'arbiter-off'],
  ] as const)('takes "%s" near its limit, and never beyond', (name, state) => {
    for (const plan of plans) {
      const longest = Math.max(...eventsOf(plan).flatMap(({ kind, seconds }) => (kind === name ? seconds : [])));
      expect(longest).toBeGreaterThan(0.8 * BUDGET[state].allowed);
      expect(longest).toBeLessThan(BUDGET[state].allowed);
    }
  });

  it('has too many breaks at one site, where no other event adds to them', () => {
    for (const { sites } of plans) {
      const troubled = sites.filter((site) => breaksOf(eventsAt(site)) >= TOO_MANY_BREAKS);
      const breaking = troubled.flatMap((site) => kindsOf(eventsAt(site)).filter((kind) => KINDS[kind].breaks > 0));
      expect(breaking).toEqual(['breaks keep coming']);
    }
  });

  it('gives a new address only to a router, and a firewall only to the site with fixed addresses', () => {
    for (const { isDirect, events } of plans.flatMap(({ sites }) => sites))
      expect(kindsOf(events)).not.toContain(isDirect ? 'new address' : 'cluster moves with a firewall');
  });

  it('has a restricted site and one with a wrong clock, and runs no job there', () => {
    for (const { sites } of plans) {
      const special = sites.filter(({ isRestricted, hasWrongClock }) => isRestricted !== hasWrongClock);
      expect(special.map(({ isRestricted }) => isRestricted)).toEqual([true, false]);
      expect(kindsOf(special.flatMap(eventsAt)).filter((kind) => KINDS[kind].isJob)).toEqual([]);
    }
  });

  it('has each quick kind once in a quick run, within seven minutes', () => {
    const { events, kinds, whileStopped } = SELECTIONS.quick;
    const plan = planOf({ seed: 1, events, selection: 'quick' });
    expect(kindsOf(eventsOf(plan)).toSorted()).toEqual([...kinds, ...whileStopped].toSorted());
    expect(minutesOf(plan)).toBeLessThan(7);
  });
});
