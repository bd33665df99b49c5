import type { Chooser } from '../../../kernel/chooser.ts';
import { isSameEndpoint, type SshEndpoint } from '../../hosts/rules/ssh-endpoint.ts';

/** A node as it was found in its cluster, and how it was reached. */
export interface FoundNode extends Required<SshEndpoint> {
  /** That of its record, which may not exist yet. */
  readonly id: string;
  readonly customerId?: string | null;
  readonly credentialId: string;
  readonly hostKeyId: string;
  /** Its SSH host key, if `hostKeyId` is still to be created. */
  readonly confirmedKey?: string;
  /** Who chose its place, with `confirmedKey`. */
  readonly chosenBy?: Chooser;
  readonly nodeId: number | null;
  readonly name: string | null;
  readonly machineId: string | null;
}

/** What a cluster says about itself. */
export interface FoundCluster {
  readonly name: string;
  readonly kind: 'pve' | 'corosync';
  readonly nodes: readonly FoundNode[];
}

/** What has to change in the records, in words; empty if they are right. */
export const recordChanges = (recorded: FoundCluster, found: FoundCluster): string[] => [
  ...(recorded.name === found.name ? [] : [`the cluster is now named "${found.name}"`]),
  ...(recorded.kind === found.kind ? [] : [`its kind is "${found.kind}"`]),
  ...found.nodes.flatMap(
    (node) =>
      nodeChange(
        recorded.nodes.find(({ id }) => id === node.id),
        node,
      ) ?? [],
  ),
  ...recorded.nodes.flatMap(({ id, address }) =>
    found.nodes.some((node) => node.id === id) ? [] : `${address} has left`,
  ),
];

const nodeChange = (
  recorded: FoundNode | undefined,
  { address, sshPort, via, hostKeyId, nodeId, name, machineId }: FoundNode,
): string | null => {
  if (!recorded) return `${address} has joined`;
  if (recorded.address !== address) return `${recorded.address} is now reached at ${address}`;
  if (!isSameEndpoint(recorded, { address, sshPort, via })) return `${address} is now reached by another port or route`;
  if (recorded.hostKeyId !== hostKeyId) return `${address} has a new SSH host key`;
  if (recorded.nodeId !== nodeId || recorded.name !== name)
    return `${address} is node ${nodeId ?? '?'} (${name ?? 'no name'})`;
  return recorded.machineId === machineId ? null : `${address} has a new machine id`;
};
