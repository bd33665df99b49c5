import { isAboutUmpire } from '../../diagnosis/rules/access.ts';
import { causeIs, KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { ruleIs } from '../../alerts/rules/rule.ts';
import { isQuorumRule, isSilenceRule, ownKeyOf, type MemberAlert } from './alert-cause.ts';
import { statusIn } from './cause-status.ts';
import {
  explainsAlerts,
  isPartOfRecovery,
  keysOfCluster,
  recoveryOf,
  SETTLING_MS,
  type OpenIncident,
} from './recovery.ts';

export interface PlacementContext {
  /** Of the alert's cluster or arbiter; null if nothing is wrong with it now. */
  readonly assessment: Assessment | null;
  /** The incident that the alert is in. */
  readonly current: OpenIncident | null;
  /** The open incidents by their keys, including those that are opened in this round. */
  readonly open: ReadonlyMap<string, OpenIncident>;
  readonly now: Instant;
}

/** @returns the key of an incident, or nothing if it does not apply */
type PlacementRule = (alert: MemberAlert, surroundings: PlacementContext) => string | null | undefined;

/** It takes this long at most to find that no host answers. */
const FINDING_CUT_OFF_MS = 3 * MINUTE_MS;

/** A lost quorum pages by itself, even beside an incident that somebody has muted. A bad connection moves from a node to its site, and back. */
const alwaysHasItsOwn: PlacementRule = (alert) =>
  isQuorumRule(alert.rule) || ruleIs(alert.rule, 'endedByPerson') || alert.rule === 'bad_line' ? ownKeyOf(alert) : null;

/** The incident of a cluster that has stopped replaces the one about its nodes. */
const joinsLostQuorum: PlacementRule = (alert, { assessment, current, open }) => {
  const quorum = KEYS.quorum(alert.clusterId ?? '');
  const isAboutNodes = ownKeyOf(alert) === null && (!current || current.key === KEYS.cluster(alert.clusterId ?? ''));
  return isAboutNodes && assessment?.key === quorum && open.has(quorum) ? quorum : null;
};

/** The client of a clone belongs with its contested tunnel, whichever was seen first. Any other client must not stay there. */
const followsItsClient: PlacementRule = ({ rule, clusterId, clearedAt }, { assessment }) =>
  rule === 'imposter' && clusterId !== null && clearedAt === null
    ? assessment?.causes.find(({ code }) => code === 'unknown_client')?.key
    : null;

/** The first hosts to time out may have got an incident before the fault turned out to be Umpire's. */
const turnsOutToBeUmpires: PlacementRule = ({ rule, openedAt }, { assessment, current, now }) => {
  const isUmpires = assessment?.key === KEYS.umpire || assessment?.key === KEYS.tunnels;
  return current && isUmpires && isSilenceRule(rule) && now - openedAt < FINDING_CUT_OFF_MS ? assessment.key : null;
};

/** A site that goes dark must not disappear in the incident of the tunnel server. */
const leavesTunnelServer: PlacementRule = (_, { assessment, current }) => {
  const cause = assessment?.causes[0];
  return current?.key === KEYS.tunnels && causeIs(cause?.code, 'notTheTunnelServer') ? cause?.key : null;
};

/** After a late reading, this may be the only alert of a site that goes dark. It must not stay where nobody hears of that. */
const leavesForDarkSite: PlacementRule = ({ rule, clusterId }, { assessment, current }) => {
  const cause = assessment?.causes[0];
  const mayHideIt = current !== null && [KEYS.checks, ...keysOfCluster(clusterId ?? '')].includes(current.key);
  return rule === 'vote_unknown' && mayHideIt && cause?.code === 'site_dark' ? cause.key : null;
};

/** The arbiter may miss one device of a site that goes dark a moment before the others. That needs no message of its own. */
const turnsOutToBeDarkSite: PlacementRule = (_, { assessment, current, open }) => {
  const cause = assessment?.causes[0];
  const isUnexplained = current?.isKnown === false && causeIs(current.cause, 'passing');
  return isUnexplained && cause?.code === 'site_dark' && open.has(cause.key) ? cause.key : null;
};

/** Whether the cause of an arbiter's or a site's incident would show in this assessment, although Umpire cannot read the nodes. */
const wouldShow = (incident: OpenIncident, alert: MemberAlert, { key, causes }: Assessment): boolean => {
  // An arbiter is read separately from the nodes, so only a fault of Umpire can hide its state.
  if (incident.key === KEYS.arbiter(alert.arbiterId ?? '')) return !isAboutUmpire(key);
  // A node that refuses Umpire proves that its site answers.
  const isRefused = key === KEYS.access(alert.clusterId ?? '') && !causeIs(causes[0]?.code, 'passing');
  return isRefused && causeIs(incident.cause, 'hostAway');
};

/** Nodes may refuse Umpire while they boot, so an alert about unreadable nodes must have settled first. */
const isOverFor = (incident: OpenIncident, alert: MemberAlert, { assessment, now }: PlacementContext): boolean => {
  const status = statusIn(incident.key, assessment);
  if (assessment === null || status !== 'unknown') return status === 'over';
  return now - alert.updatedAt >= SETTLING_MS && wouldShow(incident, alert, assessment);
};

/**
 * The incident of an arbiter or a site may last because of other clusters. For one that no longer shows its cause, it has ended when its
 * alert last changed.
 */
const forItsCluster = (incident: OpenIncident, alert: MemberAlert, context: PlacementContext): OpenIncident => {
  const isShared = [KEYS.arbiter(alert.arbiterId ?? ''), KEYS.site(alert.customerId ?? '')].includes(incident.key);
  const isAboutVote = alert.clusterId !== null && ownKeyOf(alert) === null;
  const hasEnded = isShared && isAboutVote && isOverFor(incident, alert, context);
  return hasEnded ? { ...incident, clearedAt: incident.clearedAt ?? alert.updatedAt } : incident;
};

/** An alert stays while the cause of its incident lasts, while its cluster recovers from that, and when it is about to be resolved. */
const staysWhereItIs: PlacementRule = (alert, context) => {
  const { assessment, current, now } = context;
  if (!current) return null;
  const isAboutToResolve = alert.clearedAt !== null || (assessment === null && ownKeyOf(alert) === null);
  const incident = forItsCluster(current, alert, context);
  const stays = explainsAlerts(incident) || isPartOfRecovery(incident, assessment?.causes[0], now) || isAboutToResolve;
  return stays ? current.key : null;
};

/** An alert that is not about the vote is a cause by itself, unless a host that is away explains why a job or a test has failed. */
const isACauseByItself: PlacementRule = (alert, { assessment }) => {
  const cause = assessment?.causes[0];
  return ruleIs(alert.rule, 'failedWork') && causeIs(cause?.code, 'hostAway') ? cause?.key : ownKeyOf(alert);
};

const joinsRecovery: PlacementRule = (alert, { assessment, open, now }) =>
  recoveryOf(alert, assessment?.causes[0], open, now);

const goesToItsCause: PlacementRule = (_, { assessment }) => assessment?.causes[0]?.key;

/** The first one that applies decides. */
const RULES: readonly PlacementRule[] = [
  alwaysHasItsOwn,
  joinsLostQuorum,
  followsItsClient,
  turnsOutToBeUmpires,
  leavesTunnelServer,
  leavesForDarkSite,
  turnsOutToBeDarkSite,
  staysWhereItIs,
  isACauseByItself,
  joinsRecovery,
  goesToItsCause,
];

/** @returns the key of the incident that an open alert belongs to */
export const placeAlert = (alert: MemberAlert, surroundings: PlacementContext): string => {
  for (const rule of RULES) {
    const key = rule(alert, surroundings);
    if (key) return key;
  }
  return alert.clusterId === null ? KEYS.arbiter(alert.arbiterId ?? '') : KEYS.cluster(alert.clusterId);
};
