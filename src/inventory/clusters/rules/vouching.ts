import { error, warning, type Finding } from '../../../kernel/finding.ts';
import type { Unvouched } from '../../../kernel/findings/records.ts';
import type { ListedNode } from './discovery.ts';

/**
 * What answers the service at an address that a cluster has for one of its nodes. Private addresses repeat from customer to customer, so
 * only the host key that a member sees at the node's ring address tells (invariant 33).
 */
export type Standing = 'silent' | 'vouched' | 'stranger' | 'unknown';

/** @param shown the fingerprint that the service sees; null if nothing answers */
export const standingOf = ({ hostKeys }: ListedNode, shown: string | null): Standing => {
  if (shown === null) return 'silent';
  if (hostKeys.length === 0) return 'unknown';
  return hostKeys.includes(shown) ? 'vouched' : 'stranger';
};

const labelOf = ({ name, nodeId }: ListedNode): string => name ?? `node ${nodeId}`;

/** @param member the address of the node that was asked */
export const strangerAt = (address: string, node: ListedNode, member: string): Finding =>
  warning('stranger_at_address', address, { reason: 'other-key', nodeId: node.nodeId, node: labelOf(node), member });

/** For a stranger that has the node's host key, and so was found out only after a login. */
export const cloneAt = (address: string, node: ListedNode, member: string): Finding =>
  warning('stranger_at_address', address, { reason: 'clone', nodeId: node.nodeId, node: labelOf(node), member });

const reasonFor = ({ isMember, hostKeys }: ListedNode): Unvouched['reason'] => {
  if (!isMember) return 'not-running';
  return hostKeys.length === 0 ? 'no-host-key' : 'not-reached';
};

export const notVouched = (node: ListedNode, member: string, request: Unvouched['request']): Finding =>
  error('node_not_vouched', labelOf(node), { nodeId: node.nodeId, reason: reasonFor(node), member, request });

export const notCalledIn = (node: ListedNode): Finding =>
  error('node_not_called_in', labelOf(node), { nodeId: node.nodeId });
