import { Inject, Injectable } from '@nestjs/common';
import type { Identity } from '../../kernel/caller.ts';
import { unauthenticated } from '../../kernel/refusal.ts';
import { HOUR_MS, instant, type Clock, type Instant } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomTokenSecret } from '../../platform/crypto/random.ts';
import type { Secret } from '../../platform/crypto/secret.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { Database } from '../../platform/database/database.ts';
import { OidcTokens, type ProvenPerson } from '../oidc-tokens.ts';
import { OpaqueTokens } from '../opaque-tokens.ts';
import type { BrowserSession } from './session.entity.ts';
import { SessionsStore } from './sessions.store.ts';

export const LONGEST_MS = 12 * HOUR_MS;

export interface OpenedSession {
  readonly secret: Secret;
  readonly lastsMs: number;
}

/** A session stands for the token that opened it. Its rights are looked up for each request, so it ends with that token. */
@Injectable()
export class Sessions {
  constructor(
    private readonly database: Database,
    private readonly sessions: SessionsStore,
    private readonly opaque: OpaqueTokens,
    private readonly oidc: OidcTokens,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @param token one that has just been accepted */
  async openFor(token: string): Promise<OpenedSession> {
    if (this.oidc.takes(token)) return this.openAs(await this.oidc.verify(token));
    return this.open({ tokenHash: hashToken(token), person: null }, null);
  }

  /** @throws a problem: 403 if the person has no access */
  async openAs({ expiresAt, ...person }: ProvenPerson): Promise<OpenedSession> {
    await this.oidc.admit({ ...person, expiresAt });
    return this.open({ tokenHash: null, person }, expiresAt);
  }

  /** @throws a problem: 401 `session_ended`; 403 if the person has lost access */
  async identify(cookie: string): Promise<Identity> {
    const find = () => this.sessions.find(this.database.read, hashToken(cookie), this.clock.now());
    const session = await find();
    const identity = session && (await this.behind(session));
    if (!identity) throw unauthenticated('session_ended');
    return { ...identity, isStillValid: async () => (await find()) !== null && identity.isStillValid() };
  }

  close(cookie: string): Promise<void> {
    return this.database.write((tx) => this.sessions.delete(tx, hashToken(cookie)));
  }

  private behind({ tokenHash, person, expiresAt }: BrowserSession): Promise<Identity | null> {
    return person ? this.oidc.admit({ ...person, expiresAt }) : this.opaque.withHash(tokenHash ?? '');
  }

  private async open(who: Pick<BrowserSession, 'tokenHash' | 'person'>, until: Instant | null): Promise<OpenedSession> {
    const [secret, now] = [randomTokenSecret(), this.clock.now()];
    const expiresAt = instant(Math.min(now + LONGEST_MS, until ?? Infinity));
    const row = { ...who, secretHash: hashToken(secret.reveal()), expiresAt };
    await this.database.write((tx) => this.sessions.insert(tx, row, now));
    return { secret, lastsMs: expiresAt - now };
  }
}
