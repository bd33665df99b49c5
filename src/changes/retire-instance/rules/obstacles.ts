import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { error, type Finding } from '../../../kernel/finding.ts';

/** @param clusters the names of the clusters that are registered for the instance */
export const stillUsed = (arbiter: string, clusters: readonly string[]): Finding | null => {
  if (clusters.length === 0) return null;
  const named = `${clusters.slice(0, 5).join(', ')}${clusters.length > 5 ? ' …' : ''}`;
  const message = `This qnetd instance of "${arbiter}" still has clusters: ${named}. First offboard and delete them, or move them.`;
  return error('instance_in_use', arbiter, message, { clusters: clusters.slice(0, 20) });
};

/** Clients that belong to no registered cluster, but have a certificate of this instance. */
export const connectedFindings = (arbiter: string, { status }: ArbiterFacts): Finding[] => {
  const clients = status.kind === 'known' ? status.value.connectedClients : 0;
  if (clients === 0) return [];
  const message = `${clients} clients are still connected to this qnetd instance of "${arbiter}". "umpire restart-safe" lists their clusters.`;
  return [error('instance_in_use', arbiter, message, { clients })];
};
