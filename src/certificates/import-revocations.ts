import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { theJob, type Actor } from '../kernel/actor.ts';
import {
  readRevocationList,
  type RevocationListReading,
  type RevokedReading,
} from './rules/revocation-list-reading.ts';
import { reasonOf } from './rules/revocation.ts';
import type { InstalledList } from './rules/installed-list.ts';
import { error } from '../kernel/finding.ts';
import { Clock } from '../kernel/time.ts';
import { HostRefusal } from '../inventory/hosts/host-session.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { revocationListsIn } from '../platform/crypto/nss-lists.ts';
import { encodePem } from '../platform/crypto/pem.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { Authorities } from './authorities.ts';
import type { CertificateAuthority } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';
import { RevocationListsStore } from './revocation-lists.store.ts';

/** Where a list was read, and by which job. */
export interface ListOrigin {
  readonly caId: string;
  readonly arbiterId: string;
  readonly jobId: string;
  /** If it was no job. */
  readonly actor?: Actor;
}

/** A list whose signature was checked. */
interface ProvenList {
  readonly der: Uint8Array;
  readonly reading: RevocationListReading;
}

/**
 * Updates the database from an arbiter's revocation list. This is only needed after a backup was restored: each list's number is recorded
 * before the list is signed, so otherwise no arbiter can have a higher number.
 */
@Injectable()
export class ImportRevocations {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly lists: RevocationListsStore,
    private readonly authorities: Authorities,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * Records all revocations on the list that the database does not have, and the number of the list, so that the next one is higher.
   * @throws HostRefusal if this CA did not sign the list
   */
  async run(list: InstalledList, origin: ListOrigin): Promise<void> {
    const { caId } = origin;
    const known = await this.lists.listOf(this.database.read, caId);
    if (list.number <= (known?.number ?? 0)) return;
    const proven = await this.prove(list, await this.authorities.get(caId));
    await this.database.write(async (tx) => {
      await this.certificates.lockAuthority(tx, caId);
      // Another job may have read this list in the meantime, and then withdrawn one of its own revocations.
      const before = await this.lists.listOf(tx, caId);
      if (list.number <= (before?.number ?? 0)) return;
      for (const entry of proven.reading.entries) await this.importEntry(tx, entry, list.number, origin);
      await this.replaceList(tx, proven, caId);
    });
  }

  private async prove({ number, database }: InstalledList, authority: CertificateAuthority): Promise<ProvenList> {
    const issuer = await this.authorities.issuerOf(authority);
    for (const der of revocationListsIn(Buffer.from(database ?? '', 'base64'))) {
      const read = readRevocationList(der, authority.subject);
      if (read.ok && read.value.number === number && issuer.hasSigned(read.value)) return { der, reading: read.value };
    }
    throw new HostRefusal(error('crl_not_ours', authority.subject, { number }));
  }

  private async importEntry(
    tx: Transaction,
    { serial, revokedAt, reasonCode }: RevokedReading,
    listNumber: number,
    { caId, arbiterId, jobId, actor = theJob(jobId) }: ListOrigin,
  ): Promise<void> {
    const certificate = await this.certificates.findBySerial(tx, caId, serial);
    if (certificate?.revokedAt || (await this.lists.hasFound(tx, caId, serial))) return;
    const reason = reasonOf(reasonCode);
    // If it was reserved before the backup and signed after it, its expiry is unknown, so only its serial is stored.
    const certificateId = certificate?.notAfter ? certificate.id : null;
    if (certificateId !== null)
      await this.certificates.change(tx, certificateId, { state: 'revoked', revokedAt, revocationReason: reason });
    const foundAt = this.clock.now();
    const row = { caId, serial, certificateId, revokedAt, reason, arbiterId, listNumber, jobId, foundAt };
    await this.lists.insertFound(tx, row);
    await this.audit.record(tx, actor, certificate?.customerId ?? null, {
      kind: 'certificate.revocation-found',
      data: { certificateId, caId, serial, reason, arbiterId, listNumber },
    });
  }

  /** Replaces the newest recorded list by the arbiter's. */
  private replaceList(tx: Transaction, { der, reading }: ProvenList, caId: string): Promise<void> {
    const { number, thisUpdate, nextUpdate, entries } = reading;
    const now = this.clock.now();
    return this.lists.reserveList(tx, {
      caId,
      number,
      thisUpdate,
      nextUpdate,
      entries: entries.length,
      pem: encodePem('X509 CRL', der),
      sha256: sha256(der),
      publishedAt: now,
      createdAt: now,
    });
  }
}
