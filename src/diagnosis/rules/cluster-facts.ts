import type { Obstacle } from '../../corosync/facts/obstacle.ts';
import type { Redirect } from '../../inventory/arbiters/rules/vote-address.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { jobRequest, umpireCommand, type Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { allowWindows, SIGN_SCRIPTS, windowCommand } from '../../kernel/findings/actions.ts';
import { isForbiddenByOwner } from '../../kernel/permit.ts';
import type { VoteFindingCode } from '../../votes/rules/vote-finding.ts';
import type { ArbiterVote, Presence, State } from '../../votes/rules/vote-state.ts';
import type { LoginFacts } from './access.ts';
import type { KnownArbiter } from './arbiter-causes.ts';
import { KEYS, type Cause, type CauseCode } from './cause.ts';

export interface Vote {
  readonly state: State;
  readonly presence: Presence;
  readonly findings: readonly Finding[];
  readonly arbiterVote: ArbiterVote | null;
}

export interface KnownNode {
  /** Of the findings about it. */
  readonly subject: string;
  readonly name: string;
  /** The name of its jump host; only known while that fails. */
  readonly jumpHost?: string;
  /** Whether it has a tunnel, and refuses the connection that comes through its tunnel. */
  readonly isTunnelOpen?: boolean;
  /** Whether qnetd refuses its certificate at a handshake. */
  readonly isRefused: boolean;
  /** The reason for that is a revocation. */
  readonly isRevoked?: boolean;
  /** Umpire's SSH login there; only known while the node refuses it. */
  readonly login: LoginFacts | null;
}

/** Everything known about an onboarded cluster. */
export interface ClusterFacts {
  readonly id: string;
  readonly name: string;
  readonly kind: 'pve' | 'corosync';
  readonly customer: { readonly id: string; readonly name: string };
  readonly nodes: readonly KnownNode[];
  readonly isRestricted?: boolean;
  readonly arbiter: Omit<KnownArbiter, 'login'> & {
    /** Whether its clock makes it refuse certificates of this cluster; only known while a node is not connected. */
    readonly hasWrongClock?: boolean;
  };
  readonly qnetd: {
    /** The one that the nodes are to dial. */
    readonly port: number;
    readonly unit: string;
    /** Its recorded redirect, if the arbiter has not loaded that. */
    readonly missingRedirect?: Redirect | null;
  };
  readonly vote: Vote;
  /** The job that has locked the cluster or its qnetd. */
  readonly job: {
    readonly id: string;
    readonly isFrozen: boolean;
    readonly isOnCluster: boolean;
    /** It belongs to a reboot lock, so it explains no fault of the vote. */
    readonly isOfLock?: boolean;
    /** Why it is frozen. */
    readonly finding?: Finding | null;
  } | null;
  /** The one that is held. */
  readonly rebootLock?: Pick<KnownLock, 'nodeName'> | undefined;
  readonly isUmpireCutOff: boolean;
  /** Whether its nodes are reached through tunnels; only known while it has a member that is not on record. */
  readonly callsIn?: boolean;
  /** Whether nobody gets through to the tunnel server; only known while a tunnel of this cluster is absent. */
  readonly isTunnelPortBlocked?: boolean;
}

/** @returns the causes of this kind; none if the facts do not show it */
export type CauseRule = (facts: ClusterFacts) => readonly Cause[];

export const findingsOf = ({ vote }: ClusterFacts, ...codes: readonly VoteFindingCode[]): Finding[] =>
  vote.findings.filter(({ code, severity }) => severity !== 'info' && codes.some((one) => one === code));

export const has = (facts: ClusterFacts, ...codes: readonly VoteFindingCode[]): boolean =>
  findingsOf(facts, ...codes).length > 0;

export const nodesIn = ({ nodes }: ClusterFacts, findings: readonly Finding[]): KnownNode[] =>
  nodes.filter((node) => findings.some(({ subject }) => subject === node.subject));

export const nodesWith = (facts: ClusterFacts, ...codes: readonly VoteFindingCode[]): KnownNode[] =>
  nodesIn(facts, findingsOf(facts, ...codes));

/** The nodes with a finding of this code that passes the test. */
export const nodesWhere = (facts: ClusterFacts, code: VoteFindingCode, test: (one: Finding) => boolean): KnownNode[] =>
  nodesIn(facts, findingsOf(facts, code).filter(test));

export const nodesBehind = (facts: ClusterFacts, obstacle: Obstacle): KnownNode[] =>
  nodesIn(
    facts,
    facts.vote.findings.filter(({ params }) => params['obstacle'] === obstacle),
  );

export const without = (nodes: readonly KnownNode[], others: readonly KnownNode[]): KnownNode[] =>
  nodes.filter((node) => !others.includes(node));

export const namesOf = (nodes: readonly KnownNode[]): string[] => nodes.map(({ name }) => name);

export const reasonOf = ({ params }: Finding): string => String(params['reason']);

export const unreachableBecause = (facts: ClusterFacts, isReason: (code: string) => boolean): KnownNode[] =>
  nodesWhere(facts, 'node_unreachable', (finding) => isReason(reasonOf(finding)));

/** What the `umpire` command calls the cluster. Another customer may have one of the same name. */
export const pathOf = ({ customer, name }: Pick<ClusterFacts, 'customer' | 'name'>): string =>
  `${customer.name}/${name}`;

export const retry = (name: string, jobId: string): Action =>
  umpireCommand(['retry', name], { method: 'POST', path: `/v1/jobs/${jobId}/retry`, body: {} });

/** @param frozen the finding of a frozen job @returns null unless the job only waits for a permit */
export const signForJob = (frozen: Finding | null | undefined, customerName: string | null): Action | null => {
  const { permits, cause, minutes = 0 } = frozen?.params ?? {};
  if (permits === undefined) return null;
  return cause === 'signature_needed' ? SIGN_SCRIPTS : windowCommand(customerName, Number(minutes));
};

/** @param frozen the finding of a frozen job @returns null unless the job waits for the owner of a node to allow windows again */
export const forbiddenWindows = (
  frozen: Finding | null | undefined,
  nodes: readonly { readonly address: string; readonly name: string | null }[],
): Pick<Cause, 'code' | 'culprits' | 'action'> | null => {
  if (!frozen || !isForbiddenByOwner(frozen.params['refusal'])) return null;
  const [node, another] = nodes.filter(({ address }) => address === frozen.subject);
  const name = (another ? null : node?.name) ?? frozen.subject;
  return { code: 'windows_forbidden', culprits: [name], action: allowWindows(name) };
};

/** Nothing has failed in a job that a person has stopped. @param finding that of the frozen job */
export const causeOfFrozenJob = (finding: Finding | null | undefined): CauseCode => {
  if (signForJob(finding, null)) return 'job_waits_for_permit';
  return finding?.code === 'service_frozen' ? 'job_stopped_by_freeze' : 'job_frozen';
};

/** What is different about a cause if the job on the cluster or its qnetd waits for the owner of a node. */
export const ifWindowsForbidden = ({ job, nodes }: ClusterFacts): Partial<Cause> | null => {
  const named = nodes.map(({ subject, name }) => ({ address: subject, name }));
  // A job on a shared qnetd may wait for a node of another customer.
  const isOwnNode = job?.isOnCluster || named.some(({ address }) => address === job?.finding?.subject);
  return isOwnNode ? forbiddenWindows(job?.finding, named) : null;
};

/** For the frozen job of a cluster. */
export const continueJob = (facts: ClusterFacts, { id, finding }: NonNullable<ClusterFacts['job']>): Action =>
  ifWindowsForbidden(facts)?.action ?? signForJob(finding, facts.customer.name) ?? retry(pathOf(facts), id);

export const reconcile = (cluster: Pick<ClusterFacts, 'id' | 'name' | 'customer'>): Action =>
  umpireCommand(['reconcile', pathOf(cluster)], jobRequest('reconcile', { clusterId: cluster.id }));

/** A frozen job blocks every other job on its cluster, so it has to end first. */
export const repair = (facts: ClusterFacts): Action =>
  facts.job?.isFrozen && facts.job.isOnCluster ? continueJob(facts, facts.job) : reconcile(facts);

export const ofCluster = (facts: ClusterFacts, code: CauseCode, rest: Partial<Cause> = {}): Cause => ({
  code,
  key: KEYS.cluster(facts.id),
  culprits: [],
  subject: facts.name,
  isAboutArbiter: false,
  action: null,
  ...rest,
});

/** One cause for all these nodes; none without a node. */
export const ofNodes = (
  facts: ClusterFacts,
  code: CauseCode,
  nodes: readonly KnownNode[],
  rest: Partial<Cause> = {},
): Cause[] => (nodes.length === 0 ? [] : [ofCluster(facts, code, { culprits: namesOf(nodes), ...rest })]);
