import { createPublicKey, hash, type KeyObject } from 'node:crypto';
import type { SubjectKey } from '../rules/order.ts';
import { judgePublicKey, type PublicKeyReading } from '../rules/request-rules.ts';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { DerReader, Tag } from '../rules/der.ts';
import { decode, oidOf, partsOf, wholeBytesOf } from './asn1.ts';

/** A public key as OpenSSL reads it, with its properties. */
export interface ParsedPublicKey {
  readonly keyObject: KeyObject;
  readonly reading: PublicKeyReading;
}

const EC_PUBLIC_KEY = '1.2.840.10045.2.1';

/** OpenSSL's names for common curves (RFC 5480, 2.1.1.1; SEC 2, A.2.1). Other curves keep their object identifier. */
const CURVES: ReadonlyMap<string, string> = new Map([
  ['1.2.840.10045.3.1.7', 'prime256v1'],
  ['1.3.132.0.34', 'secp384r1'],
  ['1.3.132.0.35', 'secp521r1'],
  ['1.3.132.0.10', 'secp256k1'],
]);

/**
 * A subject key identifier: the first 160 bits of the SHA-256 of the public key's bits (RFC 7093, 2, method 1).
 * @param spki a SubjectPublicKeyInfo from OpenSSL
 * @returns 40 lower-case hexadecimal digits
 */
const keyIdOf = (spki: Uint8Array): string => {
  const parts = new DerReader(spki).inside(Tag.sequence);
  parts.skip(Tag.sequence);
  // The first byte of a BIT STRING counts its unused bits.
  return hash('sha256', parts.content(Tag.bitString).subarray(1), 'hex').slice(0, 40);
};

/**
 * Reads a SubjectPublicKeyInfo in DER, without applying any rules for keys.
 * @returns null if it cannot be read: invalid DER, a point that is not on its curve, an unknown kind of key, or explicit curve parameters
 *   instead of a named curve (which sent OpenSSL into an endless loop, CVE-2022-0778)
 */
export const parsePublicKey = (spki: Uint8Array): ParsedPublicKey | null => {
  const [algorithm, bits] = partsOf(decode(spki)) ?? [];
  const [kind, parameters] = partsOf(algorithm) ?? [];
  const publicBytes = wholeBytesOf(bits);
  const curve = oidOf(kind) === EC_PUBLIC_KEY ? oidOf(parameters) : '';
  if (publicBytes === null || curve === null) return null;
  try {
    const keyObject = createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' });
    return { keyObject, reading: readingOf(keyObject, CURVES.get(curve) ?? curve, publicBytes) };
  } catch {
    return null;
  }
};

/**
 * Checks a public key without a request, for example one that this service generated or recorded earlier.
 * @returns the key in OpenSSL's encoding; or `key_unreadable`; or the finding for a broken rule
 */
export const acceptPublicKey = (spki: Uint8Array, subject: string): Result<SubjectKey> => {
  const parsed = parsePublicKey(spki);
  if (parsed === null) return fail(error('key_unreadable', subject, { reason: 'key' }));
  const refusal = judgePublicKey(parsed.reading, subject);
  return refusal === null ? succeed(subjectKey(parsed)) : fail(refusal);
};

/** The key as OpenSSL exports it, without anything else from the request. */
export const subjectKey = ({ keyObject, reading }: ParsedPublicKey): SubjectKey => {
  const spki = keyObject.export({ type: 'spki', format: 'der' });
  return { spki, family: reading.kind === 'rsa' ? 'rsa' : 'ec', keyId: keyIdOf(spki) };
};

/**
 * Never reads `asymmetricKeyDetails` of an untrusted elliptic-curve key: for the point at infinity, that crashes the whole process
 * (`GetEcKeyDetail: Assertion failed`, seen with Node 20.20 and 24.16).
 */
const readingOf = (key: KeyObject, curve: string, publicBytes: Buffer): PublicKeyReading => {
  // SEC 1, 2.3.3: 04 and both coordinates; 02 or 03 and only one.
  if (key.asymmetricKeyType === 'ec') return { kind: 'ec', curve, pointIsUncompressed: publicBytes[0] === 4 };
  const { modulusLength, publicExponent } = key.asymmetricKeyDetails ?? {};
  if (key.asymmetricKeyType === 'rsa' && modulusLength !== undefined && publicExponent !== undefined) {
    return { kind: 'rsa', modulusBits: modulusLength, modulusIsOdd: modulusIsOdd(key), exponent: publicExponent };
  }
  return { kind: 'other', name: key.asymmetricKeyType ?? 'unknown' };
};

const modulusIsOdd = (key: KeyObject): boolean => {
  const modulus = Buffer.from(key.export({ format: 'jwk' }).n ?? '', 'base64url');
  return ((modulus.at(-1) ?? 0) & 1) === 1;
};
