import { events } from './event-of.ts';

type Certificate = { certificateId: string; serial: string; sha256: string | null; keySha256: string | null };

/** Events about certificates and revocation lists. */
export const CERTIFICATE_EVENTS = [
  events('certificate.reserved').with<{
    certificateId: string;
    caId: string;
    serial: string;
    subject: string;
    purpose: string;
    keySha256?: string | null;
  }>(),
  events('certificate.issued').with<{
    certificateId: string;
    serial: string;
    sha256: string;
    keySha256: string;
    notAfter: string;
  }>(),
  events(
    'certificate.installed',
    'certificate.superseded',
    'certificate.discarded',
    'certificate.revoked',
  ).with<Certificate>(),
  events('certificate.revocation-ordered', 'certificate.revocation-withdrawn').with<{
    certificateId: string;
    serial: string;
    sha256: string | null;
    reason: string;
  }>(),
  events('certificate.revocation-found').with<{
    certificateId: string | null;
    caId: string;
    serial: string;
    reason: string;
    arbiterId: string;
    listNumber: number;
  }>(),
  events('certificate.expired').with<Certificate & { state: string; notAfter: string }>(),
  events('certificate.seen').with<SeenCertificate>(),
  events('revocation-list.outdated').with<{ arbiterId: string; port: number; serials: readonly string[] }>(),
  events('revocation-list.signed').with<{
    caId: string;
    number: number;
    entries: number;
    sha256: string;
    nextUpdate: string;
  }>(),
];

/** A certificate that appeared in an NSS database since the last scan. `movedFrom` lists other places where it was seen. */
interface SeenCertificate {
  readonly sightingId: string;
  readonly certificateId: string | null;
  readonly origin: string;
  readonly host: string;
  readonly nickname: string;
  readonly subject: string;
  readonly serial: string;
  readonly sha256: string;
  readonly keySha256: string | null;
  readonly movedFrom: readonly string[];
}
