import { HA_RULES } from '../../alerts/rules/cluster-symptoms.ts';
import { GUEST_RULES } from '../../alerts/rules/guest-symptoms.ts';
import { alertRule, ruleIs, type AlertRuleName, type AlertSeverity } from '../../alerts/rules/rule.ts';
import type { Owner } from '../../alerts/rules/symptom.ts';
import type { LockDetails } from '../../alerts/rules/work-symptoms.ts';
import { advise, whileUnseen, type Conditions } from '../../diagnosis/rules/advice.ts';
import { arbiterCauses, ofArbiter, unknownClientAt } from '../../diagnosis/rules/arbiter-causes.ts';
import { KEYS, type Assessment, type Cause, type CauseCode } from '../../diagnosis/rules/cause.ts';
import { causeOfFrozenJob, pathOf, retry, forbiddenWindows, signForJob } from '../../diagnosis/rules/cluster-facts.ts';
import { rotate } from '../../diagnosis/rules/connection-causes.ts';
import { checksIn } from '../../diagnosis/rules/failed-checks.ts';
import { sidesIn } from '../../diagnosis/rules/node-causes.ts';
import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { jobRequest, onHosts, umpireCommand, type Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { SIGN_SCRIPTS } from '../../kernel/findings/actions.ts';
import { MAX_NAMED } from '../../kernel/in-order.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Extent } from '../../votes/rules/lines/line.ts';

/** What incidents need to know about an open alert. */
export interface MemberAlert extends Owner {
  readonly id: string;
  readonly dedupKey: string;
  readonly rule: AlertRuleName;
  readonly severity: AlertSeverity;
  readonly subjectId: string;
  readonly findings: readonly Finding[];
  /** `fix` is what repairs a failed conformance check. */
  readonly details?: {
    readonly fix?: Action;
    readonly line?: { readonly extent: Extent };
    readonly disk?: { readonly directories: readonly string[]; readonly usage: string; readonly free?: string };
    readonly backup?: { readonly reason?: string };
    readonly tls?: { readonly notAfter: string };
    readonly rebootLock?: LockDetails;
  };
  readonly since: Instant;
  readonly openedAt: Instant;
  readonly lastingSince: Instant | null;
  readonly clearedAt: Instant | null;
  readonly incidentId: string | null;
}

/** The cluster or the arbiter that an alert is about. */
export interface Subject extends Omit<Conditions, 'customer'> {
  /** null for an arbiter. */
  readonly customer: { readonly id: string; readonly name: string } | null;
  readonly nodes: readonly { readonly address: string; readonly name: string | null }[];
  /** It is an arbiter, and its host does not answer. */
  readonly isAway?: boolean;
  /** When the vote state of a cluster last changed. */
  readonly voteChangedAt?: Instant | undefined;
  /** It is a cluster, and that is the state of its vote. */
  readonly isUnknown?: boolean;
  readonly owner?: Owner;
  /** The names of the tokens that hold overdue locks, by their ids. */
  readonly tokens?: ReadonlyMap<string, string>;
}

/** For alerts about the service itself. */
export const UMPIRE: Subject = { id: '', name: 'Umpire', customer: null, nodes: [] };

export const subjectIdOf = ({ clusterId, arbiterId }: Owner): string => clusterId ?? arbiterId ?? '';

export const isQuorumRule = (rule: AlertRuleName): boolean => ruleIs(rule, 'aboutQuorum');

export const isSilenceRule = (rule: AlertRuleName): boolean =>
  rule === 'arbiter_unreachable' || rule === 'vote_unknown';

const lineKeyOf = ({ dedupKey, customerId, arbiterId, details }: MemberAlert): string => {
  if (details?.line?.extent === 'arbiter') return KEYS.arbiterLine(arbiterId ?? '');
  return details?.line?.extent === 'site' ? KEYS.siteLine(customerId ?? '') : dedupKey;
};

/** The key that an alert has whatever else is wrong. @returns null if it has that of the cause behind it */
export const ownKeyOf = (alert: MemberAlert): string | null => {
  const { rule, dedupKey, subjectId, clusterId, arbiterId } = alert;
  if (isQuorumRule(rule) || ruleIs(rule, 'endedByPerson')) return KEYS.quorum(subjectId);
  if (rule === 'imposter') return KEYS.clients(clusterId ?? arbiterId ?? subjectId);
  if (rule === 'certificate_expired') return KEYS.certificate(subjectId);
  if (rule === 'job_frozen') return KEYS.job(subjectId);
  if (alertRule(rule).cause === 'signature_needed') return KEYS.signature;
  if (rule === 'bad_line') return lineKeyOf(alert);
  return ruleIs(rule, 'ownCause') ? dedupKey : null;
};

export const isAboutArbiterLine = (alert: MemberAlert): boolean =>
  ownKeyOf(alert) === KEYS.arbiterLine(alert.arbiterId ?? '');

/** What the alert blames if it is a cause by itself. */
export const subjectOfAlert = (alert: MemberAlert, subjects: ReadonlyMap<string, Subject>): Subject | undefined => {
  const id = isAboutArbiterLine(alert) ? (alert.arbiterId ?? '') : subjectIdOf(alert);
  return id === '' ? UMPIRE : subjects.get(id);
};

const adjustSbd = (path: string, clusterId: string): Action =>
  umpireCommand(
    ['reconcile', path, '--adjust-sbd'],
    jobRequest('reconcile', { clusterId, options: { adjustSbd: true } }),
  );

const resolve = (path: string, alertId: string): Action =>
  umpireCommand(['resolve', path], { method: 'POST', path: `/v1/alerts/${alertId}/resolve`, body: {} });

const actionFor = (alert: MemberAlert, { id, name, customer }: Subject): Action | null => {
  const { rule, subjectId, details, findings } = alert;
  const path = customer ? pathOf({ name, customer }) : name;
  if (ruleIs(rule, 'endedByPerson')) return resolve(path, alert.id);
  if (rule === 'job_frozen') return signForJob(findings[0], customer?.name ?? null) ?? retry(path, subjectId);
  if (GUEST_RULES.includes(rule)) return umpireCommand(['guests', path]);
  if (rule === 'sbd_resets_nodes') return adjustSbd(path, id);
  if (rule === 'not_conformant') return details?.fix ?? umpireCommand(['conformance', path]);
  if (rule !== 'certificate_expired' && rule !== 'certificate_ends_soon') return details?.fix ?? null;
  // Only the findings know which qnetd of an arbiter it is.
  return customer ? rotate({ id, name, customer }) : umpireCommand(['certificates', name]);
};

/** A node with guests in HA's state `freeze` may no longer be on record, so only the finding knows it. */
const haRemedyIn = ({ params: { nodes = [], host, command } }: Finding): Pick<Cause, 'culprits' | 'action'> => ({
  culprits: [nodes].flat().map(String),
  action: typeof command === 'string' ? onHosts([String(host)], command) : null,
});

const guestsIn = (findings: readonly Finding[]): Pick<Cause, 'culprits' | 'detail'> => ({
  culprits: findings.slice(0, MAX_NAMED).map(({ subject }) => subject),
  detail: String(findings.length),
});

/** Breaking it is only the last resort, so that is not the action. */
const overdueLockIn = (lock: LockDetails, [awaited]: readonly Finding[], subject: Subject): Partial<Cause> => {
  const { nodeName, state, tokenId, owner, isProviders } = lock;
  const { name, customer, tokens } = subject;
  const path = customer ? pathOf({ name, customer }) : name;
  return {
    culprits: [nodeName],
    lock: { state, token: tokens?.get(tokenId) ?? tokenId, owner, isProviders, awaited: awaited?.message },
    action: umpireCommand(['locks', path]),
    alternative: umpireCommand(['locks', 'break', path]).command,
  };
};

/** The arbiter may be well again, as when Umpire starts after a reboot and last saw its qnetds stop. */
const causeOfDegradedQnetd = (findings: readonly Finding[], subject: Subject): CauseCode | undefined => {
  const failures = findings.map(({ code }) => ({ reason: code, unit: 'qnetd' }));
  return arbiterCauses({ ...subject, login: null }, failures)[0]?.code;
};

const causeCodeOf = ({ rule, findings }: MemberAlert, subject: Subject): CauseCode => {
  if (rule === 'arbiter_degraded') return causeOfDegradedQnetd(findings, subject) ?? alertRule(rule).cause;
  if (rule === 'job_frozen') return causeOfFrozenJob(findings[0]);
  if (findings.length > 0 && findings.every(({ code }) => code === 'revoked_but_connected'))
    return 'certificate_revoked';
  const isHalfPatched = findings.length === 1 && findings[0]?.code === 'qdevice_versions_alike';
  return isHalfPatched ? 'versions_differ' : alertRule(rule).cause;
};

const causeOf = (alert: MemberAlert, subject: Subject, key: string): Cause => {
  const code = causeCodeOf(alert, subject);
  const plain: Cause = { code, key, culprits: [], subject: subject.name, isAboutArbiter: false, action: null };
  const disk = alert.details?.disk;
  if (disk) return { ...plain, culprits: disk.directories, detail: disk.usage, amount: disk.free };
  const lock = alert.details?.rebootLock;
  if (lock) return { ...plain, ...overdueLockIn(lock, alert.findings, subject) };
  if (code === 'umpire_backup_failing') return { ...plain, detail: alert.details?.backup?.reason };
  if (code === 'umpire_tls_ends_soon') return { ...plain, detail: alert.details?.tls?.notAfter.slice(0, 10) };
  if (code === 'signature_needed') return { ...plain, action: SIGN_SCRIPTS };
  const forbidden = alert.rule === 'job_frozen' && forbiddenWindows(alert.findings[0], subject.nodes);
  if (forbidden) return { ...forbidden, key, subject: subject.name, isAboutArbiter: subject.customer === null };
  const action = actionFor(alert, subject);
  const checks = code === 'not_conformant' && { detail: checksIn(alert.findings) };
  if (subject.customer === null) {
    if (code === 'unknown_client') return unknownClientAt(subject);
    return ofArbiter(subject, code === 'bad_line' ? 'arbiter_line_bad' : code, { key, action, ...checks });
  }
  const named = subject.nodes.filter((node) =>
    alert.findings.some((finding) => finding.subject === subjectOf(node, subject.nodes)),
  );
  const culprits = named.map(({ name, address }) => name ?? address);
  const split = code === 'split_brain' && alert.findings.find((one) => one.code === 'two_quorate_partitions');
  const ha = HA_RULES.includes(alert.rule) && alert.findings[0];
  return {
    ...plain,
    culprits,
    action,
    ...checks,
    ...(split && sidesIn(split)),
    ...(ha && haRemedyIn(ha)),
    ...(GUEST_RULES.includes(alert.rule) && guestsIn(alert.findings)),
  };
};

/** For an alert that the assessment of its cluster or arbiter does not explain. */
export const assessAlert = (alert: MemberAlert, subject: Subject, key: string): Assessment => {
  const cause = causeOf(alert, subject, key);
  const { customer, isAway } = subject;
  const asItIs = isAway ? whileUnseen(cause, 'arbiter') : cause;
  const causes = customer ? advise([cause], alert.findings, { ...subject, customer }) : [asItIs];
  return { key, causes, meaning: alertRule(alert.rule).meaning };
};
