import { z } from 'zod';
import type { Job } from './records/job.entity.ts';
import type { Plan } from '../rules/jobs/plan.ts';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { Scope } from '../../kernel/scope.ts';

export interface JobTarget {
  readonly arbiter: Arbiter;
  readonly instance: QnetdInstance;
  /** null for a job about an arbiter. */
  readonly cluster: ClusterWithNodes | null;
  /** For a job about an arbiter: the clusters that its instance serves, whose nodes the job may have to check. */
  readonly served: readonly ClusterWithNodes[];
  /** For a running job that moves its cluster to another arbiter, or works on a standby or an old host. */
  readonly nextArbiter?: HostRef | null;
}

/** The qnetd that is to serve a cluster. */
export type Destination = Pick<JobTarget, 'arbiter' | 'instance'>;

export interface PlanRequest<Options> {
  /** Assigned before the job exists, so that names derived from it are the same on every attempt. */
  readonly jobId: string;
  readonly target: JobTarget;
  readonly options: Options;
  /** Opens a host read-only: a plan may not change anything. */
  readonly openHost: (hostId: string, subject: string) => HostSession;
  /** The same for a host that is not on record. */
  readonly openOther: (host: HostRef) => HostSession;
  /** What the requester may see and use. */
  readonly scope: Scope;
}

/** An option of jobs that remove something from an arbiter. */
export const arbiterGone = z
  .boolean()
  .default(false)
  .describe('The arbiter is permanently dead, so nothing is done on it.');

export interface JobKind<Options = unknown> {
  readonly name: string;
  /** What it does, for the reference. */
  readonly description: string;
  readonly about: 'arbiter' | 'cluster' | 'either';
  /** If true, no other job may change the same target at the same time. */
  readonly changes: boolean;
  readonly options: z.ZodType<Options>;
  /** Replaces the names of nodes by their ids, so that the stored job means the same nodes whatever happens to them. */
  withNodeIds?(cluster: ClusterWithNodes, options: Options): Options;
  /**
   * The nodes that must prove to be one running cluster before a job may change a cluster: all recorded ones, unless the kind names
   * others.
   */
  nodesToProve?(cluster: ClusterWithNodes, options: Options): readonly Node[];
  /** Its steps only warn about a node that they cannot work on, so such a node need not prove anything. */
  readonly skipsFailingNodes?: boolean;
  /** `needs`: only a reboot lock starts it. `ignores`: it takes no vote away, and a cluster with a lock may need it. Other changes wait. */
  readonly rebootLock?: 'needs' | 'ignores';
  /** Gathers facts and decides, without changing anything. A plan with an error is a refusal. */
  plan(request: PlanRequest<Options>): Promise<Plan>;
}

/** The target of a job whose kind is about clusters. */
export const clusterOf = ({ cluster }: JobTarget): ClusterWithNodes => {
  if (!cluster) throw new Error('this kind of job needs a cluster');
  return cluster;
};

/** The cluster of a job whose kind is about clusters. */
export const clusterIdOf = ({ id, clusterId }: Job): string => {
  if (clusterId === null) throw new Error(`job ${id} is not about a cluster`);
  return clusterId;
};

/** The qnetd instance of a job that has its target. */
export const instanceIdOf = ({ id, instanceId }: Job): string => {
  if (instanceId === null) throw new Error(`the qnetd of job ${id} no longer exists`);
  return instanceId;
};

/** Every host that the job may need. */
export const hostsOf = (
  { arbiter, nextArbiter, cluster, served }: JobTarget,
  nodes: readonly HostRef[] = cluster?.nodes ?? [],
): HostRef[] => [arbiter, ...(nextArbiter ? [nextArbiter] : []), ...nodes, ...served.flatMap((other) => other.nodes)];

/** The ids of the nodes that the request declared dead (`kinds/offboard`). */
export const absentNodesOf = ({ options: { absentNodes } }: Pick<Job, 'options'>): readonly unknown[] =>
  Array.isArray(absentNodes) ? absentNodes : [];
