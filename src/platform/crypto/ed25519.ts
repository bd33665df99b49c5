import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify, type KeyObject } from 'node:crypto';
import { orNull } from '../../kernel/or-null.ts';
import { Secret } from './secret.ts';

export interface Ed25519Key {
  /** PKCS#8 in PEM, not encrypted: seal it before it is stored. */
  readonly privateKeyPem: Secret;
  /** The 32 bytes of RFC 8032. */
  readonly publicKey: Uint8Array;
}

/** The prefix of the 32 bytes in a SubjectPublicKeyInfo (RFC 8410, section 4). */
const SPKI_HEAD = Buffer.from('302a300506032b6570032100', 'hex');

/** Makes a key: 0.1 ms. */
export const generateEd25519 = (): Ed25519Key => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const spki = publicKey.export({ type: 'spki', format: 'der' });
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
  return { privateKeyPem: new Secret(pem.toString()), publicKey: spki.subarray(SPKI_HEAD.length) };
};

const publicKeyOf = (publicKey: Uint8Array): KeyObject =>
  createPublicKey({ key: Buffer.concat([SPKI_HEAD, publicKey]), format: 'der', type: 'spki' });

/** The public key in the format that OpenSSL reads. */
export const ed25519Pem = (publicKey: Uint8Array): string =>
  publicKeyOf(publicKey).export({ type: 'spki', format: 'pem' }).toString();

/** Signs the bytes (not their digest): 64 bytes, the same each time. */
export const signEd25519 = (privateKeyPem: Secret, bytes: Uint8Array): Uint8Array =>
  sign(null, bytes, createPrivateKey(privateKeyPem.reveal()));

/** Verifies a signature; false if the key or the signature is malformed. */
export const verifyEd25519 = (publicKey: Uint8Array, bytes: Uint8Array, signature: Uint8Array): boolean => {
  if (publicKey.length !== 32 || signature.length !== 64) return false;
  return orNull(() => verify(null, bytes, publicKeyOf(publicKey), signature)) === true;
};
