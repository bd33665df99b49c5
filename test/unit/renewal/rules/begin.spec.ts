import { describe, expect, it } from 'vitest';
import { pauseAfter } from '../../../../src/renewal/rules/progress.ts';
import { mayBegin, type Hours } from '../../../../src/renewal/rules/begin.ts';
import type { InFlight } from '../../../../src/campaigns/rules/pace.ts';
import { chooseNow, Flights, rankOf, type Candidate } from '../../../../src/renewal/rules/choose.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, type Instant } from '../../../../src/kernel/time.ts';
import { NOW } from './worlds.ts';

/** Opens at these moments, for an hour. */
const opening = (...moments: readonly Instant[]) => ({
  durationMinutes: 60,
  recurrence: { next: (after: Instant) => moments.find((at) => at > after) ?? null },
});
const later = (hours: number) => plus(NOW, hours * HOUR_MS);
const due = { reason: 'renewal_due', lastCallAt: later(100) } as const;

describe('a rotation may begin', () => {
  it('at any time without a schedule', () => {
    expect(mayBegin(due, { schedules: [], windows: [] }, NOW)).toEqual({ mayBegin: true, because: 'no_schedule' });
  });

  it('while one of its schedules is open', () => {
    const schedules = [opening(later(5)), opening(later(-0.5), later(20))];
    expect(mayBegin(due, { schedules, windows: [] }, NOW)).toEqual({ mayBegin: true, because: 'scheduled' });
  });

  it('during a maintenance window for its target', () => {
    const windows = [{ from: NOW, to: later(1) }];
    expect(mayBegin(due, { schedules: [opening(later(5))], windows }, NOW)).toEqual({
      mayBegin: true,
      because: 'maintenance',
    });
  });

  it('not during other work, whatever else allows it, but at the first opening afterwards', () => {
    const otherWork = [
      { from: NOW, to: later(2) },
      { from: later(1), to: later(3) },
    ];
    const until = (schedules: Hours['schedules'], windows: Hours['windows'] = []) =>
      mayBegin(due, { schedules, windows, otherWork }, NOW);
    expect(until([])).toEqual({ mayBegin: false, until: later(3) });
    expect(until([opening(NOW, later(24))])).toEqual({ mayBegin: false, until: later(24) });
    expect(until([opening(later(24))], [{ from: NOW, to: later(8) }])).toEqual({ mayBegin: false, until: later(3) });
  });

  it('during other work if it is urgent, or at its last call (invariant 17)', () => {
    const hours = { schedules: [], windows: [], otherWork: [{ from: NOW, to: later(500) }] };
    expect(mayBegin(due, hours, NOW)).toEqual({ mayBegin: false, until: later(100) });
    expect(mayBegin(due, hours, later(100))).toEqual({ mayBegin: true, because: 'last_call' });
    expect(mayBegin({ ...due, reason: 'revoked' }, hours, NOW)).toEqual({ mayBegin: true, because: 'urgent' });
  });

  it('otherwise when the first schedule or window opens', () => {
    const schedules = [opening(later(5)), opening(later(3))];
    expect(mayBegin(due, { schedules, windows: [] }, NOW)).toEqual({ mayBegin: false, until: later(3) });
    const windows = [{ from: later(2), to: later(4) }];
    expect(mayBegin(due, { schedules, windows }, NOW)).toEqual({ mayBegin: false, until: later(2) });
  });

  it('at its last call regardless of schedules, so that no schedule lets a certificate expire (invariant 17)', () => {
    const schedules = [opening(later(500))];
    expect(mayBegin(due, { schedules, windows: [] }, NOW)).toEqual({ mayBegin: false, until: later(100) });
    expect(mayBegin(due, { schedules, windows: [] }, later(100))).toEqual({ mayBegin: true, because: 'last_call' });
  });

  it.each(['revoked', 'latent_expiry'] as const)('at once when it is %s', (reason) => {
    const schedules = [opening(later(5))];
    expect(mayBegin({ ...due, reason }, { schedules, windows: [] }, NOW)).toEqual({
      mayBegin: true,
      because: 'urgent',
    });
  });
});

describe('the pause after a failure', () => {
  it('grows from a quarter of an hour to a day', () => {
    const pauses = Array.from({ length: 9 }, (_, failures) => pauseAfter(failures + 1, 120 * DAY_MS) / MINUTE_MS);
    expect(pauses).toEqual([15, 30, 60, 120, 240, 480, 960, 1_440, 1_440]);
  });

  it.each([20 * MINUTE_MS, 4 * HOUR_MS, 4.6 * DAY_MS, 275 * DAY_MS])(
    'leaves room for sixteen tries in a window of %d ms (invariant 17)',
    (windowMs) => {
      let spent = 0;
      for (let failures = 1; failures <= 15; failures += 1) spent += pauseAfter(failures, windowMs);
      expect(spent).toBeLessThan(windowMs);
    },
  );

  it('stays finite after any number of failures', () => {
    expect(pauseAfter(1e9, 120 * DAY_MS)).toBe(DAY_MS);
  });
});

describe('choosing the next rotations', () => {
  const cluster = (id: string, arbiterId = 'north', customerId = id, endsAt = NOW): Candidate => ({
    id,
    kind: 'cluster',
    customerId,
    arbiterId,
    endsAt,
    rank: rankOf('cluster', 'renewal_due'),
  });
  const arbiter = (id: string): Candidate => ({
    id,
    kind: 'instance',
    customerId: null,
    arbiterId: id,
    endsAt: later(9e3),
    rank: rankOf('instance', 'renewal_due'),
  });
  const limits = { perArbiter: 2, perCustomer: 1 };
  const chosen = (candidates: readonly Candidate[], inFlight: readonly InFlight[] = [], troubled: string[] = []) =>
    chooseNow(candidates, new Flights(limits, { inFlight, troubled: new Set(troubled) })).map(({ id }) => id);

  it('prefers the earliest expiry, up to the limit per arbiter', () => {
    const all = [
      cluster('a', 'north', 'a', later(3)),
      cluster('b', 'north', 'b', later(1)),
      cluster('c', 'north', 'c', later(2)),
    ];
    expect(chosen(all)).toEqual(['b', 'c']);
    expect(chosen([...all, cluster('d', 'south')])).toEqual(['d', 'b', 'c']);
  });

  it('puts urgent targets before arbiters and before earlier expiries', () => {
    const urgent = { ...cluster('u', 'north', 'u', later(99)), rank: rankOf('cluster', 'latent_expiry') };
    expect(chosen([cluster('a'), cluster('b'), cluster('c'), urgent])).toEqual(['u', 'a']);
    expect(chosen([arbiter('north'), urgent])).toEqual(['u']);
  });

  it('counts what is under way', () => {
    expect(chosen([cluster('a'), cluster('b')], [{ arbiterId: 'north', customerId: 'z' }])).toEqual(['a']);
    expect(chosen([cluster('a', 'south', 'z')], [{ arbiterId: 'north', customerId: 'z' }])).toEqual([]);
  });

  it('applies the limit per customer across arbiters', () => {
    expect(chosen([cluster('a', 'north', 'z'), cluster('b', 'south', 'z')])).toEqual(['a']);
  });

  it('rotates an arbiter alone: none of its clusters starts while it runs or waits', () => {
    expect(chosen([cluster('a'), arbiter('north')])).toEqual(['north']);
    expect(chosen([cluster('a'), arbiter('north')], [{ arbiterId: 'north', customerId: 'z' }])).toEqual([]);
    expect(chosen([cluster('a'), cluster('b', 'south')], [{ arbiterId: 'north', customerId: null }])).toEqual(['b']);
  });

  it('allows one at a time on an arbiter whose last rotation failed', () => {
    const all = [cluster('a'), cluster('b'), cluster('c', 'south'), cluster('d', 'south')];
    expect(chosen(all, [], ['north'])).toEqual(['a', 'c', 'd']);
    expect(chosen(all, [{ arbiterId: 'north', customerId: 'z' }], ['north'])).toEqual(['c', 'd']);
  });

  it('reports which arbiters and customers are at their limit', () => {
    const inFlight = [
      { arbiterId: 'north', customerId: 'y' },
      { arbiterId: 'south', customerId: 'z' },
    ];
    const full = (troubled: string[]) => new Flights(limits, { inFlight, troubled: new Set(troubled) }).full;
    expect(full([])).toEqual({ arbiterIds: [], customerIds: ['y', 'z'] });
    expect(full(['south']).arbiterIds).toEqual(['south']);
  });

  it('never picks a target twice', () => {
    const flights = new Flights({ perArbiter: 9, perCustomer: 9 }, { inFlight: [], troubled: new Set() });
    expect(chooseNow([arbiter('north')], flights)).toHaveLength(1);
    expect(chooseNow([arbiter('north')], flights)).toHaveLength(0);
  });
});
