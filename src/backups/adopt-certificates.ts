import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { auditData, Generations } from '../certificates/generations.ts';
import { lifeEvent } from '../certificates/life-event.ts';
import { readCaName } from '../certificates/rules/found-authority.ts';
import type { SeenCertificate } from '../certificates/seen-certificates.ts';
import { isIssuedBy } from '../certificates/x509/describe-certificate.ts';
import { TrustFlags } from '../corosync/qnetd/nss.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { Clock } from '../kernel/time.ts';
import { encodePem } from '../platform/crypto/pem.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Session, Transaction } from '../platform/database/database.ts';

/** Whose certificate it is, and in which state it was found. */
export type CertificateUse = Pick<
  Certificate,
  'purpose' | 'customerId' | 'arbiterId' | 'clusterId' | 'nodeId' | 'jobId'
> & {
  readonly state: 'installed' | 'revoked';
};

/** Records the certificates and CAs that are on hosts. A certificate counts only if a CA of its instance has signed it. */
@Injectable()
export class AdoptCertificates {
  constructor(
    private readonly certificates: CertificatesStore,
    private readonly generations: Generations,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @returns the record, and whether it had to change; null if no CA of the instance has signed the certificate */
  async one(
    tx: Transaction,
    instanceId: string,
    seen: SeenCertificate,
    place: CertificateUse,
  ): Promise<{ certificate: Certificate; isChanged: boolean } | null> {
    const ca = await this.issuerOf(tx, instanceId, seen);
    const { subject, serial, sha256, keySha256, validity } = seen.description;
    if (!ca || !validity) return null;
    const known = await this.certificates.findBySerial(tx, ca.id, serial);
    // A revoked certificate may still be in its node's database.
    if (known?.state === place.state || known?.state === 'revoked') return { certificate: known, isChanged: false };
    const now = this.clock.now();
    const signed = { ...validity, subject, sha256, keySha256, pem: encodePem('CERTIFICATE', seen.der) };
    const change = {
      ...signed,
      state: place.state,
      // The certificate of a promoted standby belongs to its arbiter from then on.
      ...(place.purpose === 'server' && { arbiterId: place.arbiterId, nodeId: place.nodeId }),
      revokedAt: known?.revokedAt ?? (place.state === 'revoked' ? now : null),
    };
    const fresh = {
      id: randomUUIDv7(),
      caId: ca.id,
      serial,
      revocationReason: null,
      expiredAt: null,
      version: 1,
      createdAt: now,
    };
    const certificate: Certificate = { ...(known ?? { ...fresh, ...place }), ...change };
    await (known ? this.certificates.change(tx, known.id, change) : this.certificates.insert(tx, certificate));
    await this.audit.record(tx, THE_SERVICE, certificate.customerId, lifeEvent(place.state, certificate));
    return { certificate, isChanged: true };
  }

  async supersede(tx: Transaction, certificate: Certificate | null): Promise<void> {
    if (certificate?.state !== 'installed') return;
    await this.certificates.change(tx, certificate.id, { state: 'superseded' });
    await this.audit.record(tx, THE_SERVICE, certificate.customerId, lifeEvent('superseded', certificate));
  }

  async issuerOf(
    session: Session,
    instanceId: string,
    { der }: SeenCertificate,
  ): Promise<CertificateAuthority | undefined> {
    return (await this.certificates.generationsOf(session, instanceId)).find(({ pem }) => isIssuedBy(der, pem));
  }

  /**
   * Records the generations that an instance trusts now. One that is newer than the backup has no key, so it issues only if nothing else
   * can.
   * @returns a sentence about each one whose record had to change
   */
  async authorities(
    tx: Transaction,
    instanceId: string,
    seen: readonly SeenCertificate[],
    server: SeenCertificate,
  ): Promise<string[]> {
    const trusted = seen.filter(({ trust, description }) => description.isCa && trust === TrustFlags.caOnArbiter);
    const changed: string[] = [];
    for (const ca of trusted)
      if (await this.insertIfNew(tx, instanceId, ca)) changed.push(`It trusts "${ca.description.subject}".`);
    const to = await this.issuerOf(tx, instanceId, server);
    const isTrusted = ({ sha256 }: CertificateAuthority): boolean =>
      trusted.some(({ description }) => description.sha256 === sha256);
    const issuer = await this.certificates.issuerOf(tx, instanceId);
    if (!to) return changed;
    if (!issuer) await this.certificates.updateAuthority(tx, to.id, { issuingSince: this.clock.now() });
    else if (!isTrusted(issuer) && to.generation > issuer.generation)
      await this.generations.beginIssuing(tx, { from: issuer, to }, THE_SERVICE);
    for (const from of await this.certificates.trustedOf(tx, instanceId)) {
      if (from.generation >= to.generation || isTrusted(from)) continue;
      await this.generations.distrust(tx, { from, to }, THE_SERVICE);
      changed.push(`It no longer trusts "${from.subject}".`);
    }
    return changed;
  }

  private async insertIfNew(
    tx: Transaction,
    instanceId: string,
    { der, description }: SeenCertificate,
  ): Promise<boolean> {
    const { subject, sha256, validity } = description;
    const name = readCaName(subject);
    const known = await this.certificates.generationsOf(tx, instanceId);
    if (
      !name ||
      !validity ||
      !instanceId.endsWith(name.shortId) ||
      known.some(({ generation }) => generation === name.generation)
    )
      return false;
    const authority: CertificateAuthority = {
      id: randomUUIDv7(),
      instanceId,
      generation: name.generation,
      subject,
      sealedPrivateKey: null,
      keyUri: null,
      pem: encodePem('CERTIFICATE', der),
      sha256,
      ...validity,
      createdAt: this.clock.now(),
      issuingSince: null,
      retiringAt: null,
      distrustedAt: null,
    };
    await this.certificates.insertAuthority(tx, authority);
    await this.audit.record(tx, THE_SERVICE, null, { kind: 'ca.found', data: auditData(authority) });
    return true;
  }
}
