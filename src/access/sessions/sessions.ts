import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Caller, Identity } from '../../kernel/caller.ts';
import { unauthenticated } from '../../kernel/refusal.ts';
import { customerOf } from '../../kernel/scope.ts';
import { Clock, HOUR_MS, instant, MINUTE_MS, type Instant } from '../../kernel/time.ts';
import { randomTokenSecret } from '../../platform/crypto/random.ts';
import type { Secret } from '../../platform/crypto/secret.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { OidcTokens, type ProvenPerson } from '../oidc-tokens.ts';
import { OpaqueTokens } from '../opaque-tokens.ts';
import type { BrowserSession } from './session.entity.ts';
import { SessionsStore } from './sessions.store.ts';

export const LONGEST_MS = 12 * HOUR_MS;
export const LINK_MS = 10 * MINUTE_MS;

export interface OpenedSession {
  readonly secret: Secret;
  readonly lastsMs: number;
}

export interface Link {
  readonly code: Secret;
  readonly expiresAt: Instant;
}

interface Owner extends Pick<BrowserSession, 'tokenHash' | 'holder' | 'person'> {
  /** When the proof of the identity provider expires. */
  readonly until: Instant | null;
}

/** A session stands for the token that opened it. Its rights are looked up for each request, so it ends with that token. */
@Injectable()
export class Sessions {
  constructor(
    private readonly database: Database,
    private readonly sessions: SessionsStore,
    private readonly opaque: OpaqueTokens,
    private readonly oidc: OidcTokens,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @param token one that has just been accepted */
  async openFor(token: string, holder: string | null): Promise<OpenedSession> {
    const owner = await this.ownerOf(token, holder);
    return this.database.write((tx) => this.open(tx, owner));
  }

  /** @throws a problem: 403 if the person has no access */
  async openAs(person: ProvenPerson): Promise<OpenedSession> {
    await this.oidc.admit(person);
    return this.database.write((tx) => this.open(tx, asOwner(person)));
  }

  /** A session that waits for the first browser that brings its code. @param token the caller's */
  async createLink(caller: Caller, token: string, holder: string | null): Promise<Link> {
    const owner = await this.ownerOf(token, holder);
    const expiresAt = instant(Math.min(this.clock.now() + LINK_MS, owner.until ?? Infinity));
    return this.database.write(async (tx) => {
      const { secret: code } = await this.open(tx, owner, expiresAt);
      await this.recordLink(tx, caller, 'created', hashToken(code.reveal()));
      return { code, expiresAt };
    });
  }

  /**
   * @param callerAs makes the caller of this request, once it is known whose link it is
   * @throws a problem: 401 `link_expired`; 403 if the person has lost access
   */
  async openByLink(code: string, callerAs: (owner: Identity) => Caller): Promise<OpenedSession> {
    const now = this.clock.now();
    const session = await this.sessions.find(this.database.read, hashToken(code), now);
    const owner = session?.linkUntil && session.linkUntil > now && (await this.behind(session));
    if (!owner) throw unauthenticated('link_expired');
    const secret = randomTokenSecret();
    await this.database.write(async (tx) => {
      const isFirst = await this.sessions.useLink(tx, session.secretHash, hashToken(secret.reveal()));
      if (!isFirst) throw unauthenticated('link_expired');
      await this.recordLink(tx, callerAs(owner), 'used', session.secretHash);
    });
    return { secret, lastsMs: session.expiresAt - now };
  }

  /** @throws a problem: 401 `session_ended`; 403 if the person has lost access */
  async identify(cookie: string): Promise<Identity> {
    const find = () => this.sessions.find(this.database.read, hashToken(cookie), this.clock.now());
    const session = await find();
    const identity = session?.linkUntil === null && (await this.behind(session));
    if (!identity) throw unauthenticated('session_ended');
    return { ...identity, isStillValid: async () => (await find()) !== null && identity.isStillValid() };
  }

  close(cookie: string): Promise<void> {
    return this.database.write((tx) => this.sessions.delete(tx, hashToken(cookie)));
  }

  private async ownerOf(token: string, holder: string | null): Promise<Owner> {
    if (this.oidc.takes(token)) return asOwner(await this.oidc.verify(token));
    return { tokenHash: hashToken(token), holder, person: null, until: null };
  }

  private behind({ tokenHash, holder, person, expiresAt }: BrowserSession): Promise<Identity | null> {
    return person ? this.oidc.admit({ ...person, expiresAt }) : this.opaque.withHash(tokenHash ?? '', holder);
  }

  private async open(
    tx: Transaction,
    { until, ...who }: Owner,
    linkUntil: Instant | null = null,
  ): Promise<OpenedSession> {
    const secret = randomTokenSecret();
    const now = this.clock.now();
    const expiresAt = instant(Math.min(now + LONGEST_MS, until ?? Infinity));
    const row = { ...who, secretHash: hashToken(secret.reveal()), linkUntil, expiresAt };
    await this.sessions.insert(tx, row, now);
    return { secret, lastsMs: expiresAt - now };
  }

  private recordLink(
    tx: Transaction,
    { actor, scope }: Caller,
    what: 'created' | 'used',
    codeHash: string,
  ): Promise<void> {
    const data = { link: codeHash.slice(0, 12) };
    return this.audit.record(tx, actor, customerOf(scope), { kind: `sign-in-link.${what}`, data });
  }
}

const asOwner = ({ expiresAt, ...person }: ProvenPerson): Owner => ({
  tokenHash: null,
  holder: null,
  person,
  until: expiresAt,
});
