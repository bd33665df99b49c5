import { isWithin } from '../../../kernel/ip-range.ts';

/** Each site has these for itself (RFC 1918, 6598, 3927, 4193). */
const PRIVATE = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', '169.254.0.0/16', 'fc00::/7'];
const LOOPBACK = ['127.0.0.0/8', '::1'];

/**
 * The addresses of a node from which it may reach the arbiter. Behind a jump host or a tunnel, a private address means something only in
 * its own site: at the arbiter it may be anybody's (invariant 33).
 */
export const sourceAddresses = (addresses: readonly string[], isRouted = false): readonly string[] =>
  isRouted ? addresses.filter((address) => !isWithin(address, [...PRIVATE, ...LOOPBACK])) : addresses;
