import ipaddr from 'ipaddr.js';

/** An address as a number, so that different notations are equal and prefixes can be compared. */
export interface IpAddress {
  readonly family: 4 | 6;
  readonly value: bigint;
}

const BITS = { 4: 32, 6: 128 } as const;
/** The last 32 bits may be written as an IPv4 address. */
const IPV6 = /^((?:[0-9a-f]{0,4}:){2,8})(?:([\d.]{7,15})|[0-9a-f]{0,4})$/i;

/**
 * Four decimal numbers without leading zeros, or IPv6 without a zone. ipaddr.js alone also takes the octal, hexadecimal and short forms
 * of IPv4, which programs read in different ways. @returns null for anything else
 */
export const parseAddress = (text: string): ipaddr.IPv4 | ipaddr.IPv6 | null => {
  if (ipaddr.IPv4.isValidFourPartDecimal(text)) return ipaddr.IPv4.parse(text);
  const [, groups, dotted] = IPV6.exec(text) ?? [];
  if (!groups || (dotted && !ipaddr.IPv4.isValidFourPartDecimal(dotted))) return null;
  // ipaddr.js would read `::192.0.2.1` as `::ffff:192.0.2.1`.
  const six = groups === '::' && dotted ? `0${text}` : text;
  return ipaddr.IPv6.isValid(six) ? ipaddr.IPv6.parse(six) : null;
};

/** Like `parseAddress`, but IPv4-mapped IPv6 addresses (RFC 4291, 2.5.5.2) become IPv4. */
export const ipAddress = (text: string): IpAddress | null => {
  const parsed = parseAddress(text);
  if (parsed === null) return null;
  const plain = parsed instanceof ipaddr.IPv6 && parsed.isIPv4MappedAddress() ? parsed.toIPv4Address() : parsed;
  return {
    family: plain.kind() === 'ipv4' ? 4 : 6,
    value: BigInt(`0x${Uint8Array.from(plain.toByteArray()).toHex()}`),
  };
};

/** A listener on both kinds of address sees an IPv4 caller as `::ffff:192.0.2.1`. */
export const withoutMapping = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/, '');

/** The first and the last address of a prefix; null for an invalid length. */
export const prefixRange = ({ family, value }: IpAddress, length: number): readonly [bigint, bigint] | null => {
  const bits = BITS[family];
  if (!Number.isInteger(length) || length < 0 || length > bits) return null;
  const size = 1n << BigInt(bits - length);
  const first = value - (value % size);
  return [first, first + size - 1n];
};

/** Whether an address is one of these, whatever their notation. */
export const isAmong = (address: string, others: readonly string[]): boolean => {
  const asked = ipAddress(address);
  return others.map(ipAddress).some((one) => one && one.family === asked?.family && one.value === asked.value);
};

/** An address in the notation of RFC 5952. */
export const addressText = ({ family, value }: IpAddress): string =>
  ipaddr.fromByteArray([...Uint8Array.fromHex(value.toString(16).padStart(BITS[family] / 4, '0'))]).toString();
