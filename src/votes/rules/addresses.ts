import type { QnetdClient } from '../../corosync/tools/qnetd-tool.ts';

const MAPPED = '::ffff:';
const IP = /^(?:[0-9]{1,3}(?:\.[0-9]{1,3}){3}|[0-9a-f:]*:[0-9a-f:.]*)$/;

/** The form in which addresses are compared. qnetd prints the IPv4 clients of its IPv6 socket with the prefix `::ffff:`. */
export const plainAddress = (address: string): string => {
  const lower = address.toLowerCase();
  return lower.startsWith(MAPPED) ? lower.slice(MAPPED.length) : lower;
};

/** Leaves out host names, because they cannot be compared with a client's address. */
export const numericAddresses = (addresses: readonly string[]): readonly string[] =>
  addresses.map(plainAddress).filter((address) => IP.test(address));

export const isVerified = ({ tls }: Pick<QnetdClient, 'tls'>): boolean => tls.active && tls.certificateVerified;

/**
 * Whether these clients look like a cluster behind an address translation: all show their certificates and come from one address. This is
 * also true of a single remaining client; then only the node itself can tell whether the client is its own.
 */
export const shareOneAddress = (clients: readonly QnetdClient[]): boolean =>
  clients.every(isVerified) && new Set(clients.map(({ address }) => plainAddress(address))).size === 1;

/** Whether the client comes from one of these addresses; null if none of them can be compared. */
export const comesFrom = ({ address }: QnetdClient, addresses: readonly string[]): boolean | null => {
  const known = numericAddresses(addresses);
  return known.length === 0 ? null : known.includes(plainAddress(address));
};

/** The address of the router through which a node last connected; null if it is not known to be behind one. */
export const outsideAddressOf = (node: {
  readonly wayIn?: string | null;
  readonly addresses: readonly string[];
}): string | null => (node.wayIn && !numericAddresses(node.addresses).includes(node.wayIn) ? node.wayIn : null);
