import { randomBytes, randomInt, randomUUIDv7 as systemUUIDv7 } from 'node:crypto';
import { Secret } from './secret.ts';

/*
 * The only source of random values. A job creates its random values at the start and keeps them, so that a repeated step uses the same.
 */

/** The functions of `node:crypto` that everything here draws from. */
export interface RandomSource {
  bytes(size: number): Buffer;
  int(min: number, max: number): number;
  uuid(): string;
}

const SYSTEM: RandomSource = { bytes: randomBytes, int: randomInt, uuid: systemUUIDv7 };

let source = SYSTEM;
let last = '';

/**
 * For a simulation, whose runs must repeat. The whole process draws from this source until the result is disposed of. No setting leads
 * here. The last id is forgotten each time, because the other source may have another clock.
 */
export const drawFrom = (other: RandomSource): Disposable => {
  [source, last] = [other, ''];
  return { [Symbol.dispose]: () => void ([source, last] = [SYSTEM, '']) };
};

/** The last group of a UUID: 48 bits, all of them random. */
const TAIL_DIGITS = 12;
const TAIL_END = 2 ** 48;
const LONGEST_STRIDE = 2 ** 24;

/** An id that follows this one at a random distance; null if its last group would overflow. */
const after = (id: string): string | null => {
  const tail = Number.parseInt(id.slice(-TAIL_DIGITS), 16) + source.int(1, LONGEST_STRIDE);
  return tail < TAIL_END ? id.slice(0, -TAIL_DIGITS) + tail.toString(16).padStart(TAIL_DIGITS, '0') : null;
};

/**
 * A new UUID version 7 (RFC 9562), which sorts by creation time. Within a millisecond the order would be random, so an id that does not sort
 * after the last one is replaced by the last one plus a random number (RFC 9562, 6.2, method 2).
 */
export const randomUUIDv7 = (): string => {
  let id = source.uuid();
  while (id <= last) id = after(last) ?? source.uuid();
  last = id;
  return id;
};

/** The raw material of a certificate's serial number. */
export const randomSerialBytes = (): Buffer => source.bytes(18);

const TOKEN_BYTES = 32;

/**
 * The secret part of an access token: 256 random bits as 64 hexadecimal digits. Hexadecimal digits
 * cannot be confused with the separators in a token.
 */
export const randomTokenSecret = (): Secret => new Secret(source.bytes(TOKEN_BYTES).toString('hex'));

/** A key of AES-256 as base64, as `kek` files hold it. */
export const randomKek = (): Secret => new Secret(source.bytes(32).toString('base64'));

/** A nonce of AES-GCM: 96 bits (NIST SP 800-38D, 5.2.1.1 recommends exactly this length). */
export const randomNonce = (): Uint8Array => source.bytes(12);

/** 128 random bits in hexadecimal, which no output can contain by accident or on purpose. */
export const randomNonceText = (): string => source.bytes(16).toString('hex');

/** A number from 0 to 1 (exclusive), for pauses that should not all end at once. */
export const randomFraction = (): number => source.bytes(4).readUInt32BE() / 2 ** 32;

/** Different whole numbers from `min` up to, but not including, `max`. */
export const distinctRandomInts = (count: number, min: number, max: number): number[] => {
  const drawn = new Set<number>();
  while (drawn.size < count) drawn.add(source.int(min, max));
  return [...drawn];
};

/** A key that signs webhooks, as Standard Webhooks writes it: `whsec_` and 256 random bits in base64. */
export const randomWebhookSecret = (): Secret => new Secret(`whsec_${source.bytes(32).toString('base64')}`);
