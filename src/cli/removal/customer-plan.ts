import type { CustomerRemovalPlan } from '../../../client/umpire.ts';
import { planDetails, planSummary } from '../jobs/plan-text.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';

export type ClusterPlan = CustomerRemovalPlan['clusters'][number];

const clusterText = ({ name, offboarding, allowed, findings }: ClusterPlan): string =>
  offboarding
    ? planSummary(name, offboarding)
    : [`${name}: ${allowed ? 'It has no vote.' : 'Refused.'}`, findingsText(findings)].join('\n').trimEnd();

export const customerPlanText = (name: string, plan: CustomerRemovalPlan, erases: boolean | undefined): string => {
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
    ...(access.length > 0 ? [`Delete ${access.map(({ count, noun }) => counted(count, noun)).join(', ')}.`] : []),
    ...arbiters.map((arbiter) => `Stop the qnetd of ${name} on ${oneLine(arbiter.name)}, and delete its key.`),
    erases ? `Erase ${name} with its history. Only a backup can bring it back.` : `Delete ${name}. Its history stays.`,
  ].join('\n');
};

/** The steps and the diff of each cluster. */
export const customerPlanDetails = ({ clusters }: CustomerRemovalPlan): string =>
  clusters
    .flatMap(({ name, offboarding }) => (offboarding ? `${name}:\n${planDetails(offboarding)}` : []))
    .join('\n\n');
