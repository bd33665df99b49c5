import { causeIs, KEYS, type Assessment, type CauseCode } from '../../../diagnosis/rules/cause.ts';
import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import { ruleIs } from '../../rules/rule.ts';
import { isQuorumRule, lineKeyOf, ownKeyOf, type Member } from './alert-cause.ts';
import { statusIn } from './cause-status.ts';

/**
 * For this long after its cause has ended, an incident keeps its alerts. Devices reconnect and nodes are read one after another, and each
 * cluster would otherwise get an incident of its own meanwhile.
 */
export const RECOVERY_MS = 3 * MINUTE_MS;

export interface OpenIncident {
  readonly id: string;
  readonly key: string;
  readonly clusterId: string | null;
  readonly clearedAt: Instant | null;
}

export interface Surroundings {
  /** Of the alert's cluster or arbiter; null if nothing is wrong with it now. */
  readonly assessment: Assessment | null;
  /** The incident that the alert is in. */
  readonly current: OpenIncident | null;
  /** The open incidents by their keys, including those that are opened in this round. */
  readonly open: ReadonlyMap<string, Pick<OpenIncident, 'clearedAt'>>;
  readonly now: Instant;
}

export const keepsItsAlerts = ({ clearedAt }: Pick<OpenIncident, 'clearedAt'>, now: Instant): boolean =>
  clearedAt === null || now - clearedAt < RECOVERY_MS;

/** It takes a while to find that no host answers, and the first hosts to time out may have got an incident by then. */
export const mayBeCutOff = ({ rule, openedAt }: Member, now: Instant): boolean =>
  (rule === 'arbiter_unreachable' || rule === 'vote_unknown') && now - openedAt < RECOVERY_MS;

/** The incident whose cause is ending or has just ended, and from which the cluster may still be recovering. */
const recoveryOf = (alert: Member, cause: CauseCode | undefined, { open, now }: Surroundings): string | undefined => {
  const { clusterId, customerId, arbiterId } = alert;
  if (clusterId === null) return undefined;
  const holds = (key: string, evenIfNotCleared: boolean): string | undefined => {
    const incident = open.get(key);
    return incident && keepsItsAlerts(incident, now) && (evenIfNotCleared || incident.clearedAt !== null)
      ? key
      : undefined;
  };
  const isReconnecting = cause === undefined || causeIs(cause, 'whileReconnecting');
  // In the rush of an outage, a reading may be late.
  const isUnexplained = cause === undefined || cause === 'not_read_yet';
  // The first three are cleared only at the end of the round in which the cluster begins to recover, or even later.
  return (
    holds(KEYS.quorum(clusterId), true) ??
    // After a power cut, the nodes boot one after another.
    holds(KEYS.site(customerId ?? ''), isUnexplained || cause === 'views_differ') ??
    (cause === 'job_running' ? holds(KEYS.certificate(clusterId), true) : undefined) ??
    // Only its log tells a refused device from a blocked one, and a busy node may not show that in time.
    (causeIs(cause, 'unconnected') ? holds(KEYS.certificate(clusterId), false) : undefined) ??
    (isReconnecting
      ? (holds(KEYS.arbiter(arbiterId ?? ''), isUnexplained) ??
        holds(KEYS.umpire, isUnexplained) ??
        (cause === 'only_tunnel_absent' ? holds(KEYS.tunnels, true) : undefined))
      : undefined)
  );
};

/** The incident of a cluster whose node is back. Its cause must be over, or it would hide the new alert for good. */
const rebootOf = ({ clusterId }: Member, { assessment, open, now }: Surroundings): string | undefined => {
  const key = KEYS.cluster(clusterId ?? '');
  const incident = open.get(key);
  const isBooting = causeIs(assessment?.causes[0]?.code, 'whileBooting') && statusIn(key, assessment) === 'over';
  return isBooting && incident && keepsItsAlerts(incident, now) ? key : undefined;
};

const firstKeyOf = (alert: Member, surroundings: Surroundings): string => {
  const [cause] = surroundings.assessment?.causes ?? [];
  const own = ownKeyOf(alert);
  if (own !== null)
    return cause && ruleIs(alert.rule, 'failedWork') && causeIs(cause.code, 'hostAway') ? cause.key : own;
  const fallback = alert.clusterId === null ? KEYS.arbiter(alert.arbiterId ?? '') : KEYS.cluster(alert.clusterId);
  return recoveryOf(alert, cause?.code, surroundings) ?? rebootOf(alert, surroundings) ?? cause?.key ?? fallback;
};

/** @returns the key of the incident that an open alert belongs to */
export const placeAlert = (alert: Member, surroundings: Surroundings): string => {
  const { assessment, current, open, now } = surroundings;
  const quorum = KEYS.quorum(alert.clusterId ?? '');
  // A cluster that has stopped pages by itself, even if it is part of an incident that somebody has muted.
  if (isQuorumRule(alert.rule)) return quorum;
  // It follows the fault from a node to its site or the arbiter, and back.
  if (alert.rule === 'bad_line') return lineKeyOf(alert);
  const isAboutCluster = current === null || current.key === KEYS.cluster(alert.clusterId ?? '');
  if (assessment?.key === quorum && open.has(quorum) && isAboutCluster && ownKeyOf(alert) === null) return quorum;
  // Anyone who starts the other node must see this alert, so it stays out of the quorum incident, which has ended.
  if (alert.rule === 'votes_overridden') return KEYS.cluster(alert.clusterId ?? '');
  if (current === null) return firstKeyOf(alert, surroundings);
  if ((assessment?.key === KEYS.umpire || assessment?.key === KEYS.tunnels) && mayBeCutOff(alert, now))
    return assessment.key;
  const [cause] = assessment?.causes ?? [];
  if (current.key === KEYS.tunnels && cause && causeIs(cause.code, 'notTheTunnelServer')) return cause.key;
  const isAboutToResolve = alert.clearedAt !== null || (assessment === null && ownKeyOf(alert) === null);
  return keepsItsAlerts(current, now) || isAboutToResolve ? current.key : firstKeyOf(alert, surroundings);
};
