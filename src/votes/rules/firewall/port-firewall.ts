import type { FirewallTrace } from '../../../inventory/clusters/rules/firewall-trace.ts';
import type { Drop, PossibleDrop, Translation } from '../../../kernel/findings/closed-ports.ts';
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

/**
 * Names the arbiter by its address, which a customer knows from corosync.conf, unlike its name.
 * @param customer null for the shared qnetd
 */
export const firewallCommand = (arbiterAddress: string, customer: string | null): string =>
  `umpire firewall ${quoted(arbiterAddress)}${customer === null ? '' : ` --customer ${quoted(customer)}`}`;

export const admitCommand = ({ command }: PortFirewall, addresses: readonly string[]): string =>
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

/** The outside addresses on which a vote depends, and that the operator has not declared fixed (invariant 34). */
export const findTranslation = (firewall: PortFirewall, nodes: readonly ConnectingNode[]): Translation | null => {
  const { port, admit } = firewall;
  const undeclared = translatedAddresses(nodes).filter((address) => !isWithin(address, admit));
  if (undeclared.length === 0) return null;
  const addresses = undeclared.slice(0, MAX_NAMED);
  return { port, addresses, command: admitCommand(firewall, addresses), offCommand: offCommand(firewall) };
};

/** A node that cannot connect, by its name. */
export interface TracedNode {
  readonly name: string;
  readonly trace: FirewallTrace;
}

const addressesIn = (nodes: readonly TracedNode[]): string[] =>
  [...new Set(nodes.flatMap(({ trace }) => ('addresses' in trace ? trace.addresses : [])))].toSorted();

const namesOf = (nodes: readonly TracedNode[]): string[] => nodes.map(({ name }) => name);

/** Which address the firewall drops, and how to admit it. Certain results come first. @returns null if none was seen */
export const findDrop = (firewall: PortFirewall, nodes: readonly TracedNode[]): Drop | null => {
  const dropped = nodes.filter(({ trace }) => trace.result === 'dropped');
  const confirmed = dropped.length > 0;
  const affected = confirmed ? dropped : nodes.filter(({ trace }) => trace.result === 'suspected');
  if (affected.length === 0) return null;
  const addresses = addressesIn(affected);
  return {
    port: firewall.port,
    addresses,
    confirmed,
    offCommand: offCommand(firewall),
    ...((confirmed || addresses.length === 1) && { command: admitCommand(firewall, addresses) }),
    detail: { nodes: namesOf(affected), firewallCommand: firewall.command },
  };
};

/** For nodes whose packets have not been traced. */
export const possibleDrop = (firewall: PortFirewall, nodes: readonly TracedNode[]): PossibleDrop => ({
  port: firewall.port,
  offCommand: offCommand(firewall),
  detail: { nodes: namesOf(nodes) },
});
