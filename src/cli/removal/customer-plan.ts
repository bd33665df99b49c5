import type { Arbiter, Cluster, Finding, NewJob, Plan } from '../../../client/umpire.ts';
import { offboarding, type OffboardFlags } from '../commands/cluster-jobs.ts';
import { planDetails, planSummary } from '../jobs/plan-text.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';
import { accessOf } from './customer-access.ts';

export interface ClusterPlan {
  readonly cluster: Cluster;
  /** null if it has no vote. */
  readonly offboarding: { readonly request: NewJob; readonly plan: Plan } | null;
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
}

export interface CustomerPlan {
  readonly allowed: boolean;
  readonly findings: Finding[];
  readonly clusters: readonly ClusterPlan[];
  /** Those that run a qnetd of the customer. */
  readonly arbiters: readonly Arbiter[];
  /** As in "2 tokens". */
  readonly access: readonly string[];
}

const planCluster = async ({ umpire }: Session, id: string, flags: OffboardFlags): Promise<ClusterPlan> => {
  const cluster = await umpire.clusters.get(id);
  if (cluster.state !== 'onboarded') {
    const { allowed, findings } = await umpire.clusters.remove(id, { dryRun: true });
    return { cluster, offboarding: null, allowed, findings };
  }
  const request = offboarding(cluster, flags);
  const plan = await umpire.jobs.plan(request);
  return { cluster, offboarding: { request, plan }, allowed: plan.allowed, findings: plan.findings };
};

export const arbitersOf = async ({ umpire }: Session, customerId: string): Promise<Arbiter[]> =>
  (await Array.fromAsync(umpire.arbiters.all())).filter(({ instances }) =>
    instances.some((instance) => instance.customerId === customerId && instance.state === 'prepared'),
  );

export const planCustomer = async (session: Session, id: string, flags: OffboardFlags): Promise<CustomerPlan> => {
  const byNoun = new Map<string, number>();
  for (const { noun } of await accessOf(session.umpire, id)) byNoun.set(noun, (byNoun.get(noun) ?? 0) + 1);
  const clusters: ClusterPlan[] = [];
  for (const cluster of await Array.fromAsync(session.umpire.clusters.all({ customerId: id, sort: 'name' })))
    clusters.push(await planCluster(session, cluster.id, flags));
  return {
    allowed: clusters.every(({ allowed }) => allowed),
    findings: clusters.flatMap(({ findings }) => findings),
    clusters,
    arbiters: await arbitersOf(session, id),
    access: [...byNoun].map(([noun, count]) => counted(count, noun)),
  };
};

const clusterText = ({ cluster: { name }, offboarding: job, allowed, findings }: ClusterPlan): string =>
  job
    ? planSummary(name, job.plan)
    : [`${name}: ${allowed ? 'It has no vote.' : 'Refused.'}`, findingsText(findings)].join('\n').trimEnd();

export const customerPlanText = (name: string, plan: CustomerPlan, erases: boolean | undefined): string => {
  const { allowed, clusters, arbiters, access } = plan;
  if (!allowed)
    return [
      `${name} cannot be removed now. Nothing was changed.`,
      ...clusters.filter((cluster) => !cluster.allowed).map((cluster) => indented(clusterText(cluster))),
      'For a cluster of four or more with a dead node, run "umpire remove CLUSTER --absent NODE" first. For one that no longer exists, run "umpire forget CLUSTER".',
    ].join('\n');
  const ofClusters = [
    `Take the vote away from ${counted(clusters.length, 'cluster')}, and remove Umpire from the nodes, except for an SSH key that you supplied:`,
    ...clusters.map((cluster) => indented(clusterText(cluster))),
  ];
  return [
    ...(clusters.length > 0 ? ofClusters : []),
    ...(access.length > 0 ? [`Delete ${access.join(', ')}.`] : []),
    ...arbiters.map((arbiter) => `Stop the qnetd of ${name} on ${oneLine(arbiter.name)}, and delete its key.`),
    erases ? `Erase ${name} with its history. Only a backup can bring it back.` : `Delete ${name}. Its history stays.`,
  ].join('\n');
};

/** The steps and the diff of each cluster. */
export const customerPlanDetails = ({ clusters }: CustomerPlan): string =>
  clusters
    .flatMap(({ cluster, offboarding: job }) => (job ? `${cluster.name}:\n${planDetails(job.plan)}` : []))
    .join('\n\n');
