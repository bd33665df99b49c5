import { causeIs, KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import type { Finding } from '../../kernel/finding.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { ruleIs } from '../../alerts/rules/rule.ts';
import { ownKeyOf, type MemberAlert } from './alert-cause.ts';
import type { Facts } from './facts.ts';

/** A device gives up a dead arbiter after 8 s at the earliest, but Umpire may need 10 s, and a few more to record it for a large fleet. */
const ARBITER_CHECK_MS = 8 * SECOND_MS;
/** By then, most nodes of a large fleet have timed out. */
const NODE_CHECKS_MS = MINUTE_MS;

/** While a node fails or a device reconnects, their tools give no answer for up to the device's `sync_timeout`. */
const SYNC_MS = 30 * SECOND_MS;

interface Outlook extends Pick<Facts, 'isFallingSilent' | 'open' | 'now'> {
  /** Of the alert's cluster or arbiter. */
  readonly assessment: Assessment | undefined;
}

const hasFinding = ({ findings }: MemberAlert, wanted: string): boolean => findings.some(({ code }) => code === wanted);

/** A device says that it has lost the arbiter, whose last reading still lists it. */
const contradictsArbiter = (alert: MemberAlert): boolean =>
  hasFinding(alert, 'device_not_connected') && hasFinding(alert, 'views_disagree');

/** When a site's port is open again, its devices get through one after another. */
const mayBeLastToReconnect = ({ customerId }: MemberAlert, { assessment, open }: Outlook): boolean => {
  const site = KEYS.site(customerId ?? '');
  const cause = assessment?.causes[0];
  const incident = open.get(site);
  const isBlocked = incident?.clearedAt === null && causeIs(incident.assessment.causes[0]?.code, 'unconnected');
  return isBlocked && causeIs(cause?.code, 'unconnected') && cause?.key !== site;
};

/** If an operator has shortened its delay, the alert of a cluster would open the incident that the arbiter's own alert still waits for. */
const blamesArbiterTooSoon = ({ rule, since }: MemberAlert, { assessment, isFallingSilent, now }: Outlook): boolean =>
  isFallingSilent &&
  rule === 'vote_unknown' &&
  assessment?.causes[0]?.isAboutArbiter === true &&
  now - since < NODE_CHECKS_MS;

/** Whether a new alert waits for its incident, because the checks that are under way may show another cause. */
export const isTooEarly = (alert: MemberAlert, outlook: Outlook): boolean => {
  const { assessment, isFallingSilent, now } = outlook;
  if (alert.incidentId !== null || ownKeyOf(alert) !== null) return false;
  const ageMs = now - alert.openedAt;
  if (alert.rule === 'arbiter_unreachable') return isFallingSilent && ageMs < NODE_CHECKS_MS;
  if (blamesArbiterTooSoon(alert, outlook)) return true;
  // The vote has just returned, and the next evaluation clears the alert.
  if (assessment === undefined) return alert.clearedAt === null && ageMs < SYNC_MS;
  if (mayBeLastToReconnect(alert, outlook)) return ageMs < SYNC_MS;
  const cause = assessment.causes[0]?.code;
  if (cause === 'port_blocked' && contradictsArbiter(alert)) return ageMs < ARBITER_CHECK_MS;
  return causeIs(cause, 'passing') && now - alert.since < SYNC_MS;
};

const WORSENING_MS = 5 * SECOND_MS;

/**
 * Whether an alert is too young to open an incident by itself. The hosts are read one after another, so a critical one often follows. If
 * it ends meanwhile, its cause is no longer known, and it opens none.
 */
export const mayWorsen = ({ rule, severity, incidentId, openedAt, clearedAt }: MemberAlert, now: Instant): boolean =>
  incidentId === null &&
  ruleIs(rule, 'firstSign') &&
  severity !== 'critical' &&
  (clearedAt ?? now) - openedAt < WORSENING_MS;

const saysOnlyArbiterLacksIt = ({ code, params }: Finding): boolean =>
  code === 'cluster_absent_at_arbiter' || (code === 'views_disagree' && params['nodeSays'] === 'cast');

/**
 * Whether an alert may rest on an old reading of the arbiter: the nodes count its vote, as when they have just reconnected. If the
 * next reading ends the alert, it opens no incident. Its `since` may be from before the break, so the time counts from its opening.
 */
export const mayBeOutdated = (alert: MemberAlert, now: Instant): boolean =>
  alert.incidentId === null &&
  hasFinding(alert, 'views_disagree') &&
  alert.findings.every(saysOnlyArbiterLacksIt) &&
  (alert.clearedAt ?? now) - alert.openedAt < SYNC_MS;

/** Whether an alert waits for what follows, unless the incident that it belongs to is already open. */
export const opensNoIncident = (alert: MemberAlert, now: Instant): boolean =>
  mayWorsen(alert, now) || mayBeOutdated(alert, now);
