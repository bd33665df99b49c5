import type { FirewallTrace } from '../../../inventory/clusters/rules/firewall-trace.ts';
import { isWithin } from '../../../kernel/ip-range.ts';
import { valueOf, type NodeEvidence, type Evidence } from '../evidence.ts';
import { isConnected, opinionOf } from '../opinion.ts';
import { clientsOf, type ClusterRule } from '../rule.ts';
import type { FirewalledNode } from '../views.ts';
import { voteError, voteInfo, voteWarning } from '../vote-finding.ts';
import { findDrop, findTranslation, possibleDrop, translatedAddresses } from './port-firewall.ts';

/** A quorate partition does not have the node, and nobody can read it. */
const isOffline = ({ reference }: Evidence, node: NodeEvidence): boolean =>
  valueOf(node.quorum) === null &&
  reference !== null &&
  opinionOf(reference) === 'quorate' &&
  !reference.members.some(({ nodeId }) => nodeId === node.nodeId);

/** Whether qnetd runs, and the node's device is not connected to it although it may be trying. */
export const isCutOff = (evidence: Evidence, node: NodeEvidence): boolean => {
  if (valueOf(evidence.clusters) === null || node.nodeId === null || node.device.kind === 'down') return false;
  const daemon = valueOf(node.device);
  if (daemon !== null && !isConnected(daemon)) return true;
  return clientsOf(evidence, node).length === 0 && !isOffline(evidence, node);
};

/** Addresses that were admitted since the trace are no longer dropped. */
const currentTrace = ({ trace }: FirewalledNode, admit: readonly string[]): FirewallTrace => {
  if (trace === null) return { result: 'unknown' };
  const isAdmitted = 'addresses' in trace && trace.addresses.some((address) => isWithin(address, admit));
  return isAdmitted ? { result: 'passed' } : trace;
};

/** Umpire's own firewall keeps no node from the arbiter. */
export const firewallDropsNoNode: ClusterRule = (evidence) => {
  const { firewall, clusterName } = evidence.inventory;
  if (!firewall) return null;
  const cutOff = evidence.nodes.flatMap((node) => {
    const known = firewall.nodes.find(({ id }) => id === node.id);
    if (!known || !isCutOff(evidence, node)) return [];
    return [{ ...known, name: node.name, trace: currentTrace(known, firewall.admit) }];
  });
  const drop = findDrop(firewall, cutOff);
  if (drop) return voteError('firewall_drops_node', clusterName, drop);
  // The alert about the vote opens before a trace can end, and should already point to the likely cause.
  const untraced = cutOff.filter((node) => node.trace.result === 'unknown' && translatedAddresses([node]).length > 0);
  if (untraced.length === 0) return null;
  return voteWarning('firewall_may_drop_node', clusterName, possibleDrop(firewall, untraced));
};

/** The vote does not depend on an outside address that may change. It is present for now, so the conformance check raises the alert. */
export const firewallAddressesAreFixed: ClusterRule = (evidence) => {
  const { firewall, clusterName } = evidence.inventory;
  // The last outside address of a node that is cut off may be the wrong one to confirm.
  if (!firewall || evidence.nodes.some((node) => isCutOff(evidence, node))) return null;
  const translation = findTranslation(firewall, firewall.nodes);
  return translation && voteInfo('firewall_behind_nat', clusterName, translation);
};
