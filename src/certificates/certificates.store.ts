import { Injectable } from '@nestjs/common';
import { In, IsNull, LessThanOrEqual, MoreThan, Not, Raw, type FindOptionsWhere } from 'typeorm';
import { entityRows, insertRows, lockIfShared } from '../platform/database/rows.ts';
import { findPage, type Page, type PageRequest } from '../platform/database/page.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { covers, ownedBy, type Scope } from '../kernel/scope.ts';
import { Certificate, CertificateAuthority, wasDelivered, type CertificateState } from './certificate.entity.ts';
import { certificatesPage, type CertificateFilter } from './certificate-filter.store.ts';

/** Certificates in these states are, or were last, in a live database. */
const SHOWN = ['installed', 'revoked'] satisfies CertificateState[];

/** The columns that decide who accepts a certificate. */
export type ShownCertificate = Pick<
  Certificate,
  'id' | 'caId' | 'clusterId' | 'nodeId' | 'state' | 'notAfter' | 'revokedAt' | 'revocationReason' | 'createdAt'
>;

const oldestFirst = (session: Session, where: FindOptionsWhere<Certificate>): Promise<Certificate[]> =>
  session.manager.find(Certificate, { where, order: { id: 'ASC' } });

@Injectable()
export class CertificatesStore {
  async find(session: Session, scope: Scope, id: string): Promise<Certificate | null> {
    const certificate = await session.manager.findOneBy(Certificate, { id });
    return certificate && covers(scope, certificate.customerId) ? certificate : null;
  }

  findBySerial(session: Session, caId: string, serial: string): Promise<Certificate | null> {
    return session.manager.findOneBy(Certificate, { caId, serial });
  }

  page(session: Session, scope: Scope, filter: CertificateFilter, request: PageRequest): Promise<Page<Certificate>> {
    return certificatesPage(session, scope, filter, request);
  }

  /** The certificate that a job ordered for a host, unless it was discarded. */
  ofJob(session: Session, scope: Scope, jobId: string, nodeId: string | null): Promise<Certificate | null> {
    return session.manager.findOneBy(Certificate, {
      jobId,
      nodeId: nodeId ?? IsNull(),
      state: Not('discarded'),
      ...ownedBy(scope),
    });
  }

  allOfJob(session: Session, scope: Scope, jobId: string): Promise<Certificate[]> {
    return session.manager.findBy(Certificate, { jobId, state: Not('discarded'), ...ownedBy(scope) });
  }

  /** The certificates that a cluster's nodes present to qnetd. */
  installedOf(session: Session, scope: Scope, clusterId: string): Promise<Certificate[]> {
    return oldestFirst(session, { clusterId, purpose: 'client', state: 'installed', ...ownedBy(scope) });
  }

  /** All that these CAs have issued for a node, or for an arbiter, which has no cluster. */
  ofHost(
    session: Session,
    { nodeId, clusterId }: { readonly nodeId: string; readonly clusterId: string | null },
    caIds: readonly string[],
  ): Promise<Certificate[]> {
    const owner = clusterId === null ? { purpose: 'server' as const } : { clusterId };
    return oldestFirst(session, { ...owner, nodeId, caId: In([...caIds]) });
  }

  /** The certificates that the nodes of a cluster may have received from a job that was given up. */
  unrecordedOf(session: Session, scope: Scope, clusterId: string): Promise<Certificate[]> {
    return oldestFirst(session, { clusterId, purpose: 'client', state: 'issued', ...ownedBy(scope) });
  }

  /** The newest certificate of each node of these clusters, by node id. An older one may not be marked as replaced. */
  async shownOf(
    session: Session,
    scope: Scope,
    clusterIds: readonly string[],
  ): Promise<ReadonlyMap<string, ShownCertificate>> {
    const certificates = await session.manager.find(Certificate, {
      select: {
        id: true,
        caId: true,
        clusterId: true,
        nodeId: true,
        state: true,
        notAfter: true,
        revokedAt: true,
        revocationReason: true,
        createdAt: true,
      },
      where: { clusterId: In([...clusterIds]), purpose: 'client', state: In(SHOWN), ...ownedBy(scope) },
      order: { id: 'ASC' },
    });
    return new Map(certificates.map((one) => [one.nodeId ?? '', one]));
  }

  /** Clusters with an unexpired certificate that is revoked or was signed by one of these CAs. */
  async clustersRefused(session: Session, caIds: readonly string[], now: Instant): Promise<string[]> {
    const ofNodes = { purpose: 'client' as const, notAfter: MoreThan(now) };
    const rows = await session.manager.find(Certificate, {
      select: { clusterId: true },
      where: [
        { ...ofNodes, state: 'revoked' },
        { ...ofNodes, state: 'installed', caId: In([...caIds]) },
      ],
    });
    return [...new Set(rows.flatMap(({ clusterId }) => clusterId ?? []))];
  }

  /** Revoked but unexpired certificates of these CAs. */
  refusedUnder(session: Session, scope: Scope, caIds: readonly string[], now: Instant): Promise<Certificate[]> {
    return oldestFirst(session, { caId: In([...caIds]), state: 'revoked', notAfter: MoreThan(now), ...ownedBy(scope) });
  }

  /** The certificates for the revocation list of a CA: revoked, but not expired. */
  listedOf(session: Session, scope: Scope, caId: string, now: Instant): Promise<Certificate[]> {
    return oldestFirst(session, { caId, revokedAt: Not(IsNull()), notAfter: MoreThan(now), ...ownedBy(scope) });
  }

  /** Certificates of a CA that are in use, or are about to be. */
  inUseOf(session: Session, caId: string, now: Instant): Promise<Certificate[]> {
    const state = In<CertificateState>(['reserved', 'issued', 'installed']);
    return oldestFirst(session, { caId, state, notAfter: MoreThan(now) });
  }

  /** The server certificates that were issued for a host, but are not on record as serving: on a standby, those of its copies. */
  notInstalledOn(session: Session, arbiterId: string, caIds: readonly string[]): Promise<Certificate[]> {
    return oldestFirst(session, { arbiterId, caId: In([...caIds]), purpose: 'server', state: 'issued' });
  }

  /** The unexpired server certificates of these CAs that were issued for an arbiter's host, and are no longer meant to be used. */
  replacedOn(session: Session, arbiterId: string, caIds: readonly string[], now: Instant): Promise<Certificate[]> {
    const state = In<CertificateState>(['superseded', 'discarded', 'revoked']);
    const signed = { pem: Not(IsNull()), notAfter: MoreThan(now) };
    return oldestFirst(session, { arbiterId, caId: In([...caIds]), purpose: 'server', state, ...signed });
  }

  /** Expired certificates whose expiry is not recorded yet. */
  newlyExpired(session: Session, scope: Scope, now: Instant, limit: number): Promise<Certificate[]> {
    return session.manager.find(Certificate, {
      where: {
        notAfter: LessThanOrEqual(now),
        expiredAt: IsNull(),
        state: Raw(wasDelivered),
        ...ownedBy(scope),
      },
      // The id breaks ties. Two processes that update these rows in different orders would deadlock.
      order: { notAfter: 'ASC', id: 'ASC' },
      take: limit,
    });
  }

  withFingerprints(session: Session, scope: Scope, sha256s: readonly string[]): Promise<Certificate[]> {
    return session.manager.findBy(Certificate, { sha256: In([...sha256s]), ...ownedBy(scope) });
  }

  /** CAs belong to the MSP: a customer's scope contains none. */
  async authorities(
    session: Session,
    scope: Scope,
    filter: FindOptionsWhere<CertificateAuthority>,
    request: PageRequest,
  ): Promise<Page<CertificateAuthority>> {
    return scope.kind === 'all'
      ? findPage(session.manager, CertificateAuthority, filter, request)
      : { items: [], next: null };
  }

  authoritiesWithFingerprints(session: Session, sha256s: readonly string[]): Promise<CertificateAuthority[]> {
    return session.manager.findBy(CertificateAuthority, { sha256: In([...sha256s]) });
  }

  async insert(tx: Transaction, certificate: Certificate): Promise<void> {
    await insertRows(tx, Certificate, certificate);
  }

  /** Writes only the changed columns, because others may change the rest at the same time. */
  async change(tx: Transaction, id: string, change: Partial<Certificate>): Promise<void> {
    await tx.manager.update(Certificate, { id }, { ...change, version: () => 'version + 1' });
  }

  /** @returns false when the expiry was already recorded */
  async recordExpired(tx: Transaction, id: string, expiredAt: Instant): Promise<boolean> {
    const { affected } = await tx.manager.update(Certificate, { id, expiredAt: IsNull() }, { expiredAt });
    return affected === 1;
  }

  findAuthority(session: Session, id: string): Promise<CertificateAuthority | null> {
    return session.manager.findOneBy(CertificateAuthority, { id });
  }

  /** Locks the CA until the transaction ends, so that only one revocation list is made at a time. */
  async lockAuthority(tx: Transaction, id: string): Promise<void> {
    await tx.manager.findOne(CertificateAuthority, { select: { id: true }, where: { id }, ...lockIfShared(tx) });
  }

  /** The generation that issues certificates for an instance now. */
  issuerOf(session: Session, instanceId: string): Promise<CertificateAuthority | null> {
    return session.manager.findOne(CertificateAuthority, {
      where: { instanceId, issuingSince: Not(IsNull()) },
      order: { generation: 'DESC' },
    });
  }

  /** All generations that the arbiter and the nodes of an instance should trust, oldest first. */
  trustedOf(session: Session, instanceId: string): Promise<CertificateAuthority[]> {
    return session.manager.find(CertificateAuthority, {
      where: { instanceId, distrustedAt: IsNull() },
      order: { generation: 'ASC' },
    });
  }

  /** The newest generation, even if it does not issue yet. */
  newestOf(session: Session, instanceId: string): Promise<CertificateAuthority | null> {
    return session.manager.findOne(CertificateAuthority, { where: { instanceId }, order: { generation: 'DESC' } });
  }

  distrustedAuthorities(session: Session): Promise<Pick<CertificateAuthority, 'id' | 'distrustedAt'>[]> {
    return entityRows(session, CertificateAuthority, 'WHERE distrusted_at IS NOT NULL', []);
  }

  generationsOf(session: Session, instanceId: string): Promise<CertificateAuthority[]> {
    return session.manager.find(CertificateAuthority, { where: { instanceId }, order: { generation: 'ASC' } });
  }

  async updateAuthority(
    tx: Transaction,
    id: string,
    change: Partial<Pick<CertificateAuthority, 'issuingSince' | 'retiringAt' | 'distrustedAt' | 'sealedPrivateKey'>>,
  ): Promise<void> {
    await tx.manager.update(CertificateAuthority, { id }, change);
  }

  async insertAuthority(tx: Transaction, authority: CertificateAuthority): Promise<void> {
    await insertRows(tx, CertificateAuthority, authority);
  }
}
