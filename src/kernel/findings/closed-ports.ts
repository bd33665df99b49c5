import type { Detail } from './declaration.ts';

/** The port that Umpire's own firewall guards, and the command that switches the firewall off. */
interface Guarded {
  readonly port: number;
  readonly offCommand: string;
}

/** Nodes that connect through an address translation. */
export interface Translation extends Guarded {
  readonly addresses: readonly string[];
  /** Declares the addresses fixed. */
  readonly command: string;
}

export const describeTranslation = ({ port, addresses, command, offCommand }: Translation): string =>
  `Nodes reach port ${port} of the arbiter through an address translation (NAT), from ${addresses.join(', ')}. If that address changes, Umpire's firewall drops them, and they have no vote until somebody admits the new one. If it can change, switch the firewall off: \`${offCommand}\`. If it is fixed, confirm that: \`${command}\`.`;

/** Nodes that cannot connect, and whose packets have not been traced. */
export interface PossibleDrop extends Guarded {
  readonly detail: { readonly nodes: readonly string[] };
}

export const describePossibleDrop = ({ port, offCommand, detail }: PossibleDrop): string =>
  `Umpire's own firewall on the arbiter may be dropping ${detail.nodes.join(' and ')}: port ${port} admits only known addresses, and the site's address may have changed. Umpire has not seen the new one yet. To open the port now, run \`${offCommand}\`.`;

/** Nodes that cannot connect, and the addresses that the firewall was seen to drop. */
export interface Drop extends Guarded {
  readonly addresses: readonly string[];
  /** A test from a node has shown that the addresses are the site's. */
  readonly confirmed: boolean;
  /** Admits the addresses. Missing if it is not known which one is the site's. */
  readonly command?: string;
  readonly detail: { readonly nodes: readonly string[]; readonly firewallCommand: string };
}

const whatIsDropped = ({ port, addresses, confirmed, command, detail }: Drop): string => {
  const names = detail.nodes.join(' and ');
  const listed = addresses.join(', ');
  if (confirmed)
    return `drops ${names}, whose connections to port ${port} come from ${listed}. To admit ${addresses.length > 1 ? 'these addresses' : 'that address'}, run \`${command}\`.`;
  if (command)
    return `drops ${listed}, which keeps trying port ${port} while ${names} cannot connect. That is probably the site's new address, but no test from a node has confirmed it. If it is, run \`${command}\`.`;
  const candidates =
    addresses.length > 0
      ? `Several dropped addresses keep trying port ${port}, and it is not known which is the site's: ${listed}.`
      : `A dropped address keeps trying port ${port}, but is not shown, because it may belong to another customer.`;
  return `probably drops ${names}. ${candidates} Look up the site's outside address, and add it with --admit to \`${detail.firewallCommand}\`.`;
};

export const describeDrop = (drop: Drop): string =>
  `Umpire's own firewall on the arbiter ${whatIsDropped(drop)} If the site's address can change again, switch the firewall off instead: \`${drop.offCommand}\`.`;

const OPEN_IT = 'Open it for the nodes in every firewall between them.';

const CONNECT_FAILURES = {
  'timed-out': `the connection timed out. ${OPEN_IT}`,
  refused: `the connection was refused. ${OPEN_IT} Also check that the address leads to the arbiter.`,
  'no-route': `there is no route to it, or a firewall rejects the connection. Check the node's routes. ${OPEN_IT}`,
  'not-resolved': 'the name is not resolved on the node. Add it to the DNS that the node uses, or to its /etc/hosts.',
  'not-permitted': `the node's own rules do not permit the connection. ${OPEN_IT}`,
};

interface ClosedPort extends Detail {
  readonly address: string;
  readonly port: number;
  /** `detail` is the node's error for `other`, and what is known about the drop for `umpire-firewall`. */
  readonly reason: keyof typeof CONNECT_FAILURES | 'other' | 'umpire-firewall';
}

const whyClosed = ({ reason, detail }: ClosedPort): string => {
  if (reason === 'other') return `${detail}. ${OPEN_IT}`;
  return reason === 'umpire-firewall' ? `the connection timed out. ${detail}` : CONNECT_FAILURES[reason];
};

const mayBeOutboundRule = ({ reason, port }: ClosedPort): boolean =>
  port !== 443 && (reason === 'timed-out' || reason === 'no-route' || reason === 'refused');

export const portClosed = (subject: string, closed: ClosedPort): string => {
  const hint = mayBeOutboundRule(closed)
    ? ' For a site that may only go out on port 443, see `umpire redirect --help`.'
    : '';
  return `${subject} cannot reach TCP port ${closed.port} of the arbiter (${closed.address}): ${whyClosed(closed)}${hint}`;
};
