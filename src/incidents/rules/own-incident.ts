import { alertRule } from '../../alerts/rules/rule.ts';
import { causeIs, isAboutNodes, isAboutQuorum, KEYS } from '../../diagnosis/rules/cause.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import { ownKeyOf } from './alert-cause.ts';
import { isNewFault } from './cause-start.ts';
import { isAnnounced } from './due-causes.ts';
import type { Facts, Watched } from './facts.ts';
import { endOf, STABLE_MS, topicOf } from './grace-period.ts';
import type { IncidentState } from './incident-state.ts';
import { isAboutAccess, isShown, lasts, SETTLING_MS, unheldTimers, type Sighting, type Timer } from './sighting.ts';

/* Which sightings have an incident of their own, whether or not an alert needs one. */

export const isPartOfRecovery = ({ code }: Timer): boolean =>
  (['whileReconnecting', 'whileBooting', 'passing'] as const).some((trait) => causeIs(code, trait));

/** What booting and reconnecting hosts show needs its whole grace period. */
const hasLasted = (timer: Timer, now: Instant): boolean => {
  if (timer.isReported || causeIs(timer.code, 'doneByHand')) return true;
  const limit = isPartOfRecovery(timer) ? endOf(timer) : Math.min(endOf(timer), timer.since + SETTLING_MS);
  return now >= Math.max(limit, timer.since + STABLE_MS);
};

/**
 * The alert rules decide what is worth an incident. But another fault can put off the alert about a host that cannot be read,
 * and while the vote is unknown, no other alert opens.
 */
const isWanted = (timer: Timer, { since }: Sighting, watched: Watched, { now, subjects }: Facts): boolean => {
  const [{ code, isReported }, { id, alerts, setRules, clusterId }] = [timer, watched];
  if (code === 'unknown_client') return false;
  const lasting = alerts.filter((alert) => alert.clearedAt === null && ownKeyOf(alert) === null);
  const isDefault = !setRules.some(({ name }) => name === 'vote_unknown');
  if (clusterId === null || !isAboutAccess(timer))
    return isReported ?? (lasting.length > 0 || (isDefault && subjects.get(id)?.isUnknown === true));
  const isDue = isDefault && now - Math.min(since, timer.since) >= alertRule('vote_unknown').afterSeconds * SECOND_MS;
  return isDue || lasting.some(({ rule }) => rule === 'vote_unknown');
};

/** The incident of a cluster that has stopped replaces the one about its nodes, and names what else its site shows. */
export const isPartOf = (quorum: Sighting | undefined, sighting: Sighting, now: Instant): boolean => {
  const [cause] = sighting.assessment.causes;
  if (!quorum || !cause || sighting === quorum || !lasts(sighting)) return false;
  if (cause.isAboutArbiter || sighting.key === KEYS.tunnels) return false;
  const isNamed = sighting.incidentId === null && quorum.assessment.causes.includes(cause);
  if (isShown(quorum) && quorum.assessment.meaning !== 'ran_twice') return isAboutNodes(sighting) || isNamed;
  // The quorum may be lost again while the nodes settle, or may still be lost while they cannot be read.
  const isOutdated = isShown(sighting) && now - (quorum.timers[0]?.pausedAt ?? now) >= STABLE_MS;
  const isNews = unheldTimers(sighting, now).some((one) => !one.isReported && now >= endOf(one));
  const isOwn = isOutdated || (isNews && !lasts(quorum)) || causeIs(cause.code, 'doneByHand');
  return isAboutNodes(sighting) && sighting.incidentId === null && !isOwn;
};

/** It still has a fault that the incident had reported before that seemed to be over. */
export const hasOutlasted = ({ key, timers }: Sighting, incident: IncidentState): boolean =>
  key === incident.key &&
  timers.some((one) => one.since < (incident.clearedAt ?? 0) && incident.notified?.topics.includes(topicOf(one)));

/**
 * An incident that is over stays open for a while, in case its fault returns. It has to end before another fault gets its key.
 * What maintenance excuses is always another fault.
 */
export const awaitsKey = (sighting: Sighting, { alerts }: Watched, facts: Facts): boolean => {
  const incident = facts.open.get(sighting.key);
  if (!incident?.clearedAt || !isShown(sighting)) return false;
  const { id, clearedAt } = incident;
  const hasLastedThrough = alerts.some(
    ({ incidentId, lastingSince }) => incidentId === id && (lastingSince ?? Infinity) <= clearedAt,
  );
  if (hasLastedThrough || hasOutlasted(sighting, incident)) return false;
  if (sighting.timers.every((timer) => isAnnounced(timer, sighting, facts))) return true;
  return (
    incident.clusterId !== null && !isAboutQuorum(incident) && isNewFault(sighting.assessment, incident, facts.now)
  );
};

export const mayHaveIncident = (
  sighting: Sighting,
  quorum: Sighting | undefined,
  watched: Watched,
  facts: Facts,
): boolean => {
  const isDisabled = lasts(sighting) && watched.alerts.length === 0 && watched.setRules.some(({ enabled }) => !enabled);
  return !isDisabled && !isPartOf(quorum, sighting, facts.now) && !awaitsKey(sighting, watched, facts);
};

/** Only its alert opens the incident about a quorum. */
export const needsIncident = (sighting: Sighting, watched: Watched, facts: Facts): boolean => {
  const { now } = facts;
  const counts = (timer: Timer): boolean =>
    hasLasted(timer, now) && isWanted(timer, sighting, watched, facts) && !isAnnounced(timer, sighting, facts);
  return sighting.incidentId !== null || (!isAboutQuorum(sighting) && unheldTimers(sighting, now).some(counts));
};
