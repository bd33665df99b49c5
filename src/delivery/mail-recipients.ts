import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { createOnce, type Created } from '../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { Mailer } from '../platform/mail/mailer.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { MailLimits } from './mail-limits.ts';
import type { MailRecipient } from './mail-recipient.entity.ts';
import {
  presentMailRecipient,
  recipientValues,
  type MailRecipientChange,
  type NewMailRecipient,
} from './mail-recipients.schema.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { MAX_RECIPIENTS } from './rules/mail-limits.ts';

@Injectable()
export class MailRecipients {
  constructor(
    private readonly database: Database,
    private readonly recipients: MailRecipientsStore,
    private readonly deliveries: DeliveriesStore,
    private readonly customers: CustomersStore,
    private readonly mailer: Mailer,
    private readonly limits: MailLimits,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @throws Refusal when there is no such recipient within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<MailRecipient> {
    const recipient = await this.recipients.find(session, scope, id);
    if (!recipient) throw notFound('mail recipient');
    return recipient;
  }

  /** @throws Refusal when no mail server is configured, the customer does not exist, or it has reached a limit */
  async create(
    caller: Caller,
    { address, events, language, monthlyTest, customerId: asked }: NewMailRecipient,
  ): Promise<Created<MailRecipient>> {
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.recipients.find(this.database.read, scope, id),
    );
    if (before) return { ...before, isNew: true };
    const customerId = ownerFor(caller, asked);
    if (!this.mailer.isConfigured) throw conflict('mail_not_configured');
    const recipient: MailRecipient = {
      id: caller.newResourceId ?? randomUUIDv7(),
      address,
      customerId,
      byCustomer: caller.scope.kind === 'customer',
      events: events ?? null,
      language: language ?? null,
      monthlyTest: monthlyTest ?? false,
      lastSequence: 0,
      version: 1,
      createdAt: this.clock.now(),
    };
    return this.database.write(async (tx) => {
      if (customerId !== null && !(await this.customers.find(tx, caller.scope, customerId))) throw notFound('customer');
      return createOnce(tx, {
        noun: 'mail recipient',
        twins: () => this.recipients.twinsOf(tx, recipient),
        asked: { events: recipient.events, language, monthlyTest },
        settingsOf: presentMailRecipient,
        insert: () => this.insert(tx, caller, recipient),
      });
    });
  }

  private async insert(tx: Transaction, caller: Caller, recipient: MailRecipient): Promise<MailRecipient> {
    await this.requireRoom(tx, caller);
    await this.recipients.insert(tx, recipient);
    await this.audit.record(tx, caller.actor, recipient.customerId, {
      kind: 'mail-recipient.created',
      data: { recipientId: recipient.id, address: recipient.address },
      values: recipientValues(null, recipient),
    });
    return recipient;
  }

  /** @throws Refusal when the recipient does not exist, or has changed since it was read */
  change(caller: Caller, id: string, ifMatch: string | undefined, change: MailRecipientChange): Promise<MailRecipient> {
    return this.database.write(async (tx) => {
      const before = await this.get(caller, id, tx);
      requireMatch(ifMatch, before.version);
      const after = { ...before, ...change, version: before.version + 1 };
      requireWritten(await this.recipients.update(tx, after, before.version));
      const data = { recipientId: id, address: after.address };
      await this.audit.record(tx, caller.actor, after.customerId, {
        kind: 'mail-recipient.changed',
        data,
        values: recipientValues(before, after),
      });
      return after;
    });
  }

  /** Deletes a recipient with its deliveries. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const recipient = await this.get(caller, id, tx);
      const { address, customerId, version } = recipient;
      requireMatch(ifMatch, version);
      if (!(await this.recipients.delete(tx, id, version))) throw notFound('mail recipient');
      await this.deliveries.deleteOf(tx, id);
      const data = { recipientId: id, address };
      await this.audit.record(tx, caller.actor, customerId, {
        kind: 'mail-recipient.deleted',
        data,
        values: recipientValues(recipient, null),
      });
    });
  }

  private async requireRoom(tx: Transaction, caller: Caller): Promise<void> {
    if (caller.scope.kind === 'all') return;
    // First, because its lock keeps two requests from both taking the last place.
    await this.limits.countRequest(tx, caller, 'recipients');
    if ((await this.recipients.countOf(tx, caller.scope.customerId)) < MAX_RECIPIENTS) return;
    throw conflict('too_many_recipients', { max: MAX_RECIPIENTS });
  }
}
