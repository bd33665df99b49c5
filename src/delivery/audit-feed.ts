import { Injectable } from '@nestjs/common';
import { AuditStore, type StoredEvent } from '../audit/audit.store.ts';
import { feedEvent, storedEventFor } from '../audit/export-rows.ts';
import { NamedEvents } from '../audit/named-events.ts';
import type { LeafRange } from '../audit/rules/merkle.ts';
import { EVERYTHING, onlyCustomer, type Scope } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import type { NoticeRow } from './delivery.entity.ts';
import type { Webhook } from './webhook.entity.ts';
import { WebhooksStore } from './webhooks.store.ts';

/** About 150 kB, which is well below what web servers accept by default. */
const EVENTS_PER_MESSAGE = 200;

const scopeOf = ({ customerId }: Webhook): Scope => (customerId === null ? EVERYTHING : onlyCustomer(customerId));

/**
 * The audit log as a webhook gets it. A notice stores only the range of its events, so the log is not copied, and a repeated message has
 * the same events.
 */
@Injectable()
export class AuditFeed {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly named: NamedEvents,
    private readonly webhooks: WebhooksStore,
  ) {}

  /** The range of the next message; null if the webhook has received everything. */
  async nextRange(webhook: Webhook): Promise<LeafRange | null> {
    const from = webhook.nextAuditSeq;
    const last = (await this.eventsIn(webhook, { from, to: Number.MAX_SAFE_INTEGER })).at(-1);
    return last ? { from, to: Number(last.seq) + 1 } : null;
  }

  async withEvents(webhook: Webhook, notice: NoticeRow): Promise<NoticeRow> {
    const scope = scopeOf(webhook);
    const events = (await this.eventsIn(webhook, rangeOf(notice))).map((event) => storedEventFor(scope, event));
    return { ...notice, data: { events: (await this.named.of(scope, events)).map(feedEvent) } };
  }

  async markReceived({ id }: Webhook, notice: NoticeRow): Promise<void> {
    await this.database.write((tx) => this.webhooks.advanceFeed(tx, id, rangeOf(notice).to));
  }

  private eventsIn(webhook: Webhook, range: LeafRange): Promise<StoredEvent[]> {
    return this.audit.between(this.database.read, scopeOf(webhook), range, EVENTS_PER_MESSAGE);
  }
}

const rangeOf = ({ data }: NoticeRow): LeafRange => ({ from: Number(data['from']), to: Number(data['to']) });
