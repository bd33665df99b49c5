import { error, type Finding } from '../../kernel/finding.ts';
import type { REFUSED_KEYS } from '../../kernel/findings/issuing.ts';

/** A parsed public key. Curves have OpenSSL's names. */
export type PublicKeyReading =
  | { readonly kind: 'rsa'; readonly modulusBits: number; readonly modulusIsOdd: boolean; readonly exponent: bigint }
  | { readonly kind: 'ec'; readonly curve: string; readonly pointIsUncompressed: boolean }
  | { readonly kind: 'other'; readonly name: string };

/** The part of a certificate request that is used. Its subject, extensions and attributes are never read. */
export interface PresentedRequest {
  readonly sizeBytes: number;
  readonly key: PublicKeyReading;
  /** Whether the request is signed with its own key. Called last, because an oversized key is slow to check. */
  readonly provesPossession: () => boolean;
}

/** A request for an RSA-4096 key is about 1.7 kB. The limit applies before parsing, because the parser could be attacked. */
export const MAX_REQUEST_BYTES = 16 * 1_024;

const CURVES: readonly string[] = ['prime256v1', 'secp384r1'];
const MIN_EXPONENT = 65_537n;
const MAX_EXPONENT = 0xffff_ffffn;

/** Rules for public keys, in the order of checking. NSS only supports RSA and ECDSA here; it refuses Ed25519 (NSS 3.87). */
const brokenRule = (key: PublicKeyReading): keyof typeof REFUSED_KEYS | null => {
  if (key.kind === 'other') return 'key_kind_refused';
  if (key.kind === 'ec') {
    if (!CURVES.includes(key.curve)) return 'curve_refused';
    // RFC 5480, 2.2: the form that every implementation must support, and that NSS writes.
    return key.pointIsUncompressed ? null : 'point_compressed';
  }
  if (key.modulusBits < 2_048) return 'rsa_key_too_short';
  if (key.modulusBits > 4_096) return 'rsa_key_too_long';
  if (!key.modulusIsOdd) return 'rsa_modulus_even';
  // NIST SP 800-89, 5.3.3: odd and at least 2^16 + 1. More than 32 bits would only make verification slower.
  const isAllowed = key.exponent % 2n === 1n && key.exponent >= MIN_EXPONENT && key.exponent <= MAX_EXPONENT;
  return isAllowed ? null : 'rsa_exponent_refused';
};

/**
 * Decides whether a certificate may be issued for the key of a request.
 * @param subject the subject of the finding
 * @returns a finding for the first broken rule, or null
 */
export const judgeRequest = (request: PresentedRequest, subject: string): Finding | null => {
  if (request.sizeBytes > MAX_REQUEST_BYTES)
    return error('request_too_large', subject, { maxBytes: MAX_REQUEST_BYTES });
  const refusal = judgePublicKey(request.key, subject);
  if (refusal !== null) return refusal;
  if (request.provesPossession()) return null;
  return error('possession_not_proven', subject);
};

/** Applies the same rules to a public key without a request, for example one that this service generated or recorded earlier. */
export const judgePublicKey = (key: PublicKeyReading, subject: string): Finding | null => {
  const code = brokenRule(key);
  return code && error(code, subject);
};
