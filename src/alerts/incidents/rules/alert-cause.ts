import { subjectOf } from '../../../inventory/clusters/rules/node-subject.ts';
import { ofArbiter, unknownClientAt } from '../../../diagnosis/rules/arbiter-causes.ts';
import { KEYS, type Assessment, type Cause, type CauseCode, type Meaning } from '../../../diagnosis/rules/cause.ts';
import { pathOf, retry } from '../../../diagnosis/rules/cluster-facts.ts';
import { rotate } from '../../../diagnosis/rules/connection-causes.ts';
import { sidesIn } from '../../../diagnosis/rules/node-causes.ts';
import { jobRequest, onHosts, umpireCommand, type Action } from '../../../kernel/action.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Extent } from '../../../votes/rules/lines/line.ts';
import { HA_RULES } from '../../rules/ha-symptoms.ts';
import type { AlertRuleName, AlertSeverity } from '../../rules/rule.ts';

/** What incidents need to know about an open alert. */
export interface Member {
  readonly id: string;
  readonly dedupKey: string;
  readonly rule: AlertRuleName;
  readonly severity: AlertSeverity;
  readonly subjectId: string;
  readonly customerId: string | null;
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
  readonly findings: readonly Finding[];
  /** `fix` is what repairs a failed conformance check. */
  readonly details?: {
    readonly fix?: Action;
    readonly line?: { readonly extent: Extent };
    readonly disk?: { readonly directories: readonly string[]; readonly usage: string; readonly free?: string };
    readonly tls?: { readonly notAfter: string };
  };
  readonly since: Instant;
  readonly openedAt: Instant;
  readonly clearedAt: Instant | null;
  readonly incidentId: string | null;
}

/** The cluster or the arbiter that an alert is about. */
export interface Subject {
  readonly id: string;
  readonly name: string;
  /** null for an arbiter. */
  readonly customer: { readonly id: string; readonly name: string } | null;
  readonly nodes: readonly { readonly address: string; readonly name: string | null }[];
}

/** For alerts about the service itself. */
export const UMPIRE: Subject = { id: '', name: 'Umpire', customer: null, nodes: [] };

/** The rules that are not about the state of a vote or a qnetd. Each is a cause by itself. */
const OWN_CAUSES: Partial<Record<AlertRuleName, CauseCode>> = {
  job_frozen: 'job_frozen',
  certificate_expired: 'certificate_refused',
  certificate_ends_soon: 'certificate_ends_soon',
  sbd_resets_nodes: 'sbd_resets_nodes',
  guests_frozen: 'guests_frozen',
  ha_disarmed: 'ha_disarmed',
  arbiter_unproven: 'arbiter_failed_test',
  standby_not_ready: 'standby_not_ready',
  not_conformant: 'not_conformant',
  bad_line: 'bad_line',
  disk_low: 'umpire_disk_low',
  tls_ends_soon: 'umpire_tls_ends_soon',
};

/** What an alert says by itself, if the readings have changed before it got its incident. */
const PLAINEST_CAUSES: Partial<Record<AlertRuleName, CauseCode>> = {
  votes_overridden: 'votes_set_by_hand',
  imposter: 'unknown_client',
  vote_lost: 'too_few_votes',
  split_brain: 'split_brain',
  two_qnetds: 'two_qnetds',
};
const MEANINGS: Partial<Record<AlertRuleName, Meaning>> = {
  vote_lost: 'stopped',
  split_brain: 'runs_twice',
  two_qnetds: 'may_run_twice',
  vote_absent: 'vote_missing',
  next_failure_fatal: 'next_failure_stops_it',
  vote_unknown: 'unknown',
  guests_frozen: 'guests_off',
  ha_disarmed: 'guests_unprotected',
};

export const isQuorumRule = (rule: AlertRuleName): boolean =>
  rule === 'vote_lost' || rule === 'split_brain' || rule === 'two_qnetds';

export const lineKeyOf = ({ dedupKey, customerId, arbiterId, details }: Member): string => {
  if (details?.line?.extent === 'arbiter') return KEYS.arbiterLine(arbiterId ?? '');
  return details?.line?.extent === 'site' ? KEYS.siteLine(customerId ?? '') : dedupKey;
};

/** The key that an alert has whatever else is wrong. @returns null if it has that of the cause behind it */
export const ownKeyOf = (alert: Member): string | null => {
  const { rule, dedupKey, subjectId, clusterId, arbiterId } = alert;
  if (isQuorumRule(rule)) return KEYS.quorum(subjectId);
  if (rule === 'imposter') return KEYS.clients(clusterId ?? arbiterId ?? subjectId);
  if (rule === 'certificate_expired') return KEYS.certificate(subjectId);
  if (rule === 'job_frozen') return KEYS.job(subjectId);
  if (rule === 'bad_line') return lineKeyOf(alert);
  return rule in OWN_CAUSES ? dedupKey : null;
};

const adjustSbd = (path: string, clusterId: string): Action =>
  umpireCommand(
    ['reconcile', path, '--adjust-sbd'],
    jobRequest('reconcile', { clusterId, options: { adjustSbd: true } }),
  );

const actionFor = ({ rule, subjectId, details }: Member, { id, name, customer }: Subject): Action | null => {
  const path = customer ? pathOf({ name, customer }) : name;
  if (rule === 'job_frozen') return retry(path, subjectId);
  if (rule === 'sbd_resets_nodes') return adjustSbd(path, id);
  if (rule !== 'certificate_expired' && rule !== 'certificate_ends_soon') return details?.fix ?? null;
  // Only the findings know which qnetd of an arbiter it is.
  return customer ? rotate({ id, name, customer }) : umpireCommand(['certificates', name]);
};

/** A node with frozen guests may no longer be on record, so only the finding knows it. */
const haRemedyIn = ({ params: { nodes = [], host, command } }: Finding): Pick<Cause, 'culprits' | 'action'> => ({
  culprits: [nodes].flat().map(String),
  action: typeof command === 'string' ? onHosts([String(host)], command) : null,
});

const causeOf = (alert: Member, subject: Subject, key: string): Cause => {
  const code = OWN_CAUSES[alert.rule] ?? PLAINEST_CAUSES[alert.rule] ?? 'views_differ';
  const disk = alert.details?.disk;
  if (disk)
    return {
      code,
      key,
      culprits: disk.directories,
      subject: subject.name,
      isAboutArbiter: false,
      action: null,
      detail: disk.usage,
      amount: disk.free,
    };
  if (code === 'umpire_tls_ends_soon') {
    const day = alert.details?.tls?.notAfter.slice(0, 10);
    return { code, key, culprits: [], subject: subject.name, isAboutArbiter: false, action: null, detail: day };
  }
  const action = actionFor(alert, subject);
  if (subject.customer === null) {
    if (code === 'unknown_client') return unknownClientAt(subject);
    if (code === 'bad_line') return ofArbiter(subject, 'arbiter_line_bad', { key, action });
    const ownCode = alert.rule === 'arbiter_unreachable' ? 'arbiter_down' : 'arbiter_misconfigured';
    return ofArbiter(subject, code === 'views_differ' ? ownCode : code, { key, action });
  }
  const named = subject.nodes.filter((node) =>
    alert.findings.some((finding) => finding.subject === subjectOf(node, subject.nodes)),
  );
  const culprits = named.map(({ name, address }) => name ?? address);
  const split = code === 'split_brain' && alert.findings.find((one) => one.code === 'two_quorate_partitions');
  const ha = HA_RULES.includes(alert.rule) && alert.findings[0];
  return {
    code,
    key,
    culprits,
    subject: subject.name,
    isAboutArbiter: false,
    action,
    ...(split && sidesIn(split)),
    ...(ha && haRemedyIn(ha)),
  };
};

/** For an alert that the assessment of its cluster or arbiter does not explain. */
export const assessAlert = (alert: Member, subject: Subject, key: string): Assessment => ({
  key,
  causes: [causeOf(alert, subject, key)],
  meaning: MEANINGS[alert.rule] ?? 'no_effect_yet',
});
