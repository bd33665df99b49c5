import { createHash } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { pauseAfter } from '../../../../src/renewal/rules/progress.ts';
import { mayBegin } from '../../../../src/renewal/rules/begin.ts';
import { chooseNow, Flights, rankOf } from '../../../../src/renewal/rules/choose.ts';
import { needOfTarget, type OnRecord } from '../../../../src/renewal/rules/reasons.ts';
import type { OpenHours, Recurrence } from '../../../../src/kernel/schedule.ts';
import { DAY_MS, HOUR_MS, instant, MINUTE_MS, plus, type Instant } from '../../../../src/kernel/time.ts';
import { readSchedule } from '../../../../src/platform/clock/cron.ts';
import { inputOf, issuedNow, policyOf } from './worlds.ts';

const POLICY = policyOf(14 * 24 * 60);
const START = instant(Date.UTC(2026, 0));
const END = plus(START, 3 * 365 * DAY_MS);
const LOOK_MS = 15 * MINUTE_MS;
const CLUSTERS = 120;
const ARBITERS = 6;

/** A random number generator with a fixed seed. */
const die = (...what: readonly (string | number)[]): number =>
  createHash('sha256').update(what.join(' ')).digest().readUInt32BE() / 2 ** 32;
const serialOf = (...what: readonly (string | number)[]): string =>
  `01${createHash('sha256').update(what.join(' ')).digest('hex').slice(0, 30)}`;

/** The same times from a table, because each conversion between time zones is slow. */
const tabulated = (recurrence: Recurrence): Recurrence => {
  const times: Instant[] = [];
  const last = plus(END, 100 * DAY_MS);
  for (let at = recurrence.next(plus(START, -DAY_MS)); at !== null && at < last; at = recurrence.next(at))
    times.push(at);
  return { next: (after) => times.find((at) => at > after) ?? null };
};

const schedule = (cron: string, timeZone: string, durationMinutes: number): OpenHours => {
  const read = readSchedule({ cron, timeZone, durationMinutes });
  if (!read.ok) throw new Error(read.findings[0]?.message);
  return { recurrence: tabulated(read.value), durationMinutes };
};
/** A quarter each: no schedule, every night, Sundays, and the first of the month, which is too rare for fourteen-day certificates. */
const SCHEDULES = [
  [],
  [schedule('30 2 * * *', 'Europe/Paris', 120)],
  [schedule('0 2 * * 0', 'America/New_York', 240)],
  [schedule('15 2 1 * *', 'Australia/Lord_Howe', 60)],
];

interface SimCluster {
  readonly id: string;
  readonly arbiterId: string;
  readonly hours: { readonly schedules: readonly OpenHours[]; readonly windows: readonly [] };
  nodes: OnRecord[];
  nextCheckAt: Instant;
  readyAt: Instant;
  failures: number;
}

const issue = (id: string, at: Instant): OnRecord[] =>
  [1, 2].map((node) => issuedNow(POLICY, at, serialOf(id, node, at)));

const fleet = (): SimCluster[] =>
  Array.from({ length: CLUSTERS }, (_, index) => {
    const id = `c${index}`;
    // All were onboarded in one week.
    const nodes = issue(id, plus(START, -Math.floor(die(id) * 7 * DAY_MS)));
    const hours = { schedules: SCHEDULES[index % SCHEDULES.length] ?? [], windows: [] as const };
    return { id, arbiterId: `a${index % ARBITERS}`, hours, nodes, nextCheckAt: START, readyAt: START, failures: 0 };
  });

/** The service is down for a day every ten weeks. */
const isDown = (now: Instant): boolean => (now - START) % (70 * DAY_MS) > 70 * DAY_MS - 24 * HOUR_MS;

interface Told {
  readonly rotations: number;
  readonly refusals: number;
  readonly served: number;
  readonly lastCalls: number;
  readonly outside: number;
  readonly mostAtOnce: number;
  /** The least validity that any certificate had left when it was replaced. */
  readonly leastLeftMs: number;
}

const live = (): Told => {
  const clusters = fleet();
  const told = { rotations: 0, refusals: 0, served: 0, lastCalls: 0, outside: 0, mostAtOnce: 0, leastLeftMs: Infinity };
  for (let now = START; now < END; now = plus(now, LOOK_MS)) {
    for (const { nodes } of clusters) if (nodes.some(({ notAfter }) => notAfter < now)) told.served += 1;
    if (isDown(now)) continue;
    const toCheck = clusters.filter(({ nextCheckAt, readyAt }) => nextCheckAt <= now && readyAt <= now);
    const ready = toCheck.flatMap((cluster) => {
      const target = needOfTarget(
        cluster.nodes.map((node) => inputOf(node, POLICY)),
        now,
      );
      if (!target?.need) {
        cluster.nextCheckAt = target?.next?.dueAt ?? END;
        return [];
      }
      const permission = mayBegin({ reason: target.need.reason, lastCallAt: target.lastCallAt }, cluster.hours, now);
      if (!permission.mayBegin) {
        cluster.readyAt = permission.until;
        return [];
      }
      return [
        {
          ...cluster,
          cluster,
          target,
          permission,
          kind: 'cluster' as const,
          customerId: cluster.id,
          endsAt: target.endsAt,
          rank: rankOf('cluster', target.need.reason),
        },
      ];
    });
    const chosen = chooseNow(
      ready,
      new Flights({ perArbiter: 2, perCustomer: 1 }, { inFlight: [], troubled: new Set() }),
    );
    told.mostAtOnce = Math.max(told.mostAtOnce, chosen.length);
    for (const { cluster, target, permission } of chosen) {
      // One in five is refused, for example because a node is rebooting or a package manager is running.
      if (die('refused', cluster.id, now) < 0.2) {
        told.refusals += 1;
        cluster.failures += 1;
        cluster.readyAt = plus(now, pauseAfter(cluster.failures, target.windowMs));
        continue;
      }
      told.rotations += 1;
      if (permission.because === 'last_call') told.lastCalls += 1;
      if (permission.because !== 'no_schedule' && permission.because !== 'scheduled') told.outside += 1;
      told.leastLeftMs = Math.min(told.leastLeftMs, target.endsAt - now);
      cluster.nodes = issue(cluster.id, now);
      cluster.nextCheckAt = now;
      cluster.failures = 0;
    }
  }
  return told;
};

describe('three years with certificates of fourteen days', () => {
  let told: Told;
  beforeAll(() => void (told = live()), 600_000);

  it('serve none that has expired (invariant 17)', () => {
    expect(told.served).toBe(0);
    expect(told.leastLeftMs).toBeGreaterThan(12 * HOUR_MS);
  });

  it('renew each certificate about as often as needed: every eight to thirteen days', () => {
    const perCluster = told.rotations / CLUSTERS;
    expect(perCluster).toBeGreaterThan((3 * 365) / 13);
    expect(perCluster).toBeLessThan((3 * 365) / 8);
    expect(told.refusals).toBeGreaterThan(told.rotations / 10);
  });

  it('override a schedule only if it opens too rarely', () => {
    expect(told.outside).toBe(told.lastCalls);
    expect(told.lastCalls).toBeLessThan(told.rotations / 3);
  });

  it('never rotate more at once than the limit allows', () => {
    expect(told.mostAtOnce).toBeLessThanOrEqual(2 * ARBITERS);
  });
});
