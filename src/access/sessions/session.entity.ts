import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { instant, json, word } from '../../platform/database/columns.ts';

/** What the identity provider said about a user at sign-in. */
export interface SignedInPerson {
  readonly issuer: string;
  readonly subject: string;
  readonly groups: unknown;
}

/** A browser that is signed in, either with a token or as a person. It has no rights of its own. */
@Entity('sessions')
export class BrowserSession {
  /** SHA-256 of the cookie. */
  @PrimaryColumn(word({ name: 'secret_hash' }))
  secretHash!: string;

  /** SHA-256 of the token's secret, so that rotating the token ends the session too. */
  @Column(word({ name: 'token_hash', nullable: true }))
  tokenHash!: string | null;

  @Column(json({ nullable: true }))
  person!: SignedInPerson | null;

  @Index()
  @Column(instant({ name: 'expires_at' }))
  expiresAt!: Instant;
}
