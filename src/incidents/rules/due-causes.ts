import { alertRule, ruleIs } from '../../alerts/rules/rule.ts';
import {
  causeIs,
  isAboutQuorum,
  isAboutSite,
  type Assessment,
  type Cause,
  type CauseCode,
} from '../../diagnosis/rules/cause.ts';
import { appliesTo, countsFor, excusing } from '../../inventory/maintenance/rules/window.ts';
import type { Facts } from './facts.ts';
import { endOf, eventsOf, GRACE_PERIOD_MS, STABLE_MS, topicOf } from './grace-period.ts';
import { isShown, lasts, runningTimers, SETTLING_MS, unheldTimers, type Sighting, type Timer } from './sighting.ts';

/** What is known now about the cause of an incident. */
export type CauseStatus = Assessment | 'over' | 'unknown';

const NODE_AWAY: readonly CauseCode[] = ['node_down', 'node_shut_down', 'link_cut'];

const isStop = ({ code }: Timer, sighting: Sighting): boolean =>
  isAboutQuorum(sighting) || code === 'site_dark' || sighting.alerts.some(({ rule }) => ruleIs(rule, 'aboutStop'));

/** For a lost quorum, the window must be older than the loss itself, and then covers all its faults. */
export const isAnnounced = (timer: Timer, sighting: Sighting, { windows }: Facts): boolean =>
  !timer.isReported &&
  excusing(windows, { isStop: isStop(timer, sighting), isNodeAway: NODE_AWAY.includes(timer.code) }).some(
    (one) => appliesTo(one, sighting) && countsFor(one, isAboutQuorum(sighting) ? sighting.since : timer.since),
  ) &&
  sighting.alerts.every(({ rule }) => alertRule(rule).quietInMaintenance);

/** By then, the hosts that answer have been read. Umpire's own downtime also ends the tunnels, so what it cannot see waits longer. */
const uptimeFor = ({ kind }: Timer): number => {
  if (kind === 'none' || kind === 'superseded') return 0;
  return kind === 'unseen' ? GRACE_PERIOD_MS.unseen : SETTLING_MS;
};

/** A fault that was reported for a site has reached another of its clusters. */
const hasSpread = ({ code }: Timer, sighting: Sighting, { open }: Facts): boolean =>
  isAboutSite(sighting) && (open.get(sighting.key)?.notified?.assessment.causes ?? []).some((one) => one.code === code);

/** @param isFirst whether nobody has been told yet. Afterwards, the rule of an operator only shortens the wait for what has spread */
export const dueTimers = (sighting: Sighting, isFirst: boolean, facts: Facts): Timer[] => {
  const { now, uptimeMs } = facts;
  const hasSetRule = sighting.alerts.some(({ isSet }) => isSet);
  if (isFirst && hasSetRule) return runningTimers(sighting);
  const graceEndOf = (timer: Timer): number => (hasSetRule && hasSpread(timer, sighting, facts) ? 0 : endOf(timer));
  const isConfirmed = sighting.alerts.some(({ applies }) => applies);
  const isOver = (timer: Timer): boolean =>
    now >= Math.max(graceEndOf(timer), isFirst ? 0 : timer.since + STABLE_MS) &&
    (timer.kind !== 'unconfirmed' || isConfirmed);
  return unheldTimers(sighting, now).filter(
    (timer) =>
      (timer.isReported ?? isOver(timer)) && uptimeMs >= uptimeFor(timer) && !isAnnounced(timer, sighting, facts),
  );
};

/** The nodes of a site are missed some seconds apart, and one message names them all. @returns the timers that began with these */
export const begunWith = (due: readonly Timer[], sighting: Sighting, facts: Facts): Timer[] => {
  if (!isAboutSite(sighting)) return [];
  const isAlike = (timer: Timer): boolean =>
    due.some(({ code, since }) => code === timer.code && Math.abs(timer.since - since) <= STABLE_MS);
  return unheldTimers(sighting, facts.now).filter((timer) => isAlike(timer) && !isAnnounced(timer, sighting, facts));
};

/** Each kind of fault, and each jump host, appears once. At a site it has the nodes of all clusters; the arbiter knows its own best. */
const combined = (first: Assessment, others: readonly Assessment[]): Assessment => {
  if (others.length === 0) return first;
  const byCode = Map.groupBy(
    [first, ...others].flatMap(({ causes }) => causes),
    ({ code, detail }) => (code === 'jump_host_failed' ? `${code} ${detail}` : code),
  );
  const causes = [...byCode.values()].flatMap((alike) =>
    alike.slice(0, 1).map((cause) => {
      if (cause.units) return { ...cause, units: [...new Set(alike.flatMap(({ units = [] }) => units))] };
      if (!isAboutSite(first)) return cause;
      const culprits = [...new Set(alike.flatMap((one) => one.culprits))];
      const hosts = [...new Set(alike.flatMap(({ action }) => action?.hosts ?? []))];
      return { ...cause, culprits, action: cause.action && { ...cause.action, hosts } };
    }),
  );
  return { ...first, causes };
};

/** A cause lasts while any subject shows it. */
export const statusOf = (sightings: readonly Sighting[]): CauseStatus => {
  // They come in another order from round to round, which would look like a change and send an update.
  const shown = sightings.filter(isShown).toSorted((a, b) => a.since - b.since || (a.id < b.id ? -1 : 1));
  const first = shown.find(({ clusterId }) => clusterId === null) ?? shown[0];
  if (!first) return sightings.some(lasts) ? 'unknown' : 'over';
  const others = shown.filter((one) => one !== first).map((one) => one.assessment);
  return combined(first.assessment, others);
};

/** Leaves out the causes and hosts that are still in their grace period. @returns null if that leaves none */
export const narrowedTo = (assessment: Assessment, timers: readonly Timer[]): Assessment | null => {
  const topics = new Set(timers.map(topicOf));
  // A node is not back from its shutdown before it is well.
  const isDue = (event: Pick<Timer, 'kind' | 'host'>): boolean =>
    topics.has(topicOf(event)) || topics.has(topicOf({ ...event, kind: 'shutdown' }));
  const causes = assessment.causes.flatMap((cause): Cause[] => {
    if (causeIs(cause.code, 'addsSentence')) return [cause];
    const hosts = eventsOf(cause)
      .filter(isDue)
      .map(({ host }) => host);
    if (hosts.length === 0) return [];
    return [cause.units ? cause : { ...cause, culprits: cause.culprits.filter((name) => hosts.includes(name)) }];
  });
  const isAlone = assessment.causes.every(({ code }) => causeIs(code, 'addsSentence'));
  const hasOwn = isAlone ? timers.length > 0 : causes.some(({ code }) => !causeIs(code, 'addsSentence'));
  return hasOwn ? { ...assessment, causes } : null;
};
