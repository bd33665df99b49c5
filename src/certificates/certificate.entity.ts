import { Column, Entity, Index, PrimaryColumn, Unique } from 'typeorm';
import type { RevocationReason } from './rules/revocation.ts';
import type { Instant } from '../kernel/time.ts';
import { count, id, instant, text, word } from '../platform/database/columns.ts';
import { optional } from '../platform/database/index-choice.ts';

/** One generation of the CA of a qnetd instance. Its key never leaves the service, or the token that it was created in. */
@Entity('certificate_authorities')
@Index(['instanceId', 'generation'], { unique: true })
export class CertificateAuthority {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'instance_id' }))
  instanceId!: string;

  @Column(count())
  generation!: number;

  @Column(word())
  subject!: string;

  /** null if the key is in a token. */
  @Column(text({ name: 'sealed_private_key', nullable: true }))
  sealedPrivateKey!: string | null;

  /** The key's place in a token, as a URI of RFC 7512; null if the key is sealed here. */
  @Column(word({ name: 'key_uri', nullable: true }))
  keyUri!: string | null;

  @Column(text())
  pem!: string;

  @Column(word())
  sha256!: string;

  @Column(instant({ name: 'not_before' }))
  notBefore!: Instant;

  @Column(instant({ name: 'not_after' }))
  notAfter!: Instant;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;

  /** The newest generation with this set issues certificates. null while its arbiter and nodes are still learning to trust it. */
  @Column(instant({ name: 'issuing_since', nullable: true }))
  issuingSince!: Instant | null;

  /** Since when its certificates are being replaced; null while it is in use. */
  @Column(instant({ name: 'retiring_at', nullable: true }))
  retiringAt!: Instant | null;

  /** Since when the qnetd instance no longer trusts it. */
  @Column(instant({ name: 'distrusted_at', nullable: true }))
  distrustedAt!: Instant | null;
}

/**
 * `reserved`: the serial is recorded, but nothing is signed yet. `issued`: signed; if its job was given up, it may be in use. `installed`: in a live NSS database. `superseded`: a
 * rotation replaced it and deleted its key. `discarded`: issued for a change that was undone, and removed from the host. `revoked`: its
 * arbiter refuses it, even if it has not expired.
 */
export type CertificateState = 'reserved' | 'issued' | 'installed' | 'superseded' | 'discarded' | 'revoked';

/** The condition of two partial indexes, which a query must repeat literally. */
export const wasDelivered = (state: string): string => `${state} NOT IN ('reserved', 'discarded')`;

@Entity('certificates')
@Index('certificates_by_state', ['state', 'id'], { where: optional('state') })
@Index('certificates_by_arbiter', ['arbiterId', 'id'], { where: optional('arbiter_id') })
@Index('certificates_of_servers', ['id'], { where: `purpose = 'server'` })
@Index('certificates_by_creation', ['createdAt'], { where: wasDelivered('state') })
@Index('certificates_by_end', ['notAfter', 'id'])
@Index('certificates_expiring', ['notAfter', 'id'], { where: `expired_at IS NULL AND ${wasDelivered('state')}` })
@Index('certificates_expired', ['expiredAt'], { where: 'expired_at IS NOT NULL' })
@Index('certificates_by_job', ['jobId'])
@Index('certificates_by_fingerprint', ['sha256'])
@Unique(['caId', 'serial'])
export class Certificate {
  @PrimaryColumn(id())
  id!: string;

  @Index()
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  @Index()
  @Column(id({ name: 'ca_id' }))
  caId!: string;

  @Column(id({ name: 'arbiter_id' }))
  arbiterId!: string;

  @Index()
  @Column(id({ name: 'cluster_id', nullable: true }))
  clusterId!: string | null;

  @Column(id({ name: 'node_id', nullable: true }))
  nodeId!: string | null;

  @Column(word())
  purpose!: 'server' | 'client';

  @Column(word())
  subject!: string;

  @Column(word())
  serial!: string;

  @Column(word())
  state!: CertificateState;

  @Column(text({ nullable: true }))
  pem!: string | null;

  @Column(word({ nullable: true }))
  sha256!: string | null;

  /** SHA-256 of the SubjectPublicKeyInfo. */
  @Column(word({ name: 'key_sha256', nullable: true }))
  keySha256!: string | null;

  @Column(instant({ name: 'not_before', nullable: true }))
  notBefore!: Instant | null;

  @Column(instant({ name: 'not_after', nullable: true }))
  notAfter!: Instant | null;

  /** Since when it is on the revocation list of its CA. The state changes once the arbiter is proven to refuse it. */
  @Index()
  @Column(instant({ name: 'revoked_at', nullable: true }))
  revokedAt!: Instant | null;

  @Column(word({ name: 'revocation_reason', nullable: true }))
  revocationReason!: RevocationReason | null;

  /** When its expiry was recorded. */
  @Column(instant({ name: 'expired_at', nullable: true }))
  expiredAt!: Instant | null;

  /** The job that requested it. */
  @Column(id({ name: 'job_id' }))
  jobId!: string;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}
