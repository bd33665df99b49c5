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
