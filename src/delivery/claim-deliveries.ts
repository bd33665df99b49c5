import { Inject, Injectable } from '@nestjs/common';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Delivery } from './delivery.entity.ts';
import { paceIdOf } from './pace.entity.ts';
import { PacesStore } from './paces.store.ts';
import { mailLimit } from './rules/mail-limits.ts';
import { afterAttempts, allowedAttempts, type Limit } from './rules/pace.ts';
import { FORMATS } from './rules/receivers/formats.ts';
import { WebhooksStore } from './webhooks.store.ts';

/** Longer than any attempt takes, including the DNS lookup. */
export const LEASE_MS = MINUTE_MS;

/** Claims as many due deliveries as the limits of their receivers allow. */
@Injectable()
export class ClaimDeliveries {
  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly paces: PacesStore,
    private readonly webhooks: WebhooksStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /** @param due the most urgent first */
  run(due: readonly Delivery[]): Promise<Delivery[]> {
    const byPace = Map.groupBy(due, paceIdOf);
    return this.database.write(async (tx) => {
      const claimed: Delivery[] = [];
      // All processes lock in the same order, so that none waits for another in a circle.
      for (const id of [...byPace.keys()].toSorted()) claimed.push(...(await this.claim(tx, id, byPace.get(id) ?? [])));
      return claimed;
    });
  }

  private async claim(tx: Transaction, paceId: string, due: readonly Delivery[]): Promise<Delivery[]> {
    const [first] = due;
    if (!first) return [];
    const pace = await this.paces.lock(tx, paceId);
    const limit = await this.limitOf(tx, first);
    const now = this.clock.now();
    const allowed = allowedAttempts(pace, limit, await this.deliveries.countUnderWay(tx, first, now), now);
    const claimed: Delivery[] = [];
    for (const delivery of due.slice(0, allowed)) {
      const own = await this.deliveries.claim(tx, delivery, randomUUIDv7(), plus(now, LEASE_MS));
      if (own) claimed.push(own);
    }
    if (limit.rate) await this.paces.update(tx, paceId, afterAttempts(pace, limit, claimed.length, now));
    return claimed;
  }

  private async limitOf(tx: Transaction, { channel, targetId }: Delivery): Promise<Limit> {
    if (channel === 'mail') return mailLimit(this.config.smtp);
    const webhook = await this.webhooks.find(tx, EVERYTHING, targetId);
    return { rate: webhook ? FORMATS[webhook.format].rate : undefined };
  }
}
