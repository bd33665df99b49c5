import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { TokenScope } from '../kernel/token-scopes.ts';
import { count, id, instant, json, word } from '../platform/database/columns.ts';

/** A bearer token. Only the hash of its secret is stored. */
@Entity('tokens')
export class Token {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  /** SHA-256 of the whole token, hexadecimal. The token has 256 random bits, so no slow hash is needed. */
  @Index({ unique: true })
  @Column(word({ name: 'secret_hash' }))
  secretHash!: string;

  /** After a rotation, the previous secret, which stays valid until `oldSecretUntil`. */
  @Index({ unique: true })
  @Column(word({ name: 'old_secret_hash', nullable: true }))
  oldSecretHash!: string | null;

  @Column(instant({ name: 'old_secret_until', nullable: true }))
  oldSecretUntil!: Instant | null;

  @Column(json())
  scopes!: readonly TokenScope[];

  /** See `Bearer.lineage`. */
  @Column(json({ default: '[]' }))
  lineage!: readonly string[];

  /** The customer that the token is restricted to, or null for all. */
  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;

  /** `issued` through the API, or `boot`: the first admin token, from the environment or created at the first start. */
  @Column(word())
  origin!: 'issued' | 'boot';

  @Column(instant({ name: 'expires_at', nullable: true }))
  expiresAt!: Instant | null;

  @Column(instant({ name: 'last_used_at', nullable: true }))
  lastUsedAt!: Instant | null;

  @Column(count())
  version!: number;

  @Column(instant({ name: 'created_at' }))
  createdAt!: Instant;
}

/** The name of a token that no longer exists, so that the audit log can still say who did what. */
@Entity('revoked_tokens')
@Index('revoked_tokens_by_customer', ['customerId'])
export class RevokedToken {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  name!: string;

  @Column(id({ name: 'customer_id', nullable: true }))
  customerId!: string | null;
}
