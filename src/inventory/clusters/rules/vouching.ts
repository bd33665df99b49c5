import { error, warning, type Finding } from '../../../kernel/finding.ts';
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
export const strangerAt = (address: string, node: ListedNode, member: string): Finding => {
  const message = `The host that the service reaches at ${address} is not ${labelOf(node)}: it has another SSH host key than ${member} sees at that node's ring address. The service did not log in to it.`;
  return warning('stranger_at_address', address, message, { nodeId: node.nodeId });
};

/** For a stranger that has the node's host key, and so was found out only after a login. */
export const cloneAt = (address: string, node: ListedNode, member: string): Finding => {
  const message = `The host that the service reaches at ${address} has the SSH host key of ${labelOf(node)}, but is not in one running cluster with ${member}. It is probably a clone. The service changed nothing on it.`;
  return warning('stranger_at_address', address, message, { nodeId: node.nodeId });
};

const reasonFor = (node: ListedNode, member: string): string => {
  if (!node.isMember) return `${member} does not have it as a running member now`;
  if (node.hostKeys.length === 0) return `${member} gets no SSH host key from its ring addresses`;
  return 'the addresses that its cluster knows lead the service to other hosts, or nowhere';
};

/** @param how the way to name a node in this request */
export const notVouched = (node: ListedNode, member: string, how: string): Finding => {
  const message = `The service cannot tell which host is ${labelOf(node)}, because ${reasonFor(node, member)}. Name the SSH address of that node yourself: ${how}.`;
  return error('node_not_vouched', labelOf(node), message, { nodeId: node.nodeId });
};
