import type { Finding } from '../kernel/finding.ts';
import type { CertificateOrigin, SightedPurpose } from './rules/origin.ts';
import { id, instant, json, table, text, word, type Row } from '../platform/database/table.ts';

/** A certificate in the NSS database of one host under one nickname, whoever issued it. */
export const SightedCertificate = table('sighted_certificates', {
  id: id().primary(),
  customerId: id().nullable().indexed(),
  /** The node or the arbiter. */
  hostId: id(),
  /** Its address. */
  host: word(),
  arbiterId: id(),
  clusterId: id().nullable().indexed(),
  nodeId: id().nullable(),
  nickname: word(),
  /** The trust flags as in `certutil -L`, such as `u,u,u`. */
  trust: word(),
  sha256: word().indexed(),
  origin: word<CertificateOrigin>(),
  /** The matching certificate issued by this service, or null. */
  certificateId: id().nullable().indexed(),
  /** The matching CA of this service, or null. */
  caId: id().nullable().indexed(),
  purpose: word<SightedPurpose>(),
  subject: text(),
  issuer: text(),
  serial: word(),
  /** Kind and size: `RSA 2048`, `EC prime256v1`. */
  key: word(),
  notBefore: instant().nullable(),
  notAfter: instant().nullable(),
  pem: text(),
  firstSeenAt: instant(),
  lastSeenAt: instant(),
  /** When a scan first found it missing; null while it is there. */
  goneAt: instant().nullable(),
}).index(['hostId', 'nickname', 'sha256'], { unique: true });
export type SightedCertificate = Row<typeof SightedCertificate>;

/** When the NSS database of a host was scanned, and when the next scan is due. */
export const CertificateScan = table('certificate_scans', {
  hostId: id().primary(),
  scannedAt: instant(),
  /** The last successful scan. */
  seenAt: instant().nullable(),
  nextAt: instant(),
  /** Why the last scan failed, or null. */
  finding: json<Finding>().nullable(),
});
export type CertificateScan = Row<typeof CertificateScan>;
