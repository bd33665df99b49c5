import type { RevocationReason } from './rules/revocation.ts';
import { count, id, instant, table, text, word, type Row } from '../platform/database/table.ts';
import { optional } from '../platform/database/index-choice.ts';

/** One generation of the CA of a qnetd instance. Its key never leaves the service, or the token that it was created in. */
export const CertificateAuthority = table('certificate_authorities', {
  id: id().primary(),
  instanceId: id().indexed(),
  generation: count(),
  subject: word(),
  /** null if the key is in a token. */
  sealedPrivateKey: text().nullable(),
  /** The key's place in a token, as a URI of RFC 7512; null if the key is sealed here. */
  keyUri: word().nullable(),
  pem: text(),
  sha256: word(),
  notBefore: instant(),
  notAfter: instant(),
  createdAt: instant(),
  /** The newest generation with this set issues certificates. null while its arbiter and nodes are still learning to trust it. */
  issuingSince: instant().nullable(),
  /** Since when its certificates are being replaced; null while it is in use. */
  retiringAt: instant().nullable(),
  /** Since when the qnetd instance no longer trusts it. */
  distrustedAt: instant().nullable(),
}).index(['instanceId', 'generation'], { unique: true });
export type CertificateAuthority = Row<typeof CertificateAuthority>;

/**
 * `reserved`: the serial is recorded, but nothing is signed yet. `issued`: signed; if its job was given up, it may be in use. `installed`: in a live NSS database. `superseded`: a
 * rotation replaced it and deleted its key, though a host that is restored from a backup may have it again. `discarded`: issued for a change that was undone, and removed from the host. `revoked`: its
 * arbiter refuses it, even if it has not expired.
 */
export type CertificateState = 'reserved' | 'issued' | 'installed' | 'superseded' | 'discarded' | 'revoked';

/** The condition of two partial indexes, which a query must repeat literally. */
export const wasDelivered = (state: string): string => `${state} NOT IN ('reserved', 'discarded')`;

export const Certificate = table('certificates', {
  id: id().primary(),
  customerId: id().nullable().indexed(),
  caId: id().indexed(),
  arbiterId: id(),
  clusterId: id().nullable().indexed(),
  nodeId: id().nullable(),
  purpose: word<'server' | 'client'>(),
  subject: word(),
  serial: word(),
  state: word<CertificateState>(),
  pem: text().nullable(),
  sha256: word().nullable(),
  /** SHA-256 of the SubjectPublicKeyInfo. */
  keySha256: word().nullable(),
  notBefore: instant().nullable(),
  notAfter: instant().nullable(),
  /** Since when it is on the revocation list of its CA. The state changes once the arbiter is proven to refuse it. */
  revokedAt: instant().nullable().indexed(),
  revocationReason: word<RevocationReason>().nullable(),
  /** When its expiry was recorded. */
  expiredAt: instant().nullable(),
  /** The job that requested it. */
  jobId: id(),
  version: count(),
  createdAt: instant(),
})
  .index(['state', 'id'], { name: 'certificates_by_state', where: optional('state') })
  .index(['arbiterId', 'id'], { name: 'certificates_by_arbiter', where: optional('arbiter_id') })
  .index(['id'], { name: 'certificates_of_servers', where: `purpose = 'server'` })
  .index(['createdAt'], { name: 'certificates_by_creation', where: wasDelivered('state') })
  .index(['notAfter', 'id'], { name: 'certificates_by_end' })
  .index(['notAfter', 'id'], {
    name: 'certificates_expiring',
    where: `expired_at IS NULL AND ${wasDelivered('state')}`,
  })
  .index(['expiredAt'], { name: 'certificates_expired', where: 'expired_at IS NOT NULL' })
  .index(['jobId'], { name: 'certificates_by_job' })
  .index(['sha256'], { name: 'certificates_by_fingerprint' })
  .unique(['caId', 'serial']);
export type Certificate = Row<typeof Certificate>;
