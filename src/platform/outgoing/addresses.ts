import ipaddr from 'ipaddr.js';
import { parseAddress } from '../../kernel/ip-address.ts';

type Range = readonly [ipaddr.IPv4 | ipaddr.IPv6, number];

/** The only IPv6 block with public addresses (IANA, "IPv6 Address Space"). */
const GLOBAL_UNICAST = ipaddr.IPv6.parseCIDR('2000::/3');

/**
 * Whether an address is on the public Internet: not in IANA's special-purpose registries (RFC 6890: private, loopback, link-local, shared,
 * documentation, benchmarking, multicast, reserved …), and not one that embeds another address (IPv4-mapped, NAT64, 6to4, Teredo), which
 * could lead anywhere.
 * @param address as a resolver returns it; anything else is not public
 */
export const isPublicAddress = (address: string): boolean => {
  const parsed = parseAddress(address);
  if (parsed === null || parsed.range() !== 'unicast') return false;
  return parsed.kind() === 'ipv4' || within(parsed, GLOBAL_UNICAST);
};

/** Allowed ranges, whether public or not. */
export class AllowedRanges {
  readonly #ranges: readonly Range[];

  /** @param cidrs as `isCidr` takes them */
  constructor(cidrs: readonly string[]) {
    this.#ranges = cidrs.map((cidr) => ipaddr.parseCIDR(cidr));
  }

  has(address: string): boolean {
    const parsed = parseAddress(address);
    return parsed !== null && this.#ranges.some((range) => within(parsed, range));
  }
}

/** `10.0.0.0/8` or `fd00::/8`: an address in its usual form with a prefix length. */
export const isCidr = (text: string): boolean => {
  const [address = '', bits = '', ...more] = text.split('/');
  return more.length === 0 && /^\d{1,3}$/.test(bits) && parseAddress(address) !== null && ipaddr.isValidCIDR(text);
};

const within = (address: ipaddr.IPv4 | ipaddr.IPv6, [network, bits]: Range): boolean =>
  address.kind() === network.kind() && address.match(network, bits);
