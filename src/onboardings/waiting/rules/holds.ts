import { error, type Finding } from '../../../kernel/finding.ts';
import { isComplete, type Group, type WaitingHost } from './groups.ts';

/** A node of a cluster that is registered for the same customer. */
export interface RecordedNode {
  readonly clusterId: string;
  readonly clusterName: string;
  readonly via: string | null;
  readonly fingerprint: string | null;
}

/** qnetd's certificates ignore letter case. */
const isSameName = (one: string | null, other: string | null): boolean => one?.toLowerCase() === other?.toLowerCase();

/** The record that an onboarding has made of these very hosts. */
export const ownRecordOf = ({ hosts }: Group<WaitingHost>, recorded: readonly RecordedNode[]): string | null =>
  recorded.find(({ via }) => via === hosts[0].id)?.clusterId ?? null;

export const claimChanged = (name: string): Finding => error('waiting_cluster_held', name, { reason: 'changed' });

/**
 * Why a person has to look at this cluster by itself; null if it can be approved with the others.
 * @param groups all that wait for this customer
 */
export const holdOf = (
  group: Group<WaitingHost>,
  groups: readonly Group<WaitingHost>[],
  recorded: readonly RecordedNode[],
): Finding | null => {
  const { name, hosts, members } = group;
  if (hosts.some(({ isSuspended }) => isSuspended))
    return error('waiting_cluster_held', name ?? hosts[0].hostname, { reason: 'suspended' });
  if (name === null) return null;
  // A cluster that was registered for its plan still only waits. If it counted, whoever was first would keep the name.
  const waitingIds = groups.map((one) => ownRecordOf(one, recorded));
  const existing = recorded.filter(({ clusterId }) => !waitingIds.includes(clusterId));
  const keys = [...hosts.map(({ fingerprint }) => fingerprint), ...members.flatMap(({ seenKeys }) => seenKeys)];
  const joined = existing.find(({ fingerprint }) => fingerprint !== null && keys.includes(fingerprint));
  const named = existing.find(({ clusterName }) => isSameName(clusterName, name));
  const taken = joined ?? named;
  const own = ownRecordOf(group, recorded);
  const removal = own ? `umpire remove ${own}` : hosts.map(({ id }) => `umpire tunnels delete ${id}`).join('; ');
  const from = hosts[0].outsideAddress ?? hosts[0].hostname;
  if (taken) {
    const { clusterId, clusterName: cluster } = taken;
    return error('waiting_cluster_held', name, {
      reason: joined ? 'member' : 'name',
      clusterId,
      cluster,
      removal,
      from,
    });
  }
  const hasRival = groups.some((other) => other !== group && isComplete(other) && isSameName(other.name, name));
  return hasRival ? error('waiting_cluster_held', name, { reason: 'twice', removal, from }) : null;
};
