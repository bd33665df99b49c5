import { Injectable, Logger, type BeforeApplicationShutdown } from '@nestjs/common';
import { Clock, MINUTE_MS, type Instant } from '../kernel/time.ts';
import { hashToken, isSameHash } from '../platform/crypto/token-hash.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING, onlyCustomer } from '../kernel/scope.ts';
import type { Identity } from '../kernel/caller.ts';
import { forbidden, unauthenticated } from '../kernel/refusal.ts';
import { hasElapsed } from '../kernel/clock-change.ts';
import { AuthenticateAgent, refusedAgent } from './authenticate-agent.ts';
import { bearerOf, type Token, hasExpired } from './token.entity.ts';
import { idInToken } from './token-text.ts';
import { TokensStore } from './tokens.store.ts';

/** Tokens issued by this service. They are looked up for each request, so revoking one takes effect at once in every process. */
@Injectable()
export class OpaqueTokens implements BeforeApplicationShutdown {
  private readonly log = new Logger('access');
  /** The uses that are being recorded, by the id of the token. */
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(
    private readonly database: Database,
    private readonly tokens: TokensStore,
    private readonly agents: AuthenticateAgent,
    private readonly clock: Clock,
  ) {}

  /**
   * @param holder counts only with the first admin token
   * @throws a problem: 401 `token_invalid`, `token_expired`, `token_suspended`; 403 for the token of an agent, which works for one route only
   */
  async identify(shown: string, holder: string | null): Promise<Identity> {
    const hash = hashToken(shown);
    const token = await this.tokens.findByHash(this.database.read, hash);
    const now = this.clock.now();
    // The time of an index lookup depends on the hash, so the final comparison takes constant time.
    if (!token || !isShown(token, hash, now)) {
      const agent = await this.agents.run(shown);
      if (agent) throw forbidden('agent_token').of(refusedAgent(agent));
      const refusal = unauthenticated('token_invalid', { reason: 'unknown-or-revoked' });
      const id = idInToken(shown);
      const revoked = id === null ? null : await this.tokens.findRevoked(this.database.read, id);
      throw revoked ? refusal.of({ tokenId: revoked.id, customerId: revoked.customerId, name: revoked.name }) : refusal;
    }
    const who = { tokenId: token.id, customerId: token.customerId, name: token.name };
    if (hasExpired(token, now)) throw unauthenticated('token_expired').of(who);
    if (token.isSuspended) throw unauthenticated('token_suspended').of(who);
    return this.identityOf(token, hash, holder);
  }

  /** For a session, which keeps only the hash. @returns null if that secret is no longer valid */
  async withHash(hash: string, holder: string | null): Promise<Identity | null> {
    const token = await this.valid(hash);
    return token && this.identityOf(token, hash, holder);
  }

  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all(this.underWay.values());
  }

  private identityOf(token: Token, hash: string, holder: string | null): Identity {
    this.noteUse(token);
    const { id, scopes, customerId, origin, expiresAt } = token;
    const bearer = bearerOf(token);
    const scope = customerId === null ? EVERYTHING : onlyCustomer(customerId);
    const isStillValid = async (): Promise<boolean> => (await this.valid(hash)) !== null;
    const person = origin === 'boot' && holder !== null ? { subject: holder } : null;
    return { id, bearer, scopes, scope, expiresAt, person, isStillValid };
  }

  /** Records when the token was last used, to the minute. Requests do not wait for this. */
  private noteUse(token: Token): void {
    const now = this.clock.now();
    const isFresh = token.lastUsedAt !== null && !hasElapsed(token.lastUsedAt, MINUTE_MS, now);
    if (isFresh || this.underWay.has(token.id)) return;
    const noting = this.database
      .write((tx) => this.tokens.noteUse(tx, token.id, now))
      .catch((thrown: unknown) => this.log.warn(thrown))
      .finally(() => this.underWay.delete(token.id));
    this.underWay.set(token.id, noting);
  }

  private async valid(hash: string): Promise<Token | null> {
    const token = await this.tokens.findByHash(this.database.read, hash);
    const now = this.clock.now();
    return token && isShown(token, hash, now) && !hasExpired(token, now) && !token.isSuspended ? token : null;
  }
}

const isShown = ({ secretHash, oldSecretHash, oldSecretUntil }: Token, hash: string, now: Instant): boolean => {
  const isOld = oldSecretHash !== null && oldSecretUntil !== null && oldSecretUntil > now;
  return isSameHash(hash, secretHash) || (isOld && isSameHash(hash, oldSecretHash));
};
