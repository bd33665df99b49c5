import { verify } from 'node:crypto';
import type { SubjectKey } from '../rules/order.ts';
import { judgeRequest, MAX_REQUEST_BYTES } from '../rules/request-rules.ts';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { decode, encode, isContextZero, isZero, oidOf, partsOf, wholeBytesOf, type Asn1 } from './asn1.ts';
import { decodePem } from '../../platform/crypto/pem.ts';
import { parsePublicKey, subjectKey, type ParsedPublicKey } from './public-key.ts';

/** The supported signature algorithms for requests (RFC 4055 and RFC 5758). None uses SHA-1 or has parameters that the requester chooses. */
const DIGESTS: ReadonlyMap<string, { readonly family: 'rsa' | 'ec'; readonly digest: string }> = new Map([
  ['1.2.840.113549.1.1.11', { family: 'rsa', digest: 'sha256' }],
  ['1.2.840.113549.1.1.12', { family: 'rsa', digest: 'sha384' }],
  ['1.2.840.113549.1.1.13', { family: 'rsa', digest: 'sha512' }],
  ['1.2.840.10045.4.3.2', { family: 'ec', digest: 'sha256' }],
  ['1.2.840.10045.4.3.3', { family: 'ec', digest: 'sha384' }],
  ['1.2.840.10045.4.3.4', { family: 'ec', digest: 'sha512' }],
]);

/** The three parts of a request (RFC 2986, 4.2), and the public key from the first one. */
interface RequestParts {
  readonly signedBytes: Buffer;
  readonly spki: Buffer;
  readonly algorithm: string;
  readonly signature: Buffer;
}

const PEM_LABELS = ['CERTIFICATE REQUEST', 'NEW CERTIFICATE REQUEST'];

/**
 * Reads ONLY the public key from a PKCS#10 certificate request. The requested name, extensions and attributes are ignored: they come from
 * the profile.
 * @param request DER, or PEM as text
 * @param subject the subject of a finding
 * @returns the key; or one finding: `request_too_large`, `pem_unreadable`, `request_unreadable`, `key_unreadable`, or the broken rule of
 *   `certificates/rules/request-rules.ts`
 */
export const readRequest = (request: Uint8Array | string, subject: string): Result<SubjectKey> => {
  // Checked before any parser runs. PEM is a third longer than its bytes, and may have text around it.
  if (request.length > 2 * MAX_REQUEST_BYTES) return tooLarge(subject);
  const der = typeof request === 'string' ? decodePem(request, PEM_LABELS, subject) : succeed(request);
  if (!der.ok) return der;
  if (der.value.length > MAX_REQUEST_BYTES) return tooLarge(subject);
  const parts = requestParts(der.value);
  if (parts === null) return fail(error('request_unreadable', subject));
  const key = parsePublicKey(parts.spki);
  if (key === null) return fail(error('key_unreadable', subject, { reason: 'key-of-request' }));
  const presented = {
    sizeBytes: der.value.length,
    key: key.reading,
    provesPossession: () => provesPossession(parts, key),
  };
  const refusal = judgeRequest(presented, subject);
  return refusal === null ? succeed(subjectKey(key)) : fail(refusal);
};

const tooLarge = (subject: string) => fail(error('request_too_large', subject, { maxBytes: MAX_REQUEST_BYTES }));

const requestParts = (der: Uint8Array): RequestParts | null => {
  const [signed, algorithmIdentifier, signatureBits, ...more] = partsOf(decode(der)) ?? [];
  const spki = publicKeyInfo(signed);
  const algorithm = oidOf(partsOf(algorithmIdentifier)?.[0]);
  const signature = wholeBytesOf(signatureBits);
  if (signed === undefined || spki === null || algorithm === null || signature === null || more.length > 0) return null;
  return { signedBytes: encode(signed), spki: encode(spki), algorithm, signature };
};

/** RFC 2986, 4.1: version 0, subject, public key and attributes. OpenSSL and NSS write the attributes even if there are none. */
const publicKeyInfo = (signed: Asn1 | undefined): Asn1 | null => {
  const [version, subject, spki, ...attributes] = partsOf(signed) ?? [];
  const isShaped = isZero(version) && partsOf(subject) !== null && partsOf(spki) !== null;
  return isShaped && spki !== undefined && attributes.length <= 1 && attributes.every(isContextZero) ? spki : null;
};

const provesPossession = ({ signedBytes, algorithm, signature }: RequestParts, key: ParsedPublicKey): boolean => {
  const scheme = DIGESTS.get(algorithm);
  if (scheme === undefined || scheme.family !== key.reading.kind) return false;
  try {
    return verify(scheme.digest, signedBytes, key.keyObject, signature);
  } catch {
    return false;
  }
};
