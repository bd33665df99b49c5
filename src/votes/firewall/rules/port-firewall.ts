import type { FirewallTrace } from '../../../inventory/clusters/rules/firewall-trace.ts';
import type { Params } from '../../../kernel/finding.ts';
import { isWithin } from '../../../kernel/ip-range.ts';
import { quoted } from '../../../kernel/shell-word.ts';

/** Umpire's firewall for the port of a qnetd. */
export interface PortFirewall {
  readonly port: number;
  /** The addresses and ranges that the operator has declared fixed. */
  readonly admit: readonly string[];
  /** The command that changes it, without options for the change. */
  readonly command: string;
}

/** The message and the parameters of a finding. */
export interface Explanation {
  readonly message: string;
  readonly params: Params;
}

/**
 * Names the arbiter by its address, which a customer knows from corosync.conf, unlike its name.
 * @param customer null for the shared qnetd
 */
export const firewallCommand = (arbiterAddress: string, customer: string | null): string =>
  `umpire firewall ${quoted(arbiterAddress)}${customer === null ? '' : ` --customer ${quoted(customer)}`}`;

const admitCommand = ({ command }: PortFirewall, addresses: readonly string[]): string =>
  `${command} --admit ${addresses.join(',')}`;
const offCommand = ({ command }: PortFirewall): string => `${command} --off`;

/** A node as the arbiter sees it. */
export interface ConnectingNode {
  /** The addresses of its own interfaces; empty if they are not known. */
  readonly own: readonly string[];
  /** The address from which its device last connected. */
  readonly wayIn: string | null;
}

/** The outside addresses of nodes behind an address translation. */
export const translatedAddresses = (nodes: readonly ConnectingNode[]): string[] => {
  const outside = nodes.flatMap(({ own, wayIn }) => (wayIn && own.length > 0 && !isWithin(wayIn, own) ? [wayIn] : []));
  return [...new Set(outside)].toSorted();
};

/** A message names no more addresses than this. */
const MAX_NAMED = 20;

/** Warns if a vote depends on an outside address that the operator has not declared fixed (invariant 34). */
export const explainTranslation = (
  firewall: PortFirewall,
  nodes: readonly ConnectingNode[],
): (Explanation & { readonly addresses: readonly string[] }) | null => {
  const { port, admit } = firewall;
  const undeclared = translatedAddresses(nodes).filter((address) => !isWithin(address, admit));
  if (undeclared.length === 0) return null;
  const addresses = undeclared.slice(0, MAX_NAMED);
  const commands = { command: admitCommand(firewall, addresses), offCommand: offCommand(firewall) };
  return {
    message: `Nodes reach port ${port} of the arbiter through an address translation (NAT), from ${addresses.join(', ')}. If that address changes, Umpire's firewall drops them, and they have no vote until somebody admits the new one. If it can change, switch the firewall off: \`${commands.offCommand}\`. If it is fixed, confirm that: \`${commands.command}\`.`,
    params: { port, addresses, ...commands },
    addresses,
  };
};

/** A node that cannot connect, by its name. */
export interface TracedNode {
  readonly name: string;
  readonly trace: FirewallTrace;
}

const addressesIn = (nodes: readonly TracedNode[]): string[] =>
  [...new Set(nodes.flatMap(({ trace }) => ('addresses' in trace ? trace.addresses : [])))].toSorted();

const namesOf = (nodes: readonly TracedNode[]): string => nodes.map(({ name }) => name).join(' and ');

/** Says which address the firewall drops, and how to admit it. Certain results come first. @returns null if none was seen */
export const explainDrop = (firewall: PortFirewall, nodes: readonly TracedNode[]): Explanation | null => {
  const dropped = nodes.filter(({ trace }) => trace.result === 'dropped');
  const confirmed = dropped.length > 0;
  const affected = confirmed ? dropped : nodes.filter(({ trace }) => trace.result === 'suspected');
  if (affected.length === 0) return null;
  const { port } = firewall;
  const [names, addresses, off] = [namesOf(affected), addressesIn(affected), offCommand(firewall)];
  const listed = addresses.join(', ');
  const params = { port, addresses, confirmed, offCommand: off };
  const orOff = `If the site's address can change again, switch the firewall off instead: \`${off}\`.`;
  if (confirmed || addresses.length === 1) {
    const command = admitCommand(firewall, addresses);
    const found = confirmed
      ? `drops ${names}, whose connections to port ${port} come from ${listed}. To admit ${addresses.length > 1 ? 'these addresses' : 'that address'}, run`
      : `drops ${listed}, which keeps trying port ${port} while ${names} cannot connect. That is probably the site's new address, but no test from a node has confirmed it. If it is, run`;
    return {
      message: `Umpire's own firewall on the arbiter ${found} \`${command}\`. ${orOff}`,
      params: { ...params, command },
    };
  }
  const candidates =
    addresses.length > 0
      ? `Several dropped addresses keep trying port ${port}, and it is not known which is the site's: ${listed}.`
      : `A dropped address keeps trying port ${port}, but is not shown, because it may belong to another customer.`;
  return {
    message: `Umpire's own firewall on the arbiter probably drops ${names}. ${candidates} Look up the site's outside address, and add it with --admit to \`${firewall.command}\`. ${orOff}`,
    params,
  };
};

/** For nodes whose packets have not been traced. */
export const explainPossibleDrop = (firewall: PortFirewall, nodes: readonly TracedNode[]): Explanation => {
  const [{ port }, off] = [firewall, offCommand(firewall)];
  return {
    message: `Umpire's own firewall on the arbiter may be dropping ${namesOf(nodes)}: port ${port} admits only known addresses, and the site's address may have changed. Umpire has not seen the new one yet. To open the port now, run \`${off}\`.`,
    params: { port, offCommand: off },
  };
};
