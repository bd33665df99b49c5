import { Inject, Injectable } from '@nestjs/common';
import { setMostRecent } from './most-recent.ts';
import { counted, isLocked, type Guesses } from './rules/guesses.ts';
import { SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { hashToken } from '../platform/crypto/token-hash.ts';
import { tooOften } from '../kernel/refusal.ts';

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
    @Inject(CLOCK) private readonly clock: Clock,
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
