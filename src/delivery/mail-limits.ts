import { Injectable } from '@nestjs/common';
import type { Caller } from '../kernel/caller.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { tooOften } from '../kernel/refusal.ts';
import { Clock, DAY_MS, iso, plus, SECOND_MS, type Instant } from '../kernel/time.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { currentUsage, DAILY_LIMITS, type UsageKind } from './rules/mail-limits.ts';

/** Counts what each customer does with the provider's mail server. */
@Injectable()
export class MailLimits {
  constructor(
    private readonly database: Database,
    private readonly store: MailRecipientsStore,
    private readonly clock: Clock,
  ) {}

  /** Counts a request of a customer's token. The provider's tokens have no limit. @throws Refusal when the limit is used up */
  async countRequest(tx: Transaction, { scope }: Caller, kind: Exclude<UsageKind, 'mails'>): Promise<void> {
    const until = scope.kind === 'customer' ? await this.take(tx, scope.customerId, kind) : null;
    if (until === null) return;
    throw tooOften('mail_limit_reached', (until - this.clock.now()) / SECOND_MS, limitOf(kind, until));
  }

  /** @returns why the mail must not be sent; null if it was counted */
  async countMail(customerId: string, address: string): Promise<Finding | null> {
    const until = await this.database.write((tx) => this.take(tx, customerId, 'mails'));
    return until === null ? null : error('mail_limit_reached', address, limitOf('mails', until));
  }

  /** @returns when the limit is reset, if it is used up; otherwise null */
  private async take(tx: Transaction, customerId: string, kind: UsageKind): Promise<Instant | null> {
    const now = this.clock.now();
    const stored = await this.store.holdUsage(tx, { customerId, kind, since: now, used: 0 });
    const { since, used } = currentUsage(stored, now);
    if (used >= DAILY_LIMITS[kind].limit) return plus(since, DAY_MS);
    await this.store.updateUsage(tx, { customerId, kind, since, used: used + 1 });
    return null;
  }
}

const limitOf = (kind: UsageKind, until: Instant) => {
  const { limit, what } = DAILY_LIMITS[kind];
  return { limit, what, until: iso(until) };
};
