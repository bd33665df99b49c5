import { generateKeyPair, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import type { SubjectKey } from '../rules/order.ts';
import { acceptPublicKey } from './public-key.ts';
import { Secret } from '../../platform/crypto/secret.ts';

/** P-256 is the usual choice for a CA; the others work too with NSS 3.87 and OpenSSL 3.0. */
export type KeyKind = 'p256' | 'p384' | 'rsa2048' | 'rsa3072' | 'rsa4096';

export interface KeyPair {
  /** PKCS#8 in PEM, not encrypted: seal it before it is stored. */
  readonly privateKeyPem: Secret;
  readonly publicKey: SubjectKey;
}

const generate = promisify(generateKeyPair);

/**
 * Creates a key pair in the thread pool, which blocks the event loop only for milliseconds. In JavaScript it would take seconds.
 */
export const generateKeys = async (kind: KeyKind): Promise<KeyPair> => {
  const { publicKey, privateKey } = await GENERATORS[kind]();
  const accepted = acceptPublicKey(publicKey.export({ type: 'spki', format: 'der' }), kind);
  if (!accepted.ok) throw new Error(`a new ${kind} key breaks the rules for keys`);
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
  return { privateKeyPem: new Secret(pem.toString()), publicKey: accepted.value };
};

const GENERATORS: Readonly<Record<KeyKind, () => Promise<Record<'publicKey' | 'privateKey', KeyObject>>>> = {
  p256: () => generate('ec', { namedCurve: 'prime256v1' }),
  p384: () => generate('ec', { namedCurve: 'secp384r1' }),
  rsa2048: () => generate('rsa', { modulusLength: 2_048 }),
  rsa3072: () => generate('rsa', { modulusLength: 3_072 }),
  rsa4096: () => generate('rsa', { modulusLength: 4_096 }),
};
