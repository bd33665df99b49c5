import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { originOf, purposeOf } from './rules/origin.ts';
import { Clock, DAY_MS, plus, type Instant } from '../kernel/time.ts';
import { encodePem } from '../platform/crypto/pem.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Certificate, CertificateAuthority } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';
import type { SeenCertificate } from './seen-certificates.ts';
import type { SightedCertificate } from './sighted-certificate.entity.ts';
import { SightingsStore, type ScannedHost } from './sightings.store.ts';

/** How long a certificate that was removed from a host stays listed. The audit log keeps it permanently. */
const LISTED_MS = 30 * DAY_MS;

/** What is known about newly found certificates, by fingerprint. */
interface Known {
  readonly certificates: ReadonlyMap<string | null, Certificate>;
  readonly authorities: ReadonlyMap<string, CertificateAuthority>;
  readonly elsewhere: ReadonlyMap<string, readonly SightedCertificate[]>;
}

/** Records what a scan found in a host's NSS database. New and moved certificates are also recorded in the audit log. */
@Injectable()
export class RecordSightings {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly sightings: SightingsStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async run(scanned: ScannedHost, seen: readonly SeenCertificate[]): Promise<void> {
    await this.database.write(async (tx) => {
      const at = this.clock.now();
      await this.sightings.forgetGone(tx, scanned.host.id, plus(at, -LISTED_MS));
      const before = new Map((await this.sightings.onHost(tx, scanned.host.id)).map((row) => [keyOfRow(row), row]));
      const added = seen.filter((one) => before.get(keyOf(one))?.goneAt !== null);
      const known = await this.knownOf(tx, added);
      for (const one of added)
        await this.recordNew(tx, scanned, one, { row: before.get(keyOf(one)) ?? null, known, at });
      await this.updateKnown(tx, before, new Map(seen.map((one) => [keyOf(one), one])), at);
    });
  }

  private async knownOf(tx: Transaction, added: readonly SeenCertificate[]): Promise<Known> {
    const sha256s = added.map(({ description }) => description.sha256);
    const certificates = await this.certificates.withFingerprints(tx, EVERYTHING, sha256s);
    const authorities = await this.certificates.authoritiesWithFingerprints(tx, sha256s);
    return {
      certificates: new Map(certificates.map((one) => [one.sha256, one])),
      authorities: new Map(authorities.map((one) => [one.sha256, one])),
      elsewhere: Map.groupBy(await this.sightings.withFingerprints(tx, sha256s), ({ sha256 }) => sha256),
    };
  }

  /** Updates the certificates that the previous scan found: they are still there, perhaps with different trust, or were removed. */
  private async updateKnown(
    tx: Transaction,
    before: ReadonlyMap<string, SightedCertificate>,
    seen: ReadonlyMap<string, SeenCertificate>,
    at: Instant,
  ): Promise<void> {
    const { still = [], gone = [] } = Object.groupBy(before.values(), (row) =>
      seen.has(keyOfRow(row)) ? 'still' : 'gone',
    );
    const newlyGone = gone.filter(({ goneAt }) => goneAt === null);
    await this.sightings.update(tx, still, { lastSeenAt: at, goneAt: null });
    await this.sightings.update(tx, newlyGone, { goneAt: at });
    for (const row of still) {
      const trust = seen.get(keyOfRow(row))?.trust ?? row.trust;
      if (trust !== row.trust) await this.sightings.update(tx, [row], { trust });
    }
  }

  /** Records a certificate that the previous scan did not find: it is new, is back, or has moved from another place. */
  private async recordNew(
    tx: Transaction,
    scanned: ScannedHost,
    one: SeenCertificate,
    { row, known, at }: { readonly row: SightedCertificate | null; readonly known: Known; readonly at: Instant },
  ): Promise<void> {
    const elsewhere = (known.elsewhere.get(one.description.sha256) ?? []).filter(({ id }) => id !== row?.id);
    const sighting = row ?? rowOf(scanned, one, known, at);
    if (!row) await this.sightings.insert(tx, sighting);
    // Every host of an instance has its CA, and an arbiter may list a node's certificate as distrusted. Neither is a move.
    const isExpected = sighting.purpose === 'ca' || one.trust.startsWith('p');
    const movedFrom = isExpected ? [] : elsewhere.map((other) => placeFor(sighting.customerId, other));
    const { id: sightingId, certificateId, origin, host, nickname, subject, serial, sha256 } = sighting;
    const { keySha256 } = one.description;
    await this.audit.record(tx, THE_SERVICE, sighting.customerId, {
      kind: 'certificate.seen',
      data: { sightingId, certificateId, origin, host, nickname, subject, serial, sha256, keySha256, movedFrom },
    });
  }
}

/** Hides hosts of other customers from the customer who reads the event. */
const placeFor = (reader: string | null, { customerId, host, nickname }: SightedCertificate): string =>
  reader === null || reader === customerId ? `${host} ${nickname}` : 'a host of another customer';

const keyOf = ({ nickname, description }: SeenCertificate): string => `${nickname}\n${description.sha256}`;
const keyOfRow = ({ nickname, sha256 }: SightedCertificate): string => `${nickname}\n${sha256}`;

const rowOf = (
  { host, customerId, arbiterId, clusterId, nodeId }: ScannedHost,
  { nickname, trust, der, description }: SeenCertificate,
  { certificates, authorities }: Known,
  at: Instant,
): SightedCertificate => {
  const { sha256, subject, issuer, serial, key, isCa, validity } = description;
  const certificate = certificates.get(sha256) ?? null;
  const authority = authorities.get(sha256) ?? null;
  return {
    id: randomUUIDv7(),
    // Certificates on a node belong to the node's customer, even if they were issued for somebody else. Those on an arbiter belong to the
    // customer of their cluster, if known, otherwise to the MSP.
    customerId: customerId ?? certificate?.customerId ?? null,
    hostId: host.id,
    host: host.address,
    arbiterId,
    nodeId,
    clusterId: clusterId ?? certificate?.clusterId ?? null,
    nickname,
    trust,
    sha256,
    subject,
    issuer,
    serial,
    key,
    origin: originOf({ isKnown: certificate !== null || authority !== null, issuer, validity }),
    certificateId: certificate?.id ?? null,
    caId: authority?.id ?? null,
    purpose: purposeOf(nickname, isCa),
    notBefore: validity?.notBefore ?? null,
    notAfter: validity?.notAfter ?? null,
    pem: encodePem('CERTIFICATE', der),
    firstSeenAt: at,
    lastSeenAt: at,
    goneAt: null,
  };
};
