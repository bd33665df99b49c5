import { jobRequest, umpireCommand, type Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { windowCommand } from '../../kernel/findings/actions.ts';
import { actionFor } from '../../kernel/findings/catalogue.ts';
import { causeIs, publicCodesOf, type Cause } from './cause.ts';
import { pathOf, reasonOf, reconcile, type ClusterFacts } from './cluster-facts.ts';
import { blockerOf } from './refusals.ts';

/*
 * The causes of a cluster pass through `advise` before anybody sees them, whichever rule or alert has named them. So no rule has to
 * know what the findings advise, or when a job is refused.
 */

/** What decides whether a job can run on a cluster now. */
export interface Conditions extends Pick<ClusterFacts, 'id' | 'name' | 'customer' | 'isRestricted' | 'rebootLock'> {
  readonly kind?: ClusterFacts['kind'];
  /** Those of its vote. */
  readonly findings?: readonly Finding[];
  /** The job that has locked it, with the command that continues it if it is frozen. */
  readonly lock?: { readonly action: Action | null } | null;
}

/** These only sum up the other findings. */
const VERDICTS: readonly string[] = ['one_failure_from_loss', 'quorum_unproven', 'no_fresh_node_view'];
/** The kinds of job that need a window on a restricted cluster. */
const NEED_WINDOW: readonly unknown[] = ['onboard', 'reconcile', 'offboard', 'restrict'];

const jobIn = (action: Action | null): Readonly<Record<string, unknown>> | null =>
  action?.request?.path === '/v1/jobs' ? action.request.body : null;

/** The job that the catalogue has for a finding. */
const remedyOf = ({ code, subject, params }: Finding, cluster: Conditions): Action | null => {
  const place = { clusterId: cluster.id, arbiterId: null, jobId: null, isAboutNode: false };
  const action = actionFor(code, { ...place, subject, params });
  const job = jobIn(action);
  return job && umpireCommand([String(job['kind']), pathOf(cluster)], action?.request);
};

/** A cause that names no reason gives way to the findings that know better. */
const explained = (causes: readonly Cause[], findings: readonly Finding[], cluster: Conditions): readonly Cause[] => {
  const [first, ...others] = causes;
  if (!first || !causeIs(first.code, 'unexplained')) return causes;
  const faults = findings.filter(({ severity }) => severity !== 'info');
  const remedied = faults.find((finding) => remedyOf(finding, cluster));
  const helpful = others.find(({ action }) => jobIn(action));
  if (helpful) return [helpful, ...causes.filter((cause) => cause !== helpful)];
  const firstFault = faults.find(({ code }) => !VERDICTS.includes(code)) ?? faults[0];
  const finding = remedied ?? (first.code === 'reason_unknown' ? firstFault : undefined);
  if (!finding) return causes;
  const refines = publicCodesOf(first).cause;
  return [
    { ...first, code: 'named_by_finding', refines, detail: finding.message, action: remedyOf(finding, cluster) },
    ...others,
  ];
};

/** On Proxmox VE, a new node inherits the restricted key but not the gate, so Umpire cannot log in. */
const hasNodeWithoutGate = ({ code }: Cause, { kind, isRestricted, findings = [] }: Conditions): boolean =>
  kind === 'pve' &&
  isRestricted === true &&
  (code === 'node_not_invited' ||
    findings.some((finding) => finding.code === 'unexpected_member' || reasonOf(finding) === 'gate_missing'));

const lift = (cluster: Conditions): Action =>
  umpireCommand(
    ['restrict', pathOf(cluster), '--lift'],
    jobRequest('restrict', { clusterId: cluster.id, options: { lift: true } }),
  );

const blockOf = (cause: Cause, cluster: Conditions): Cause['blocked'] => {
  const job = jobIn(cause.action);
  const isOnCluster = job?.['clusterId'] === cluster.id;
  if (isOnCluster && cluster.lock) return { by: 'job', instead: cluster.lock.action };
  if (isOnCluster && cluster.rebootLock && job['kind'] !== 'start-device') return { by: 'lock', instead: null };
  if ((job?.['kind'] === 'reconcile' || cause.code === 'node_not_invited') && hasNodeWithoutGate(cause, cluster))
    return { by: 'restriction', instead: lift(cluster) };
  const by = job && blockerOf(job, cluster.findings ?? []);
  if (by !== 'settings') return by ? { by, instead: null } : undefined;
  const instead = reconcile(cluster);
  return blockOf({ ...cause, action: instead }, cluster) ?? { by, instead };
};

const withConditions = (cause: Cause, cluster: Conditions): Cause => {
  const blocked = blockOf(cause, cluster);
  const needsWindow =
    cluster.isRestricted && NEED_WINDOW.includes(jobIn(blocked ? blocked.instead : cause.action)?.['kind']);
  return {
    ...cause,
    ...(blocked && { blocked }),
    ...(needsWindow && { windowCommand: windowCommand(cluster.customer.name).command }),
  };
};

/**
 * Makes sure that a remedy which a finding knows is shown, and that no job is offered whose plan is certain to be refused.
 * @param findings those that the causes rest on, which for an alert may be older than the conditions
 */
export const advise = (causes: readonly Cause[], findings: readonly Finding[], cluster: Conditions): Cause[] =>
  explained(causes, findings, cluster).map((cause) => withConditions(cause, cluster));

/** No job runs on hosts that do not answer. */
export const whileUnseen = (cause: Cause, by: 'nodes' | 'arbiter'): Cause =>
  jobIn(cause.blocked?.instead ?? cause.action)
    ? { ...cause, blocked: { by, instead: null }, windowCommand: undefined }
    : cause;
