import { Inject, Injectable, Logger, type OnApplicationBootstrap } from '@nestjs/common';
import { error, fail, succeed, type Result } from '../kernel/finding.ts';
import { Keyring, seal, unseal } from '../platform/crypto/sealing.ts';
import { generateKeys } from './x509/keys.ts';
import { localSigner, type Signer } from './x509/signer.ts';
import { KEY_TOKEN, type KeyToken } from './token/key-token.ts';
import type { CertificateAuthority } from './certificate.entity.ts';
import { caKeyMissing } from './rules/found-authority.ts';

export interface CaKey {
  /** Where the key is: exactly one of the two is set. */
  readonly columns: Pick<CertificateAuthority, 'sealedPrivateKey' | 'keyUri'>;
  readonly signer: Signer;
}

const keyPlace = (id: string) => ({ table: 'certificate_authorities', column: 'sealed_private_key', id });

/** The keys of the CAs: in the token if one is configured, otherwise sealed in the database. */
@Injectable()
export class CaKeys implements OnApplicationBootstrap {
  private readonly log = new Logger('certificates');

  constructor(
    private readonly keyring: Keyring,
    @Inject(KEY_TOKEN) private readonly token: KeyToken | null,
  ) {}

  /** Logs a token that does not answer at the start, not only when a job needs it. The start does not wait for this. */
  onApplicationBootstrap(): void {
    void this.token?.trouble().then((finding) => {
      if (finding) this.log.warn(`${finding.code}: ${finding.message}`);
    });
  }

  /** Creates the P-256 key of a new CA. Fails as `KeyToken.make` does. */
  async make(caId: string): Promise<Result<CaKey>> {
    if (this.token === null) return this.makeSealed(caId);
    const made = await this.token.make(caId);
    if (!made.ok) return made;
    const { uri, signer } = made.value;
    return succeed({ columns: { sealedPrivateKey: null, keyUri: uri }, signer });
  }

  private async makeSealed(caId: string): Promise<Result<CaKey>> {
    const { privateKeyPem } = await generateKeys('p256');
    const signer = localSigner(privateKeyPem);
    if (!signer.ok) return signer;
    const sealedPrivateKey = seal(privateKeyPem, keyPlace(caId), this.keyring);
    return succeed({ columns: { sealedPrivateKey, keyUri: null }, signer: signer.value });
  }

  /**
   * The signer for a CA's key, wherever the key is.
   * @param spki the public key in the CA's certificate
   * @returns `token_not_configured`, or as `KeyToken.signer`, `unseal` and `localSigner` fail
   */
  signerOf({ id, subject, sealedPrivateKey, keyUri }: CertificateAuthority, spki: Uint8Array): Result<Signer> {
    if (sealedPrivateKey !== null) {
      const opened = unseal(sealedPrivateKey, keyPlace(id), this.keyring);
      return opened.ok ? localSigner(opened.value) : opened;
    }
    if (keyUri === null) return fail(caKeyMissing(subject));
    if (this.token !== null) return this.token.signer(keyUri, spki);
    return fail(error('token_not_configured', subject, { uri: keyUri }));
  }
}
