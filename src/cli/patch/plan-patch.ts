import type { Cluster, Finding, Node, Plan, RebootLock } from '../../../client/umpire.ts';
import { HOUR_MS } from '../../kernel/time.ts';
import { errorsIn } from '../failure.ts';
import type { Session } from '../session.ts';

export interface PatchFlags {
  readonly customer?: string;
  readonly tag?: string;
  readonly plan?: true;
  readonly reboot: boolean;
  readonly mayStop?: number[];
  readonly again?: true;
  readonly atOnce: number;
  readonly interactive?: true;
  readonly timeout: number;
  readonly overdueAfter: number;
  readonly owner: string;
}

/** One run of `umpire patch`. */
export interface Run {
  readonly session: Session;
  readonly flags: PatchFlags;
  readonly command: readonly string[];
  readonly tokenId: string;
  /** Aborted by Ctrl-C. */
  readonly interruption: AbortSignal;
  /** After the first failure, no further node is begun. */
  hasFailed: boolean;
}

/** Longer than a night, and shorter than the time until the next. */
export const RECENT_HOURS = 12;

/** A backup, another task, or a job that is not frozen. */
const isBusy = ({ code, params }: Finding): boolean =>
  code === 'node_busy' || (code === 'change_in_progress' && params['reason'] !== 'frozen');

/** These block a plan, but are usual for a while after the first node's reboot. */
const AFTER_A_REBOOT = ['host_going_down', 'node_not_ready', 'replication_failing'];

/** @returns the reasons of a refusal that only means "not now", and none for any other */
export const passingReasons = (findings: readonly Finding[]): Finding[] =>
  errorsIn(findings).every((one) => isBusy(one) || AFTER_A_REBOOT.includes(one.code)) ? errorsIn(findings) : [];

const DRAIN_UNDONE = ['lock_mark_missing', 'node_not_drained'];

/** What the failure of another node leaves behind, once that node is back. */
export const isDrainUndone = (findings: readonly Finding[]): boolean => {
  const others = errorsIn(findings).filter(({ code }) => !DRAIN_UNDONE.includes(code));
  return others.length < errorsIn(findings).length && passingReasons(others).length === others.length;
};

export const requestFor = ({ flags }: Run, cluster: Cluster, node: Node) => ({
  clusterId: cluster.id,
  node: node.id,
  owner: flags.owner,
  reboots: flags.reboot,
  mayStop: flags.mayStop,
  minutes: Math.ceil(flags.overdueAfter / 60_000),
});

/** A lock that was given up was released without the reboot, or withdrawn. */
export const showsPatch = ({ flags }: Run, { state, isBroken, reboots, findings }: RebootLock): boolean =>
  state === 'released' &&
  !isBroken &&
  (reboots || !flags.reboot) &&
  !findings.some(({ code }) => code === 'lock_withdrawn');

/** A lock for a node that is patched already begins a new round. @param locks oldest first */
const patchedInLastRound = (run: Run, locks: readonly RebootLock[]): Set<string> => {
  const patched = new Set<string>();
  for (const lock of locks) {
    if (patched.has(lock.nodeId)) patched.clear();
    if (showsPatch(run, lock)) patched.add(lock.nodeId);
  }
  return patched;
};

/** What the service's list of locks says is left to do. The node whose lock an earlier run has kept comes first. */
export const workLeft = async (run: Run, cluster: Cluster): Promise<{ nodes: Node[]; held?: RebootLock }> => {
  const from = new Date(Date.now() - RECENT_HOURS * HOUR_MS).toISOString();
  const all = await Array.fromAsync(run.session.umpire.rebootLocks.all({ clusterId: cluster.id, from }));
  const own = all.filter(({ tokenId, owner }) => tokenId === run.tokenId && owner === run.flags.owner);
  const held = own.find(({ endedAt }) => endedAt === null);
  const patched = patchedInLastRound(run, own.toReversed());
  const isLeft = ({ id }: Node): boolean => run.flags.again === true || !patched.has(id);
  const isHeld = ({ id }: Node): number => Number(id === held?.nodeId);
  return { nodes: cluster.nodes.filter(isLeft).toSorted((a, b) => isHeld(b) - isHeld(a)), held };
};

/** A row of the plan, and later of the result. */
export interface ClusterPatch {
  readonly cluster: Cluster;
  readonly state: 'begun' | 'ready' | 'blocked' | 'patched' | 'failed' | 'postponed';
  /** Those that are not patched yet. */
  readonly nodes: readonly Node[];
  readonly findings: readonly Finding[];
  /** Why it has failed, and what to do. */
  readonly failure?: string;
}

export const planPatch = async (run: Run, cluster: Cluster): Promise<ClusterPatch> => {
  const { nodes, held } = await workLeft(run, cluster);
  // While a lock is held, a dry run says only that.
  if (held) return { cluster, state: 'begun', nodes, findings: held.findings };
  const dryRun = (node: Node) =>
    run.session.umpire.rebootLocks.create({ ...requestFor(run, cluster, node), dryRun: true }) as Promise<Plan>;
  const plans = await Array.fromAsync(nodes, dryRun);
  const isBlocked = plans.some(({ findings }) => !errorsIn(findings).every(isBusy));
  const distinct = new Map(plans.flatMap(({ findings }) => findings).map((one) => [one.subject + one.message, one]));
  const state = nodes.length === 0 ? 'patched' : isBlocked ? 'blocked' : 'ready';
  return { cluster, state, nodes, findings: [...distinct.values()] };
};
