interface Addressed {
  readonly address: string;
  readonly voteAddress: string | null;
}

/** The address that nodes dial, and have in corosync.conf. */
export const voteAddressOf = ({ address, voteAddress }: Addressed): string => voteAddress ?? address;

/** If so, logging in to the host says nothing about where the nodes arrive. */
export const hasSeparateVoteAddress = (arbiter: Addressed): boolean => voteAddressOf(arbiter) !== arbiter.address;

const LOOPBACK = /^(.+\.)?localhost$|^(::ffff:)?(127(\.\d+){3}|0\.0\.0\.0)$|^[0:]*:0*1?$/;

/** On a node, such an address means the node itself. Where other names lead, only the node can tell. */
export const isLoopback = (address: string): boolean => LOOPBACK.test(address);

/** Another port at which a customer's nodes reach their qnetd. The arbiter tells customers apart by the addresses that they come from. */
export interface Redirect {
  readonly port: number;
  /** The addresses and ranges that a person has declared fixed (invariant 34). */
  readonly sources: readonly string[];
  /** Whether it stays only for the clusters that have not gone back to the qnetd's own port. */
  readonly isEnding: boolean;
}

interface Ported {
  readonly port: number;
  readonly redirect: Redirect | null;
}

/** The port that nodes are to dial. */
export const votePortOf = ({ port, redirect }: Ported): number => (redirect?.isEnding === false ? redirect.port : port);

/** All ports that lead to the instance. */
export const portsOf = ({ port, redirect }: Ported): number[] => (redirect ? [port, redirect.port] : [port]);
