import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { theJob, type Actor } from '../kernel/actor.ts';
import { nextThisUpdate, revocationTime, type RevocationListOrder, type RevocationReason } from './rules/revocation.ts';
import { parseSerialNumber } from './rules/serial.ts';
import { Clock, instant, iso, type Instant } from '../kernel/time.ts';
import { Database, type Session } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Authorities, unwrap } from './authorities.ts';
import type { Certificate } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';
import { RevocationListsStore } from './revocation-lists.store.ts';

/** A revocation list in the form that an NSS database needs. */
export interface PublishableList {
  readonly number: number;
  readonly serials: readonly string[];
  /** DER, in base64. */
  readonly base64: string;
}

/** Revocations and revocation lists. Each revocation is recorded before a list with it is signed. */
@Injectable()
export class Revocations {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly lists: RevocationListsStore,
    private readonly authorities: Authorities,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Adds a certificate to all future lists of its CA. Repeating this has no effect. */
  async order(certificateId: string, reason: RevocationReason, jobId: string): Promise<void> {
    await this.database.write(async (tx) => {
      const certificate = await this.certificates.find(tx, EVERYTHING, certificateId);
      if (!certificate || certificate.revokedAt !== null) return;
      await this.certificates.change(tx, certificateId, { revokedAt: this.clock.now(), revocationReason: reason });
      const { serial, sha256, customerId } = certificate;
      const data = { certificateId, serial, sha256, reason };
      await this.audit.record(tx, theJob(jobId), customerId, { kind: 'certificate.revocation-ordered', data });
    });
  }

  /** Whether the next list of its CA will contain this certificate. */
  async isOrdered(certificateId: string): Promise<boolean> {
    const certificate = await this.certificates.find(this.database.read, EVERYTHING, certificateId);
    return certificate !== null && certificate.revokedAt !== null;
  }

  /**
   * Removes a certificate from future lists, because the change that revoked it was undone. A revocation that was found on the arbiter
   * stays, because another job ordered it.
   */
  async withdraw(certificateId: string, jobId: string): Promise<void> {
    await this.database.write(async (tx) => {
      const certificate = await this.certificates.find(tx, EVERYTHING, certificateId);
      if (!certificate || certificate.revokedAt === null) return;
      const { caId, serial, sha256, customerId, revocationReason } = certificate;
      if (await this.lists.hasFound(tx, caId, serial)) return;
      await this.certificates.change(tx, certificateId, { revokedAt: null, revocationReason: null });
      const data = { certificateId, serial, sha256, reason: revocationReason ?? 'unspecified' };
      await this.audit.record(tx, theJob(jobId), customerId, { kind: 'certificate.revocation-withdrawn', data });
    });
  }

  /**
   * Signs the current list of a CA with the next number. Lists are cumulative, so the one with the highest number is complete.
   * @throws HostRefusal when it cannot be signed
   */
  async sign(caId: string, actor: Actor): Promise<PublishableList> {
    const issuer = await this.authorities.issuerOf(await this.authorities.get(caId));
    const order = await this.reserve(caId, issuer.validity.notAfter);
    const { der, pem, sha256 } = unwrap(await issuer.signList(order));
    const { number, entries, nextUpdate } = order;
    await this.database.write(async (tx) => {
      await this.lists.updateList(tx, { caId, number }, { pem, sha256 });
      const data = { caId, number, entries: entries.length, sha256, nextUpdate: iso(nextUpdate) };
      await this.audit.record(tx, actor, null, { kind: 'revocation-list.signed', data });
    });
    return { number, serials: entries.map(({ serial }) => serial), base64: Buffer.from(der).toString('base64') };
  }

  /** Whether a CA has revoked any certificate that has not expired. */
  async isNeeded(caId: string): Promise<boolean> {
    return (await this.revokedBy(this.database.read, caId, this.clock.now())).length > 0;
  }

  /** The number of the newest list of a CA; 0 if there is none. */
  async lastNumber(caId: string): Promise<number> {
    return (await this.lists.listOf(this.database.read, caId))?.number ?? 0;
  }

  /** Called when an empty list was removed from the arbiter's database. Its number is not used again. */
  async withdrawn(caId: string, number: number): Promise<void> {
    const nothing = { entries: 0, pem: null, sha256: null, publishedAt: null };
    await this.database.write((tx) => this.lists.updateList(tx, { caId, number }, nothing));
  }

  /** Called when the list was installed in the arbiter's database. */
  async published(caId: string, number: number): Promise<void> {
    const publishedAt = this.clock.now();
    await this.database.write((tx) => this.lists.updateList(tx, { caId, number }, { publishedAt }));
  }

  /** Reserves a number and reads the entries in one transaction, so that a higher number never has fewer revocations. */
  private reserve(caId: string, nextUpdate: Instant): Promise<RevocationListOrder> {
    return this.database.write(async (tx) => {
      await this.certificates.lockAuthority(tx, caId);
      const now = this.clock.now();
      const before = await this.lists.listOf(tx, caId);
      const thisUpdate = nextThisUpdate(now, before?.thisUpdate ?? null);
      const number = (before?.number ?? 0) + 1;
      const entries = (await this.revokedBy(tx, caId, now)).map((revoked) => entryOf(revoked, thisUpdate));
      const row = { caId, number, thisUpdate, nextUpdate, entries: entries.length, createdAt: now };
      await this.lists.reserveList(tx, { ...row, pem: null, sha256: null, publishedAt: null });
      return { number, thisUpdate, nextUpdate, entries };
    });
  }

  /** The unexpired certificates that a CA has revoked, and those known only by their serial, whose expiry is unknown. */
  private async revokedBy(session: Session, caId: string, now: Instant): Promise<Revoked[]> {
    const listed = await this.certificates.listedOf(session, EVERYTHING, caId, now);
    const serials = new Set(listed.map(({ serial }) => serial));
    const found = await this.lists.foundOf(session, caId);
    const unknown = found.filter(({ certificateId, serial }) => certificateId === null && !serials.has(serial));
    return [
      ...listed,
      ...unknown.map(({ serial, revokedAt, reason }) => ({ serial, revokedAt, revocationReason: reason })),
    ];
  }
}

type Revoked = Pick<Certificate, 'serial' | 'revokedAt' | 'revocationReason'>;

/** If the clock was set back, a revocation must still not be later than its list. */
const entryOf = ({ serial, revokedAt, revocationReason }: Revoked, thisUpdate: Instant) => ({
  serial: unwrap(parseSerialNumber(serial)),
  revokedAt: instant(Math.min(revocationTime(revokedAt ?? thisUpdate), thisUpdate)),
  reason: revocationReason ?? 'unspecified',
});
