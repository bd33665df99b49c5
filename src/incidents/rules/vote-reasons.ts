import type { CauseCode } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { VoteReason } from '../../votes/rules/events/event.ts';
import type { Subject } from './alert-cause.ts';
import type { Facts } from './facts.ts';
import { isRenamed, runningTimers, type Sighting, type Timer } from './sighting.ts';

/** By then, Umpire knows whether its own network has failed, and a node that was only shutting down has gone. */
const CONFIRMED_MS = 20 * SECOND_MS;

/** The causes that say why a vote is missing, each with how long it must have shown. */
const REASONS: Partial<Record<CauseCode, readonly [VoteReason, number]>> = {
  qnetd_stopped: ['arbiter_failed', 0],
  qnetd_hung: ['arbiter_failed', CONFIRMED_MS],
  arbiter_down: ['arbiter_failed', CONFIRMED_MS],
  // An arbiter that only refuses Umpire's key can look like this for a while.
  arbiter_replaced: ['arbiter_failed', 2 * MINUTE_MS],
  arbiter_clock_wrong: ['arbiter_failed', CONFIRMED_MS],
  redirect_missing: ['arbiter_failed', CONFIRMED_MS],
  firewall_drops_nodes: ['arbiter_failed', CONFIRMED_MS],
  qnetd_unreached: ['arbiter_failed', CONFIRMED_MS],
  umpire_cut_off: ['arbiter_failed', CONFIRMED_MS],
  site_dark: ['site_offline', CONFIRMED_MS],
  device_stopped: ['device_stopped', CONFIRMED_MS],
};

export const isUmpireCutOff = (sightings: readonly Sighting[]): boolean =>
  sightings.some((one) => runningTimers(one).some(({ code }) => code === 'umpire_cut_off'));

const isConfirmed = (timer: Timer, sighting: Sighting, now: Instant, cutOffAt: number): boolean => {
  const afterMs = REASONS[timer.code]?.[1] ?? Infinity;
  const since = Math.max(
    timer.ownSince ?? timer.since,
    timer.renamed?.from ?? 0,
    sighting.since,
    timer.code === 'umpire_cut_off' ? 0 : cutOffAt,
  );
  return now - since >= afterMs && (afterMs === 0 || !isRenamed(timer, now));
};

/**
 * @param cutOffAt when Umpire's own network was last away. What hosts seemed to show until then does not count
 * @returns by the id of the cluster
 */
export const voteReasonsIn = (
  sightings: readonly Sighting[],
  facts: Facts,
  cutOffAt: number,
): Map<string, VoteReason[]> => {
  const confirmed = [...sightings, ...facts.otherSightings].flatMap((sighting) =>
    runningTimers(sighting)
      .filter((timer) => isConfirmed(timer, sighting, facts.now, cutOffAt))
      .map(({ code }) => ({ code, clusterId: sighting.clusterId, arbiterId: sighting.arbiterId })),
  );
  const byCluster = Map.groupBy(
    confirmed.filter(({ code }) => code !== 'umpire_cut_off'),
    ({ clusterId }) => clusterId,
  );
  const downArbiters = new Set(confirmed.filter(({ code }) => code === 'arbiter_down').map((one) => one.arbiterId));
  const isCutOff = confirmed.some(({ code }) => code === 'umpire_cut_off');
  // An arbiter that Umpire can still read while it is cut off is on its own server, and so cut off too.
  const hasArbiterFailed = ({ owner, findings = [] }: Subject): boolean =>
    (typeof owner?.arbiterId === 'string' && downArbiters.has(owner.arbiterId)) ||
    (isCutOff && findings.some(({ code }) => code === 'cluster_absent_at_arbiter'));
  return new Map(
    [...facts.subjects.values()].flatMap((subject) => {
      const reasons = (byCluster.get(subject.id) ?? []).flatMap(({ code }) => REASONS[code]?.[0] ?? []);
      if (hasArbiterFailed(subject)) reasons.push('arbiter_failed');
      return subject.customer === null || reasons.length === 0 ? [] : [[subject.id, reasons] as const];
    }),
  );
};
