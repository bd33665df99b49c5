import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import type { ListFilter } from '../kernel/list-filter.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { randomUUIDv7, randomWebhookSecret } from '../platform/crypto/random.ts';
import type { Secret } from '../platform/crypto/secret.ts';
import { alreadyExists, createOnce, lockCreation, type Created } from '../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { mapPage, type Page, type PageRequest } from '../platform/database/page.ts';
import { CheckReceiver, isSameReceiver } from './check-receiver.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import { EnqueueNotice } from './enqueue-notice.ts';
import { PacesStore } from './paces.store.ts';
import { ALARMS } from './rules/notice.ts';
import { FORMATS } from './rules/receivers/formats.ts';
import { testNotice } from './rules/test-words.ts';
import { SentLabelsStore } from './sent-labels.store.ts';
import { TicketsStore } from './tickets/tickets.store.ts';
import { WebhookSecrets } from './webhook-secrets.ts';
import { auditOwnerOf, type Webhook, type WebhookWithUrl } from './webhook.entity.ts';
import { webhookValues, type NewWebhook, type WebhookChange } from './webhooks.schema.ts';
import { WebhooksStore } from './webhooks.store.ts';

interface WebhookWithSecret {
  readonly webhook: WebhookWithUrl;
  /** Returned to the caller once and never shown again. */
  readonly secret: Secret;
}

/** Every notice for a customer is sent to each of its webhooks, and a receiver that hangs blocks an attempt for 15 s. */
const MAX_PER_CUSTOMER = 10;

@Injectable()
export class Webhooks {
  constructor(
    private readonly database: Database,
    private readonly webhooks: WebhooksStore,
    private readonly deliveries: DeliveriesStore,
    private readonly customers: CustomersStore,
    readonly check: CheckReceiver,
    private readonly secrets: WebhookSecrets,
    private readonly tickets: TicketsStore,
    private readonly labels: SentLabelsStore,
    private readonly paces: PacesStore,
    private readonly enqueue: EnqueueNotice,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @throws Refusal when there is no such webhook within the caller's scope */
  async get({ scope }: Caller, id: string, session: Session = this.database.read): Promise<WebhookWithUrl> {
    const webhook = await this.webhooks.find(session, scope, id);
    if (!webhook) throw notFound('webhook');
    return this.secrets.withUrl(webhook);
  }

  hasCredential(webhook: WebhookWithUrl, credential: string): boolean {
    return this.secrets.withCredential(webhook).credential === credential;
  }

  async page({ scope }: Caller, filter: ListFilter, request: PageRequest): Promise<Page<WebhookWithUrl>> {
    const page = await this.webhooks.page(this.database.read, scope, filter, request);
    return mapPage(page, (webhook) => this.secrets.withUrl(webhook));
  }

  /**
   * @returns no secret for a repeat
   * @throws Refusal when the URL cannot be used, the customer does not exist, or it has too many webhooks
   */
  async create(
    caller: Caller,
    asked: NewWebhook,
  ): Promise<{ webhook: Created<WebhookWithUrl>; secret: Secret | null }> {
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.webhooks.find(this.database.read, scope, id),
    );
    if (before) {
      // Nobody has seen its secret.
      const { webhook, secret } = await this.rotateSecret(caller, before.id, 0);
      return { webhook: { ...webhook, isNew: true }, secret };
    }
    // Microsoft may switch off a workflow of Teams that gets no message for 90 days.
    const { name, events, format, options = {}, credential = null, monthlyTest = format === 'teams' } = asked;
    const customerId = ownerFor(caller, asked.customerId);
    const { url, mayBeInside } = await this.check.ofNew(caller, asked);
    const id = caller.newResourceId ?? randomUUIDv7();
    const secret = randomWebhookSecret();
    const now = this.clock.now();
    const webhook: Webhook = {
      id,
      name,
      customerId,
      sealedUrl: this.secrets.sealUrl(id, url),
      mayBeInside,
      format,
      options,
      sealedCredential: this.secrets.sealCredential(id, credential),
      events: events ?? (FORMATS[format].isForAlarms ? ALARMS : null),
      monthlyTest,
      state: 'active',
      disabledBy: null,
      ...this.secrets.first(id, secret),
      lastSequence: 0,
      nextAuditSeq: 0,
      version: 1,
      createdAt: now,
      updatedAt: now,
    };
    const settings = { url, format, options, credential, events: webhook.events, state: webhook.state };
    const created = await this.database.write((tx) =>
      createOnce(tx, {
        noun: 'webhook',
        twins: async () => (await this.webhooks.twinsOf(tx, webhook)).map((twin) => this.secrets.withUrl(twin)),
        asked: { ...settings, monthlyTest: asked.monthlyTest },
        settingsOf: (twin) => this.secrets.withCredential(twin),
        insert: async () => {
          if (customerId !== null) await this.requireRoom(tx, caller, customerId);
          await this.webhooks.insert(tx, webhook);
          await this.record(tx, caller, 'webhook.created', { ...webhook, url });
          return { ...webhook, url };
        },
      }),
    );
    return { webhook: created, secret: created.isNew ? secret : null };
  }

  /**
   * Disabling a webhook cancels its pending deliveries.
   * @throws Refusal when the webhook does not exist or has changed since it was read, or when the new URL cannot be used
   */
  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    change: WebhookChange,
  ): Promise<WebhookWithUrl> {
    // First of all, so that callers without access to this webhook get a 404, whatever the URL.
    const stored = await this.get(caller, id);
    // Outside the transaction, because it waits for DNS.
    const newUrl = await this.check.newUrl(stored, change);
    return this.database.write(async (tx) => {
      await lockCreation(tx, 'webhook');
      const before = await this.get(caller, id, tx);
      requireMatch(ifMatch, before.version);
      const { name = before.name, events = before.events, state = before.state } = change;
      const twins = await this.webhooks.twinsOf(tx, { ...before, name });
      // Duplicates that are stored already can still be edited.
      if (twins[0] && twins.every((twin) => twin.id !== id)) throw alreadyExists('webhook', twins[0], []);
      const { receiver, credential } = this.check.changed(before, change, newUrl);
      if (!isSameReceiver(before, receiver)) await this.forgetReceiver(tx, id);
      const after: WebhookWithUrl = {
        ...before,
        name,
        events,
        monthlyTest: change.monthlyTest ?? before.monthlyTest,
        state,
        ...receiver,
        sealedUrl: this.secrets.sealUrl(id, receiver.url),
        sealedCredential: this.secrets.sealCredential(id, credential),
        disabledBy: change.state === undefined ? before.disabledBy : null,
        version: before.version + 1,
        updatedAt: this.clock.now(),
      };
      requireWritten(await this.webhooks.update(tx, rowOf(after), before.version));
      if (before.state === 'active' && state === 'disabled')
        await this.deliveries.cancelPending(tx, id, after.updatedAt);
      await this.record(tx, caller, 'webhook.changed', after, before);
      const isCorrected =
        receiver.url !== before.url || [change.credential, change.options, change.format].some(Boolean);
      if (isCorrected && state === 'active') await this.retestIfFailing(tx, after);
      return after;
    });
  }

  /** Deletes a webhook with its secrets and deliveries. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const webhook = await this.get(caller, id, tx);
      requireMatch(ifMatch, webhook.version);
      requireWritten(await this.webhooks.delete(tx, id, webhook.version));
      await this.forgetReceiver(tx, id);
      await this.deliveries.deleteOf(tx, id);
      await this.record(tx, caller, 'webhook.deleted', webhook);
    });
  }

  /** The current secret keeps signing beside the new one for `overlapHours`; an older one stops at once. */
  async rotateSecret(caller: Caller, id: string, overlapHours: number): Promise<WebhookWithSecret> {
    const secret = randomWebhookSecret();
    const webhook = await this.database.write(async (tx) => {
      const before = await this.get(caller, id, tx);
      const columns = this.secrets.replaced(before, secret, overlapHours);
      if (!columns.ok) throw conflict('webhook_secret_unreadable').withFindings(columns.findings);
      const after = { ...before, ...columns.value, version: before.version + 1, updatedAt: this.clock.now() };
      if (!(await this.webhooks.update(tx, rowOf(after), before.version)))
        throw conflict('changed_meanwhile', { reason: 'webhook-changed' });
      await this.record(tx, caller, 'webhook.secret-rotated', after, before);
      return after;
    });
    return { webhook, secret };
  }

  /** For a webhook that is deleted or gets another receiver. */
  private async forgetReceiver(tx: Transaction, webhookId: string): Promise<void> {
    await this.paces.delete(tx, webhookId);
    await this.tickets.forget(tx, { webhookId });
    await this.labels.deleteOf(tx, webhookId);
  }

  /** A failure with the old settings says nothing about the new ones. Only an attempt can show that they work (invariant 50). */
  private async retestIfFailing(tx: Transaction, { id, customerId, updatedAt }: Webhook): Promise<void> {
    if ((await this.deliveries.lastFailures(tx, [id])).size === 0) return;
    await this.deliveries.retryBy(tx, id, updatedAt);
    await this.enqueue.to(tx, testNotice(customerId, updatedAt), { channel: 'webhook', id });
  }

  private async requireRoom(tx: Transaction, { scope }: Caller, customerId: string): Promise<void> {
    if (!(await this.customers.find(tx, scope, customerId))) throw notFound('customer');
    if ((await this.webhooks.countOf(tx, customerId)) >= MAX_PER_CUSTOMER)
      throw conflict('too_many_webhooks', { max: MAX_PER_CUSTOMER });
  }

  private record(
    tx: Transaction,
    { actor }: Caller,
    kind: 'webhook.created' | 'webhook.changed' | 'webhook.deleted' | 'webhook.secret-rotated',
    webhook: WebhookWithUrl,
    before?: WebhookWithUrl,
  ): Promise<void> {
    const [was, is] = [before ? this.secrets.withCredential(before) : null, this.secrets.withCredential(webhook)];
    const values = kind === 'webhook.deleted' ? webhookValues(is, null) : webhookValues(was, is);
    return this.audit.record(tx, actor, auditOwnerOf(webhook), { kind, data: auditedWebhook(webhook), values });
  }
}

const rowOf = ({ url: _, ...row }: WebhookWithUrl): Webhook => row;

/** The host alone: the path of a webhook's URL is often a secret. */
export const auditedWebhook = ({ id: webhookId, name, url }: WebhookWithUrl) => ({
  webhookId,
  name,
  host: URL.parse(url)?.hostname ?? '',
});
