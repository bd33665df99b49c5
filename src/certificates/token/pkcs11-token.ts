import { createPublicKey, hash, verify } from 'node:crypto';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { acceptPublicKey } from '../x509/public-key.ts';
import { SignerRefusal, type Signer } from '../x509/signer.ts';
import type { Pkcs11Tool } from './pkcs11-tool.ts';

/** A key that was created in a token and never leaves it. */
export interface TokenKey {
  /** Its place, from `keyUri`. */
  readonly uri: string;
  readonly signer: Signer;
}

/** The attributes of a key that was created in the token and can never be extracted (PKCS#11 2.40, 4.9). */
const STAYS_INSIDE = ['always sensitive', 'never extractable', 'local'] as const;

/** A PKCS#11 token: an HSM, a smart card, or SoftHSM. It creates keys and signs with them without ever revealing them. */
export class Pkcs11Token {
  constructor(private readonly tool: Pkcs11Tool) {}

  /**
   * Creates a P-256 key that can only sign and cannot be extracted.
   * @param id UUID of the CA that the key is for. The token uses it as the key's id, so that people can find the key there.
   */
  async make(id: string): Promise<Result<TokenKey>> {
    const keyId = id.replaceAll('-', '');
    const label = `umpire-ca-${id}`;
    const made = await this.tool.run([
      '--keypairgen',
      '--key-type',
      'EC:prime256v1',
      '--sensitive',
      '--usage-sign',
      '--id',
      keyId,
      '--label',
      label,
    ]);
    if (!made.ok) return made;
    const listed = await this.tool.run(['--list-objects', '--type', 'privkey', '--id', keyId]);
    if (!listed.ok) return listed;
    if (!staysInside(listed.value.toString('utf8'))) return fail(error('token_key_extractable', this.tool.token));
    const read = await this.tool.run(['--read-object', '--type', 'pubkey', '--id', keyId]);
    if (!read.ok) return read;
    const accepted = acceptPublicKey(read.value, this.tool.token);
    if (!accepted.ok) return accepted;
    const uri = keyUri({ token: this.tool.token, id: keyId });
    return succeed({ uri, signer: tokenSigner(this.tool, keyId, accepted.value.spki) });
  }

  /** Checks whether the token answers, without using the PIN. @returns null if it does */
  async trouble(): Promise<Finding | null> {
    const listed = await this.tool.runWithoutPin(['--list-mechanisms']);
    return listed.ok ? null : (listed.findings[0] ?? null);
  }

  /** It contacts the token only to sign. @param spki the public key in DER, used to check each signature */
  signer(uri: string, spki: Uint8Array): Result<Signer> {
    const place = parseKeyUri(uri);
    if (place === null || place.token !== this.tool.token) return fail(error('token_other', this.tool.token, { uri }));
    return succeed(tokenSigner(this.tool, place.id, spki));
  }
}

const staysInside = (listed: string): boolean => {
  const access = /^ *Access: *(.*)$/m.exec(listed)?.[1]?.split(', ') ?? [];
  return STAYS_INSIDE.every((word) => access.includes(word));
};

/**
 * Signs with a P-256 key in a token. The digest is computed here, because many tokens only support CKM_ECDSA. Each signature is checked,
 * because a token may contain another key with the same id; signing takes about 50 ms, so the check costs next to nothing.
 */
const tokenSigner = (tool: Pkcs11Tool, keyId: string, publicKeySpki: Uint8Array): Signer => {
  const publicKey = createPublicKey({ key: Buffer.from(publicKeySpki), format: 'der', type: 'spki' });
  const command = ['--sign', '--mechanism', 'ECDSA', '--signature-format', 'openssl', '--id', keyId];
  const sign = async (tbs: Uint8Array): Promise<Uint8Array> => {
    const signed = await tool.run(command, hash('sha256', tbs, 'buffer'));
    if (!signed.ok) throw new SignerRefusal(signed.findings);
    if (verify('sha256', tbs, publicKey, signed.value)) return signed.value;
    throw new SignerRefusal([error('token_key_missing', tool.token, { reason: 'other-key' })]);
  };
  return { publicKeySpki, algorithm: 'ecdsa-sha256', sign };
};

/** A private key in a PKCS#11 token. */
export interface KeyPlace {
  /** CKA_LABEL of the token. */
  readonly token: string;
  /** CKA_ID of the key, lower-case hexadecimal. */
  readonly id: string;
}

const URI = /^pkcs11:token=(?<token>[^;]{1,96});id=(?<id>(?:%[0-9a-f]{2}){1,64});type=private$/;

/** The place as a URI (RFC 7512) that OpenSSL, GnuTLS and p11tool accept. It contains no PIN. */
export const keyUri = ({ token, id }: KeyPlace): string =>
  `pkcs11:token=${encodeURIComponent(token)};id=${id.replace(/../g, '%$&')};type=private`;

/** Parses a URI from `keyUri`; null for anything else. */
export const parseKeyUri = (uri: string): KeyPlace | null => {
  const parts = URI.exec(uri)?.groups;
  if (parts === undefined) return null;
  const place = { token: decoded(parts['token'] ?? ''), id: (parts['id'] ?? '').replaceAll('%', '') };
  return keyUri(place) === uri ? place : null;
};

const decoded = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    return '';
  }
};
