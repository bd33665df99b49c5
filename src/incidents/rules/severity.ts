import { ALERT_SEVERITIES, alertRule, type AlertRuleName, type AlertSeverity } from '../../alerts/rules/rule.ts';
import { isAboutNodes, type Meaning } from '../../diagnosis/rules/cause.ts';
import { isQuorumRule } from './alert-cause.ts';
import { isAnnounced } from './due-causes.ts';
import type { Facts } from './facts.ts';
import type { Reviewed } from './incident-state.ts';
import { runningTimers, type AlertSummary, type Sighting } from './sighting.ts';

export const isWorse = (one: AlertSeverity, other: AlertSeverity): boolean =>
  ALERT_SEVERITIES.indexOf(one) < ALERT_SEVERITIES.indexOf(other);

/**
 * The worst of its open alerts. One that is not known to apply counts only up to the severity that people know: it holds that level in
 * case the problem returns, but tells of nothing new.
 */
const severityOfAlerts = ({ severity, notified }: Reviewed, sightings: readonly Sighting[]): AlertSeverity => {
  const isKnown = (level: AlertSeverity): boolean => notified !== null && !isWorse(level, notified.severity);
  const all = sightings.flatMap(({ alerts }) => alerts);
  if (notified && !all.some(({ applies }) => applies)) return notified.severity;
  // A lost quorum is reported even if it has returned since.
  const isUntoldStop = ({ rule }: AlertSummary): boolean => notified === null && isQuorumRule(rule);
  const counted = all.filter((alert) => alert.applies || isKnown(alert.severity) || isUntoldStop(alert));
  const worst = ALERT_SEVERITIES.find((level) => counted.some((alert) => alert.severity === level));
  return worst ?? (isWorse(severity, 'error') ? 'error' : severity);
};

const SURVIVES_NO_FAILURE: readonly Meaning[] = ['next_failure_stops_it', 'stopped', 'probably_stopped'];

/** The rule whose alert a cluster would have for this fault alone. */
const ruleOf = (sighting: Sighting, facts: Facts): AlertRuleName | null => {
  const timers = runningTimers(sighting).filter((timer) => !isAnnounced(timer, sighting, facts));
  if (sighting.clusterId === null || timers.length === 0) return null;
  if (timers.some(({ code }) => code === 'qnetd_stopped' || code === 'qnetd_fails')) return 'vote_absent';
  if (sighting.assessment.meaning === 'votes_missing' && timers.some(({ code }) => code === 'arbiter_down'))
    return 'vote_absent';
  const isFatal = isAboutNodes(sighting) && SURVIVES_NO_FAILURE.includes(sighting.assessment.meaning);
  return isFatal ? 'next_failure_fatal' : null;
};

/** Another fault can hold that alert in its own incident, or keep it from opening. This must not make a fault look milder. */
const leastSeverityOf = (sighting: Sighting, facts: Facts): AlertSeverity | null => {
  const name = ruleOf(sighting, facts);
  if (name === null) return null;
  const set = facts.setRulesOf(sighting.customerId).find((rule) => rule.name === name);
  return set?.enabled === false ? null : (set ?? alertRule(name)).severity;
};

export const severityOf = (incident: Reviewed, sightings: readonly Sighting[], facts: Facts): AlertSeverity =>
  sightings
    .flatMap((one) => leastSeverityOf(one, facts) ?? [])
    .reduce((worst, level) => (isWorse(level, worst) ? level : worst), severityOfAlerts(incident, sightings));
