import { createPublicKey, hash, verify } from 'node:crypto';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { acceptPublicKey } from '../x509/public-key.ts';
import { SignerRefusal, type Signer } from '../x509/signer.ts';
import type { KeyToken, TokenKey } from './key-token.ts';
import { keyUri, parseKeyUri } from './key-uri.ts';
import type { Pkcs11Tool } from './pkcs11-tool.ts';
import { keyMayLeave, otherToken } from './token-findings.ts';

/** The attributes of a key that was created in the token and can never be extracted (PKCS#11 2.40, 4.9). */
const STAYS_INSIDE = ['always sensitive', 'never extractable', 'local'] as const;

/** A PKCS#11 token: an HSM, a smart card, or SoftHSM. */
export class Pkcs11Token implements KeyToken {
  constructor(private readonly tool: Pkcs11Tool) {}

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
    if (!staysInside(listed.value.toString('utf8'))) return fail(keyMayLeave(this.tool.token));
    const read = await this.tool.run(['--read-object', '--type', 'pubkey', '--id', keyId]);
    if (!read.ok) return read;
    const accepted = acceptPublicKey(read.value, this.tool.token);
    if (!accepted.ok) return accepted;
    const uri = keyUri({ token: this.tool.token, id: keyId });
    return succeed({ uri, signer: tokenSigner(this.tool, keyId, accepted.value.spki) });
  }

  async trouble(): Promise<Finding | null> {
    const listed = await this.tool.runWithoutPin(['--list-mechanisms']);
    return listed.ok ? null : (listed.findings[0] ?? null);
  }

  signer(uri: string, spki: Uint8Array): Result<Signer> {
    const place = parseKeyUri(uri);
    if (place === null || place.token !== this.tool.token) return fail(otherToken(this.tool.token, uri));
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
    const wrong = error('token_key_missing', tool.token, { reason: 'other-key' });
    throw new SignerRefusal([wrong]);
  };
  return { publicKeySpki, algorithm: 'ecdsa-sha256', sign };
};
