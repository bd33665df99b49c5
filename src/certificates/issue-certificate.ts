import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE, theJob } from '../kernel/actor.ts';
import type { SubjectKey } from './rules/order.ts';
import { certificateProfile, validityAt, type Profile } from './rules/profile.ts';
import { parseSerialNumber, type SerialNumber } from './rules/serial.ts';
import { clientCommonName, SERVER_COMMON_NAME } from './rules/subject.ts';
import { clusterName } from '../kernel/names.ts';
import { caNickname } from '../corosync/qnetd/nss.ts';
import { Clock, iso } from '../kernel/time.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import type { IssuedCertificate } from './x509/issue.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { randomSerialNumber } from './x509/random-serial.ts';
import { readRequest } from './x509/request.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Authorities, caPem, unwrap, type CaPem } from './authorities.ts';
import type { Certificate } from './certificate.entity.ts';
import { lifeEvent } from './life-event.ts';
import { CertificatesStore } from './certificates.store.ts';
import type { Secret } from '../platform/crypto/secret.ts';
import { generateKeys } from './x509/keys.ts';

/**
 * How long certificates live. `renewal` implements this, because it comes after this room. Everything else about a certificate is fixed
 * by its kind (invariant 16).
 */
export abstract class IssuingPolicy {
  /** @param customerId the customer whose cluster the certificate is for; null for an arbiter */
  abstract profileFor(purpose: 'server' | 'client', customerId: string | null): Promise<Profile>;
}

/** The certificate that a job orders for the key of one host. */
export interface HostOrder {
  readonly purpose: 'server' | 'client';
  readonly instanceId: string;
  /** For a client, the cluster's name. Ignored for a server, which always has the name that qdevice expects. */
  readonly commonName: string;
  readonly jobId: string;
  readonly customerId: string | null;
  readonly clusterId: string | null;
  readonly arbiterId: string;
  readonly hostId: string | null;
  readonly subject: string;
}

/** What is recorded before signing. */
type Reservation = Pick<Certificate, 'caId' | 'keySha256' | 'notBefore' | 'notAfter'> & Pick<Profile, 'lifetimeMs'>;

/**
 * Whether an earlier reservation can still be used: it must be for the same key. If it is not signed yet, it must also name the CA that
 * issues now, and the policy must still allow its validity.
 */
const isUsable = (existing: Certificate, { caId, keySha256, lifetimeMs }: Reservation): boolean => {
  const { state, notBefore, notAfter } = existing;
  if (existing.keySha256 !== keySha256) return false;
  if (state !== 'reserved') return true;
  return existing.caId === caId && (notBefore === null || notAfter === null || notAfter - notBefore <= lifetimeMs);
};

export interface IssuedPem {
  readonly pem: string;
  readonly sha256: string;
  readonly caPem: string;
  readonly caNickname: string;
  /** Other generations of the CA that hosts of this instance must also trust during a rollover. */
  readonly otherCas: readonly CaPem[];
}

export interface BriefCredentials {
  readonly certificate: string;
  readonly privateKey: Secret;
  readonly trustedCas: readonly string[];
}

const BRIEF = unwrap(certificateProfile({ kind: 'client', validityMinutes: 60 }));

@Injectable()
export class IssueCertificate {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly authorities: Authorities,
    private readonly audit: AuditStore,
    private readonly policy: IssuingPolicy,
    private readonly clock: Clock,
  ) {}

  /**
   * Issues a certificate, or returns the one that this job already has for this host and key.
   * @param requestBase64 PKCS#10 DER; only its public key is used
   * @returns the certificate's id
   * @throws HostRefusal when the request breaks a rule
   */
  async issue(order: HostOrder, requestBase64: string): Promise<string> {
    const key = unwrap(readRequest(Buffer.from(requestBase64, 'base64'), order.subject));
    return this.issueFor(order, key, await this.policy.profileFor(order.purpose, order.customerId));
  }

  /** A client certificate for an hour, whose key exists only in the memory of this process. */
  async issueBriefly(order: HostOrder): Promise<IssuedPem & { readonly privateKey: Secret }> {
    const { publicKey, privateKeyPem: privateKey } = await generateKeys('p256');
    return { ...(await this.issued(await this.issueFor(order, publicKey, BRIEF))), privateKey };
  }

  /** The same without a record among the certificates. The caller has stored the serial (invariant 16). */
  async signBriefly(instanceId: string, name: string, serial: SerialNumber): Promise<BriefCredentials> {
    const { publicKey: key, privateKeyPem: privateKey } = await generateKeys('p256');
    const authority = await this.authorities.ensure(instanceId, THE_SERVICE);
    const issuer = await this.authorities.issuerOf(authority);
    const validity = unwrap(validityAt(BRIEF, this.clock.now(), issuer.validity));
    const commonName = clientCommonName(unwrap(clusterName(name)));
    const { pem: certificate } = unwrap(await issuer.issue({ serial, commonName, validity, key }, BRIEF));
    const trusted = await this.certificates.trustedOf(this.database.read, instanceId);
    return { certificate, privateKey, trustedCas: trusted.map(({ pem }) => pem) };
  }

  private async issueFor(order: HostOrder, key: SubjectKey, profile: Profile): Promise<string> {
    const authority = await this.authorities.ensure(order.instanceId, theJob(order.jobId));
    const issuer = await this.authorities.issuerOf(authority);
    const validity = unwrap(validityAt(profile, this.clock.now(), issuer.validity));
    const reservation = {
      caId: authority.id,
      keySha256: sha256(key.spki),
      lifetimeMs: profile.lifetimeMs,
      ...validity,
    };
    const reserved = await this.reserve(order, reservation);
    if (reserved.state !== 'reserved') return reserved.id;
    const notBefore = reserved.notBefore ?? validity.notBefore;
    const notAfter = reserved.notAfter ?? validity.notAfter;
    const serial = unwrap(parseSerialNumber(reserved.serial));
    const commonName =
      order.purpose === 'server' ? SERVER_COMMON_NAME : clientCommonName(unwrap(clusterName(order.commonName)));
    const signed = unwrap(await issuer.issue({ serial, commonName, validity: { notBefore, notAfter }, key }, profile));
    await this.recordIssued(order, reserved, signed);
    return reserved.id;
  }

  /**
   * Records serial, validity and key before signing (invariant 16), so that a second attempt after a crash signs the same certificate. If
   * the key or the CA has changed, or the policy no longer allows the validity, a new serial is used.
   */
  private async reserve(order: HostOrder, what: Reservation): Promise<Certificate> {
    const { caId, keySha256, notBefore, notAfter } = what;
    return this.database.write(async (tx) => {
      const existing = await this.certificates.ofJob(tx, EVERYTHING, order.jobId, order.hostId);
      if (existing && isUsable(existing, what)) return existing;
      if (existing) await this.drop(tx, existing);
      const { purpose, jobId, customerId, clusterId, arbiterId } = order;
      const certificate: Certificate = {
        id: randomUUIDv7(),
        customerId,
        caId,
        arbiterId,
        clusterId,
        nodeId: order.hostId,
        purpose,
        subject: `CN=${purpose === 'server' ? SERVER_COMMON_NAME : order.commonName}`,
        serial: randomSerialNumber(),
        state: 'reserved',
        pem: null,
        sha256: null,
        keySha256,
        notBefore,
        notAfter,
        revokedAt: null,
        revocationReason: null,
        expiredAt: null,
        jobId,
        version: 1,
        createdAt: this.clock.now(),
      };
      await this.certificates.insert(tx, certificate);
      const { id: certificateId, serial, subject } = certificate;
      await this.audit.record(tx, theJob(jobId), customerId, {
        kind: 'certificate.reserved',
        data: { certificateId, caId, serial, subject, purpose, keySha256 },
      });
      return certificate;
    });
  }

  private async recordIssued(order: HostOrder, certificate: Certificate, signed: IssuedCertificate): Promise<void> {
    const { id: certificateId, serial, keySha256 } = certificate;
    const { pem, fingerprint } = signed;
    const notAfter = iso(signed.validity.notAfter);
    await this.database.write(async (tx) => {
      await this.certificates.change(tx, certificateId, { state: 'issued', pem, sha256: fingerprint });
      await this.audit.record(tx, theJob(order.jobId), order.customerId, {
        kind: 'certificate.issued',
        data: { certificateId, serial, sha256: fingerprint, keySha256: keySha256 ?? '', notAfter },
      });
    });
  }

  /** An issued certificate with the CA certificates that its host needs. */
  async issued(certificateId: string): Promise<IssuedPem> {
    const certificate = await this.certificates.find(this.database.read, EVERYTHING, certificateId);
    if (!certificate?.pem || !certificate.sha256) throw new Error(`certificate ${certificateId} was never issued`);
    const authority = await this.authorities.get(certificate.caId);
    const trusted = await this.certificates.trustedOf(this.database.read, authority.instanceId);
    return {
      pem: certificate.pem,
      sha256: certificate.sha256,
      caPem: authority.pem,
      caNickname: caNickname(authority.generation),
      otherCas: trusted.filter(({ id }) => id !== authority.id).map(caPem),
    };
  }

  /** Called when a change was undone, which removed the certificate and its key from the host. */
  async discard(jobId: string, hostId: string | null): Promise<void> {
    await this.database.write(async (tx) => {
      const certificate = await this.certificates.ofJob(tx, EVERYTHING, jobId, hostId);
      if (certificate) await this.drop(tx, certificate);
    });
  }

  async drop(tx: Transaction, certificate: Certificate): Promise<void> {
    await this.certificates.change(tx, certificate.id, { state: 'discarded' });
    const { customerId, jobId } = certificate;
    await this.audit.record(tx, theJob(jobId), customerId, lifeEvent('discarded', certificate));
  }
}
