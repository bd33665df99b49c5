import { Inject, Injectable } from '@nestjs/common';
import type { Request } from 'express';
import type { Agent } from '../kernel/agent.ts';
import type { Identity } from '../kernel/caller.ts';
import { HOLDER_HEADER, holderIn } from '../kernel/holder.ts';
import { Refusal, unauthenticated, tooOften } from '../kernel/refusal.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { cookieIn, requireOwnSite, SESSION_COOKIE } from '../platform/http/cookies.ts';
import { networkOf, remoteAddressOf } from '../platform/http/remote-address.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { hashToken } from '../platform/crypto/token-hash.ts';
import { AuthenticateAgent } from './authenticate-agent.ts';
import { OidcTokens } from './oidc-tokens.ts';
import { OpaqueTokens } from './opaque-tokens.ts';
import { Sessions } from './sessions/sessions.ts';
import { setMostRecent } from './most-recent.ts';
import { counted, isLocked, type Guesses } from './rules/guesses.ts';

/** RFC 6750, section 2.1; the scheme's name in any case (RFC 9110, section 11.1). */
const BEARER = /^bearer +(?<token>[\x21-\x7e]+)$/i;

/** Attackers may use more addresses than this; then the oldest ones are forgotten. */
const ADDRESSES = 10_000;
const KNOWN = 100_000;

/**
 * Locks addresses from which somebody guesses tokens. Many users may share one address behind a proxy or NAT, so a token that was
 * accepted from there before still works during the lock. Any other token is refused without a lookup, even if it would be valid.
 */
@Injectable()
export class Lockout {
  private readonly guesses = new Map<string, Guesses>();
  private readonly known = new Map<string, true>();
  private readonly allowed: number;

  constructor(
    private readonly clock: Clock,
    @Inject(CONFIG) { access }: Config,
  ) {
    this.allowed = access.lockAfter;
  }

  /** @param network from `networkOf` @throws a problem: 429 `locked_out` */
  requireOpen(network: string, shown: string): void {
    const guesses = this.guesses.get(network);
    const now = this.clock.now();
    if (!guesses || !isLocked(guesses, now) || this.known.has(placeOf(network, shown))) return;
    const seconds = ((guesses.lockedUntil ?? now) - now) / SECOND_MS;
    throw tooOften('locked_out', seconds);
  }

  noteWrong(network: string, shown: string): void {
    const guesses = counted(this.guesses.get(network), hashToken(shown), this.allowed, this.clock.now());
    setMostRecent(this.guesses, network, guesses, ADDRESSES);
    this.known.delete(placeOf(network, shown));
  }

  noteRight(network: string, shown: string): void {
    setMostRecent(this.known, placeOf(network, shown), true, KNOWN);
  }
}

const placeOf = (network: string, shown: string): string => `${network} ${hashToken(shown)}`;

/** Identifies the caller of a request. */
@Injectable()
export class Authenticate {
  constructor(
    private readonly opaque: OpaqueTokens,
    private readonly oidc: OidcTokens,
    private readonly agents: AuthenticateAgent,
    private readonly lockout: Lockout,
    private readonly sessions: Sessions,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /**
   * @throws a problem: 401 without a token, `token_invalid`, `token_expired`; 403 for the token of an agent, which works for one route
   * only, and for a user whose groups grant nothing; 429 `locked_out`; 503 while OIDC tokens cannot be checked
   */
  async run(request: Request): Promise<Identity> {
    const cookie = sessionIn(request);
    if (cookie !== null) {
      requireOwnSite(request, this.config.publicUrl);
      return this.sessions.identify(cookie);
    }
    const shown = shownIn(request);
    // No lockout for OIDC tokens: a signature cannot be guessed, and each user presents a new token every few minutes.
    if (this.oidc.takes(shown)) return this.oidc.identify(shown);
    const network = this.requireOpen(request, shown);
    const identity = await this.identify(network, shown, holderOf(request));
    this.lockout.noteRight(network, shown);
    return identity;
  }

  /** @returns null if it is not the token of an agent @throws a problem: 401 without a token, 429 `locked_out` */
  async agent(request: Request): Promise<Agent | null> {
    if (sessionIn(request) !== null) return null;
    const shown = shownIn(request);
    if (this.oidc.takes(shown)) return null;
    const network = this.requireOpen(request, shown);
    const agent = await this.agents.run(shown);
    if (agent) this.lockout.noteRight(network, shown);
    return agent;
  }

  /** @returns the network that the request comes from */
  private requireOpen(request: Request, shown: string): string {
    const network = networkOf(remoteAddressOf(request));
    this.lockout.requireOpen(network, shown);
    return network;
  }

  private async identify(network: string, shown: string, holder: string | null): Promise<Identity> {
    try {
      return await this.opaque.identify(shown, holder);
    } catch (thrown) {
      if (thrown instanceof Refusal && thrown.code === 'token_invalid') this.lockout.noteWrong(network, shown);
      throw thrown;
    }
  }
}

/** A token in the header comes first. */
const sessionIn = (request: Request): string | null =>
  request.header('authorization') === undefined ? cookieIn(request, SESSION_COOKIE) : null;

export const holderOf = (request: Request): string | null => holderIn(request.header(HOLDER_HEADER));

export const isAnonymous = (request: Request): boolean =>
  request.header('authorization') === undefined && sessionIn(request) === null;

/** @throws a problem: 401 without a token */
export const shownIn = (request: Request): string => {
  const token = BEARER.exec(request.header('authorization') ?? '')?.groups?.token;
  if (token === undefined) throw unauthenticated('unauthorized', { reason: 'no-token' });
  return token;
};
