import { createPrivateKey, createPublicKey, sign, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { acceptPublicKey } from './public-key.ts';
import type { Secret } from '../../platform/crypto/secret.ts';
import { der, derOid } from './der-writer.ts';
import { Tag } from '../rules/der.ts';

export type SignatureAlgorithm = 'rsa-sha256' | 'ecdsa-sha256' | 'ecdsa-sha384';

/** Object identifiers of RFC 4055, 5 and RFC 5758, 3.2. */
export const SIGNATURE_OIDS: Readonly<Record<SignatureAlgorithm, string>> = {
  'rsa-sha256': '1.2.840.113549.1.1.11',
  'ecdsa-sha256': '1.2.840.10045.4.3.2',
  'ecdsa-sha384': '1.2.840.10045.4.3.3',
};

/** The AlgorithmIdentifier in DER. RSA has NULL parameters (RFC 4055, 5), ECDSA has none (RFC 5758, 3.2). */
export const algorithmIdentifier = (algorithm: SignatureAlgorithm): Buffer =>
  der(Tag.sequence, derOid(SIGNATURE_OIDS[algorithm]), ...(algorithm === 'rsa-sha256' ? [der(Tag.null)] : []));

/** Signs with a CA's private key, which is in this process or in a token (`token/pkcs11-token.ts`). */
export interface Signer {
  /** SubjectPublicKeyInfo in DER. */
  readonly publicKeySpki: Uint8Array;
  readonly algorithm: SignatureAlgorithm;
  /**
   * Signs the bytes (not their digest). ECDSA signatures are in DER (RFC 3279, 2.2.3).
   * @throws SignerRefusal if it can explain the failure
   */
  sign(tbs: Uint8Array): Promise<Uint8Array>;
}

export class SignerRefusal extends Error {
  constructor(readonly findings: readonly Finding[]) {
    super(findings[0]?.code ?? 'signer_failed');
  }
}

const signInThreadPool = promisify(sign);

/**
 * Signs with a key in this process. Longer RSA keys and P-384 use libuv's thread pool, to keep the event loop free. P-256 and RSA-2048 sign
 * directly, because they take only 0.03 and 0.3 ms. Another thread would cost more than a P-256 signature itself (measured: a third of the
 * whole cost of a certificate, and an eighth with RSA-2048).
 */
const signerWith = (key: KeyObject, publicKeySpki: Uint8Array): Signer => {
  const algorithm = algorithmOf(key);
  const digest = algorithm === 'ecdsa-sha384' ? 'sha384' : 'sha256';
  const isQuick = algorithm === 'ecdsa-sha256' || (key.asymmetricKeyDetails?.modulusLength ?? Infinity) <= 2_048;
  return {
    publicKeySpki,
    algorithm,
    sign: (tbs) => (isQuick ? Promise.resolve(sign(digest, tbs, key)) : signInThreadPool(digest, tbs, key)),
  };
};

/** Each curve uses the digest that matches its strength (RFC 5480, 4). */
const algorithmOf = (key: KeyObject): SignatureAlgorithm => {
  if (key.asymmetricKeyType === 'rsa') return 'rsa-sha256';
  return key.asymmetricKeyDetails?.namedCurve === 'secp384r1' ? 'ecdsa-sha384' : 'ecdsa-sha256';
};

/**
 * @param privateKeyPem unencrypted PKCS#8 in PEM, from a sealed column
 * @returns the signer; or `signing_key_unreadable`; or the finding for a broken rule, the same rules as for a node's key
 */
export const localSigner = (privateKeyPem: Secret): Result<Signer> => {
  const key = readPrivateKey(privateKeyPem);
  if (key === null) return fail(error('signing_key_unreadable', 'signingKey'));
  const accepted = acceptPublicKey(createPublicKey(key).export({ type: 'spki', format: 'der' }), 'signingKey');
  return accepted.ok ? succeed(signerWith(key, accepted.value.spki)) : accepted;
};

const readPrivateKey = (pem: Secret): KeyObject | null => {
  try {
    return createPrivateKey(pem.reveal());
  } catch {
    return null;
  }
};
