import { addressText, ipAddress, prefixRange } from './ip-address.ts';

/** A single address, or all addresses with a prefix. */
export interface IpRange {
  readonly family: 4 | 6;
  readonly first: bigint;
  readonly last: bigint;
  /** In its one standard notation. */
  readonly text: string;
}

const RANGE = /^([0-9a-f.:]{2,45})(?:\/(0|[1-9]\d{0,2}))?$/i;

/**
 * Parses an address or a CIDR range. `192.0.2.7/24` is refused, because it may mean the address or its network.
 * @returns null for anything else
 */
export const ipRange = (text: string): IpRange | null => {
  const [, written = '', length] = RANGE.exec(text) ?? [];
  const address = ipAddress(written);
  if (address === null) return null;
  const { family, value: first } = address;
  if (length === undefined) return { family, first, last: first, text: addressText(address) };
  const isMapped = family === 4 && written.includes(':');
  const range = isMapped ? null : prefixRange(address, Number(length));
  if (range?.[0] !== first) return null;
  const [, last] = range;
  return { family, first, last, text: addressText(address) + (last === first ? '' : `/${length}`) };
};

/** The valid addresses and ranges among these, sorted, each once and in its standard notation. */
export const standardRanges = (texts: readonly string[]): string[] =>
  [...new Set(texts.flatMap((text) => ipRange(text)?.text ?? []))].toSorted();

/** Whether an address is one of these addresses or in one of these ranges, whatever their notation. */
export const isWithin = (address: string, ranges: readonly string[]): boolean => {
  const asked = ipAddress(address);
  if (asked === null) return false;
  const { family, value } = asked;
  return ranges.map(ipRange).some((range) => range?.family === family && range.first <= value && value <= range.last);
};

/** Whether two addresses or ranges have an address in common. */
export const overlaps = (one: string, other: string): boolean => {
  const a = ipRange(one);
  const b = ipRange(other);
  return a !== null && a.family === b?.family && a.first <= b.last && b.first <= a.last;
};
