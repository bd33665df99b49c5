import { Inject, Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { take, type Bucket } from '../kernel/token-bucket.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { tooOften } from '../kernel/refusal.ts';
import { setRateLimitHeaders } from '../platform/http/rate-limit-headers.ts';
import { setMostRecent } from './most-recent.ts';

/** More tokens than one installation supports. Beyond that, the least recently used one is forgotten. */
const REMEMBERED = 50_000;
/** An agent reports once a minute, and within seconds of a change. */
const REPORTS_PER_MINUTE = 120;

/** How many requests each token has left, in this process. */
@Injectable()
export class RateLimits {
  private readonly buckets = new Map<string, Bucket>();
  private readonly perMinute: number;

  constructor(
    private readonly clock: Clock,
    @Inject(CONFIG) { access }: Config,
  ) {
    this.perMinute = access.requestsPerMinute;
  }

  /** @throws a problem: 429 `rate_limited` */
  takeRequest(tokenId: string, response: Response): void {
    this.take(tokenId, this.perMinute, response);
  }

  /** For the agent on a node. @throws a problem: 429 `rate_limited` */
  takeReport(tokenId: string, response: Response): void {
    this.take(tokenId, Math.min(REPORTS_PER_MINUTE, this.perMinute), response);
  }

  private take(id: string, perMinute: number, response: Response): void {
    const taken = take(this.buckets.get(id) ?? null, perMinute, this.clock.now());
    setMostRecent(this.buckets, id, taken.bucket, REMEMBERED);
    setRateLimitHeaders(response, perMinute, taken);
    if (taken.isAllowed) return;
    throw tooOften('rate_limited', taken.retryAfterMs / SECOND_MS, { perMinute });
  }
}
