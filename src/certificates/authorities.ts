import { Inject, Injectable, Logger, type OnApplicationBootstrap } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { caNickname } from '../corosync/qnetd/nss.ts';
import { error, fail, succeed, type Result } from '../kernel/finding.ts';
import { Clock, HOUR_MS, iso } from '../kernel/time.ts';
import { HostRefusal } from '../inventory/hosts/host-session.ts';
import { decodePem } from '../platform/crypto/pem.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { isUniqueViolation } from '../platform/database/constraint.ts';
import { Database } from '../platform/database/database.ts';
import { Keyring, seal, unseal } from '../platform/crypto/sealing.ts';
import { readCertificate } from './rules/certificate-reading.ts';
import { hasNoKey, caKeyMissing } from './rules/found-authority.ts';
import { defaultProfile } from './rules/profile.ts';
import { createCa, openIssuer, orderCa, type Issuer } from './x509/issue.ts';
import { randomSerialNumber } from './x509/random-serial.ts';
import type { CertificateAuthority } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';
import { generateKeys } from './x509/keys.ts';
import { localSigner, type Signer } from './x509/signer.ts';
import { Pkcs11Token } from './token/pkcs11-token.ts';

interface CaKey {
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
    @Inject(Pkcs11Token) private readonly token: Pkcs11Token | null,
  ) {}

  /** Logs a token that does not answer at the start, not only when a job needs it. The start does not wait for this. */
  onApplicationBootstrap(): void {
    void this.token?.trouble().then((finding) => {
      if (finding) this.log.warn(`${finding.code}: ${finding.message}`);
    });
  }

  /** Creates the P-256 key of a new CA. Fails as `Pkcs11Token.make` does. */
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
   * @returns `token_not_configured`, or as `Pkcs11Token.signer`, `unseal` and `localSigner` fail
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

/** Unwraps a result. A failure here means a fault in the service or its data; it becomes a refusal. */
export const unwrap = <T>(result: Result<T>): T => {
  if (result.ok) return result.value;
  const [finding] = result.findings;
  if (!finding) throw new Error('a failure without a finding');
  throw new HostRefusal(finding);
};

interface Generation {
  readonly generation: number;
  readonly issuing: boolean;
}

/** A CA in the form that an NSS database needs. */
export interface CaPem {
  readonly pem: string;
  /** Of its DER, in hex. */
  readonly sha256: string;
  readonly nickname: string;
}

export const caPem = ({ pem, sha256, generation }: CertificateAuthority): CaPem => ({
  pem,
  sha256,
  nickname: caNickname(generation),
});

const CA_PROFILE = defaultProfile('ca');

/** The CAs of the qnetd instances. */
@Injectable()
export class Authorities {
  private readonly issuers = new Map<string, Promise<Issuer>>();

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly keys: CaKeys,
    private readonly clock: Clock,
  ) {}

  /** The CA that issues for an instance. If there is none yet, it is created: P-256, self-signed, with its key in the token or sealed. */
  async ensure(instanceId: string, actor: Actor): Promise<CertificateAuthority> {
    const existing = await this.certificates.issuerOf(this.database.read, instanceId);
    if (existing) return existing;
    // One that was given up with its key keeps its number.
    const newest = await this.certificates.newestOf(this.database.read, instanceId);
    const generation = newest && hasNoKey(newest) ? newest.generation + 1 : 1;
    return this.add(instanceId, { generation, issuing: true }, actor);
  }

  /**
   * Creates the next generation of an instance's CA, unless it already exists with its key. It issues nothing before `Generations.beginIssuing`.
   * @param current the generation that issues now
   */
  async next(current: CertificateAuthority, actor: Actor): Promise<CertificateAuthority> {
    const { instanceId, generation } = current;
    const newest = await this.certificates.newestOf(this.database.read, instanceId);
    if (newest && newest.generation > generation && !hasNoKey(newest)) return newest;
    return this.add(instanceId, { generation: (newest ?? current).generation + 1, issuing: false }, actor);
  }

  private async add(instanceId: string, which: Generation, actor: Actor): Promise<CertificateAuthority> {
    const authority = await this.make(instanceId, which);
    return this.insert(authority, actor).catch(async (thrown: unknown) => {
      // On PostgreSQL, where writers run in parallel, another process may create it between the check and the insert.
      const meanwhile = isUniqueViolation(thrown) && (await this.certificates.newestOf(this.database.read, instanceId));
      if (meanwhile) return meanwhile;
      throw thrown;
    });
  }

  private insert(authority: CertificateAuthority, actor: Actor): Promise<CertificateAuthority> {
    const { id: caId, instanceId, generation, subject, sha256, notAfter, keyUri } = authority;
    return this.database.write(async (tx) => {
      const meanwhile = await this.certificates.newestOf(tx, instanceId);
      if (meanwhile && meanwhile.generation >= generation) return meanwhile;
      await this.certificates.insertAuthority(tx, authority);
      await this.audit.record(tx, actor, null, {
        kind: 'ca.created',
        data: { caId, instanceId, generation, subject, sha256, notAfter: iso(notAfter), keyUri },
      });
      return authority;
    });
  }

  private async make(instanceId: string, { generation, issuing }: Generation): Promise<CertificateAuthority> {
    const id = randomUUIDv7();
    const { columns, signer } = unwrap(await this.keys.make(id));
    const now = this.clock.now();
    const order = unwrap(
      orderCa({ instanceId, generation }, CA_PROFILE, signer, { now, serial: randomSerialNumber() }),
    );
    const issued = unwrap(await createCa(order, CA_PROFILE, signer));
    return {
      id,
      instanceId,
      generation,
      subject: `CN=${order.commonName}`,
      ...columns,
      pem: issued.pem,
      sha256: issued.fingerprint,
      ...issued.validity,
      createdAt: now,
      issuingSince: issuing ? now : null,
      retiringAt: null,
      distrustedAt: null,
    };
  }

  /** A CA that is known to exist. */
  async get(caId: string): Promise<CertificateAuthority> {
    const authority = await this.certificates.findAuthority(this.database.read, caId);
    if (!authority) throw new Error(`CA ${caId} does not exist`);
    return authority;
  }

  async pemOf(caId: string): Promise<CaPem> {
    return caPem(await this.get(caId));
  }

  /**
   * The CA, ready to sign. It is cached for an hour only, so that no process keeps the key of a CA that another process has retired.
   */
  issuerOf(authority: CertificateAuthority): Promise<Issuer> {
    const { id } = authority;
    const opened = this.issuers.get(id);
    if (opened) return opened;
    const opening = Promise.try(() => this.open(authority));
    this.issuers.set(id, opening);
    const forget = () => void (this.issuers.get(id) === opening && this.issuers.delete(id));
    setTimeout(forget, HOUR_MS).unref();
    opening.catch(forget);
    return opening;
  }

  private open(authority: CertificateAuthority): Issuer {
    const der = unwrap(decodePem(authority.pem, ['CERTIFICATE'], authority.subject));
    const { spki } = unwrap(readCertificate(der, authority.subject));
    return unwrap(openIssuer(der, unwrap(this.keys.signerOf(authority, spki))));
  }
}
