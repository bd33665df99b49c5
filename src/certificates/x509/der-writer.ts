import { Tag } from '../rules/der.ts';
import { utcTime, type Instant } from '../../kernel/time.ts';
import { encode, oid } from './asn1.ts';

/**
 * Encodes one DER value: a tag, the length (at most 16,777,215) and the concatenated parts. Every certificate is written with this, so it
 * copies each part only once.
 */
export const der = (tag: number, ...parts: readonly Uint8Array[]): Buffer => {
  let length = 0;
  for (const part of parts) length += part.length;
  const octets = lengthOctets(length);
  const value = Buffer.allocUnsafe(2 + octets + length);
  value[0] = tag;
  value[1] = octets === 0 ? length : 0x80 + octets;
  if (octets > 0) value.writeUIntBE(length, 2, octets);
  let at = 2 + octets;
  for (const part of parts) {
    value.set(part, at);
    at += part.length;
  }
  return value;
};

/** How many octets follow the first one of a length: as few as possible (X.690, 10.1). */
const lengthOctets = (length: number): number => {
  if (length < 0x80) return 0;
  if (length < 0x100) return 1;
  if (length < 0x10000) return 2;
  if (length < 0x1000000) return 3;
  throw new RangeError('too long for a length in three octets');
};

/** INTEGER for a whole number of at least 0. */
export const derNumber = (value: number): Buffer => {
  const digits = value.toString(16);
  const bytes = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
  return der(Tag.integer, ...((bytes[0] ?? 0) >= 0x80 ? [Buffer.of(0)] : []), bytes);
};

export const derOid = (dotted: string): Buffer => encode(oid(dotted));

/** A certificate or a revocation list, from its signed part and the signature (RFC 5280, 4.1.1 and 5.1.1). */
export const derSigned = (tbs: Uint8Array, algorithm: Uint8Array, signature: Uint8Array): Buffer =>
  der(Tag.sequence, tbs, algorithm, der(Tag.bitString, NO_UNUSED_BITS, signature));

const NO_UNUSED_BITS = Buffer.of(0);

export const derTime = (at: Instant): Buffer => bytesOf(timeText(at));

/* Short values are strings with one character per byte, because concatenating strings is faster than concatenating buffers. */

/** A value whose content is shorter than 128 bytes. */
export const shortText = (tag: number, content: string): string => {
  if (content.length >= 0x80) throw new RangeError('too long for a length in one byte');
  return String.fromCharCode(tag, content.length) + content;
};

export const bytesOf = (text: string): Buffer => Buffer.from(text, 'latin1');

/** RFC 5280, 4.1.2.5 and 5.1.2.4: UTCTime through 2049, GeneralizedTime from 2050; whole seconds. */
export const timeText = (at: Instant): string => {
  const { year, month, day, hour, minute, second } = utcTime(at);
  const rest = `${two(year % 100)}${two(month)}${two(day)}${two(hour)}${two(minute)}${two(second)}Z`;
  return year < 2050
    ? shortText(Tag.utcTime, rest)
    : shortText(Tag.generalizedTime, two(Math.floor(year / 100)) + rest);
};

const PAIRS: readonly string[] = Array.from({ length: 100 }, (_, value) => String(value).padStart(2, '0'));
/** Two digits from a table. Slicing the text of `iso` would take 2 % of the time for a P-256 certificate. */
const two = (value: number): string => PAIRS[value] ?? '';
