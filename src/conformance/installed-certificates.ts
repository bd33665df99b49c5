import { Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { FollowRestoredHosts } from '../certificates/follow-restored-hosts.ts';
import { readCertificates, type SeenCertificate } from '../certificates/seen-certificates.ts';
import type { CertificateDatabase, InstalledCertificate } from './rules/certificate-checks.ts';
import type { DatabaseSide } from '../corosync/nss/nss-listing.ts';
import { originOf } from '../certificates/rules/origin.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { nullIfFailed } from '../votes/read/null-if-failed.ts';

interface DatabaseLocation {
  readonly host: string;
  readonly hostId: string;
  readonly path: string;
  readonly instance: Pick<QnetdInstance, 'id'>;
  readonly clusterId: string | null;
}

/** Reads the certificates in an NSS database on a host, and compares them with those that this service has issued. */
@Injectable()
export class InstalledCertificates {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly restored: FollowRestoredHosts,
  ) {}

  async read(
    session: HostSession,
    { host, hostId, path, instance, clusterId }: DatabaseLocation,
  ): Promise<CertificateDatabase> {
    const read = () => this.seen(session, path, clusterId === null ? 'arbiter' : 'node');
    const seen = await this.restored.read([{ hostId, clusterId, instanceId: instance.id }], read);
    if (seen === null) return { host, path, certificates: null };
    const sha256s = seen.map(({ description }) => description.sha256);
    const certificates = await this.certificates.withFingerprints(this.database.read, EVERYTHING, sha256s);
    const authorities = await this.certificates.authoritiesWithFingerprints(this.database.read, sha256s);
    // The CA generations that the instance trusts.
    const trusted = await this.certificates.trustedOf(this.database.read, instance.id);
    const compared = seen.map(({ nickname, trust, description }): InstalledCertificate => {
      const { sha256, subject, issuer, isCa, validity } = description;
      const certificate = certificates.find((one) => one.sha256 === sha256);
      const authority = authorities.find((one) => one.sha256 === sha256);
      const isOfCluster = clusterId === null || certificate?.clusterId === clusterId;
      const caId = authority?.id ?? (isOfCluster ? certificate?.caId : undefined);
      return {
        nickname,
        trust,
        sha256,
        subject,
        isCa,
        validity,
        origin: originOf({ isKnown: Boolean(certificate ?? authority), issuer, validity }),
        belongs: trusted.some(({ id }) => id === caId),
        revoked: certificate !== undefined && (certificate.revokedAt !== null || certificate.state === 'revoked'),
        replaced: certificate?.state === 'superseded',
      };
    });
    return { host, path, certificates: compared };
  }

  private async seen(
    session: HostSession,
    path: string,
    side: DatabaseSide,
  ): Promise<readonly SeenCertificate[] | null> {
    const seen = await readCertificates(session, side, path).catch(nullIfFailed);
    // The script skips a missing database. But there must be one here, so an empty result counts as unreadable.
    return seen && seen.length > 0 ? seen : null;
  }
}
