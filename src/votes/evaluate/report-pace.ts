import { Injectable } from '@nestjs/common';
import { take, type Bucket } from '../../kernel/token-bucket.ts';
import { Clock } from '../../kernel/time.ts';

/** How often reports alone can have a cluster evaluated again. A full minute's quota may be used at once, for example when all nodes report one fault. */
const PER_MINUTE = 6;

/**
 * Limits how often reports can change a cluster's state. A client with a node's token could otherwise add a change to the history twice a
 * second. Reports above the limit are evaluated later; readings that the service takes itself are not limited.
 */
@Injectable()
export class ReportPace {
  private readonly buckets = new Map<string, Bucket>();
  private waiting = new Set<string>();

  constructor(private readonly clock: Clock) {}

  /** @returns the clusters to evaluate now; the others follow with `due` */
  admit(clusterIds: Iterable<string>): string[] {
    return [...clusterIds].filter((clusterId) => {
      const { bucket, isAllowed } = take(this.buckets.get(clusterId) ?? null, PER_MINUTE, this.clock.now());
      this.buckets.set(clusterId, bucket);
      if (!isAllowed) this.waiting.add(clusterId);
      return isAllowed;
    });
  }

  /**
   * The delayed clusters that can be evaluated now. In an `api` process nothing calls this: the workers evaluate these clusters when their views
   * expire.
   */
  due(): string[] {
    const waiting = this.waiting;
    this.waiting = new Set();
    return this.admit(waiting);
  }
}
