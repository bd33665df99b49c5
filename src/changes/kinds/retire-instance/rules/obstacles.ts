import type { ArbiterFacts } from '../../../../corosync/facts/arbiter-facts.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';

/** @param clusters the names of the clusters that are registered for the instance */
export const stillUsed = (arbiter: string, clusters: readonly string[]): Finding | null => {
  if (clusters.length === 0) return null;
  return error('instance_in_use', arbiter, { reason: 'registered', clusters: clusters.slice(0, 20) });
};

/** Clients that belong to no registered cluster, but have a certificate of this instance. */
export const connectedFindings = (arbiter: string, { status }: ArbiterFacts): Finding[] => {
  const clients = status.kind === 'known' ? status.value.connectedClients : 0;
  if (clients === 0) return [];
  return [error('instance_in_use', arbiter, { reason: 'connected', clients })];
};
