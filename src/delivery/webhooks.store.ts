import { Injectable } from '@nestjs/common';
import { LessThan, type FindOptionsWhere } from 'typeorm';
import { nameKey } from '../kernel/folded.ts';
import type { Scope } from '../kernel/scope.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, updateRow } from '../platform/database/rows.ts';
import { SubscribersStore } from './subscribers.store.ts';
import { Webhook } from './webhook.entity.ts';

@Injectable()
export class WebhooksStore extends SubscribersStore<Webhook> {
  protected readonly entity = Webhook;
  protected readonly active = `state = 'active'`;

  /** A webhook that the provider has created may lead into its network, or carry its credentials, even if it is about one customer. */
  protected override visibleIn(scope: Scope): FindOptionsWhere<Webhook> {
    return scope.kind === 'all' ? {} : { customerId: scope.customerId, mayBeInside: false };
  }

  /** The provider's webhooks for a customer and the customer's own never count as the same, or one side would get the other's. */
  async twinsOf(session: Session, { customerId, mayBeInside, name }: Webhook): Promise<Webhook[]> {
    const all = await this.of(session, customerId);
    return all.filter((one) => one.mayBeInside === mayBeInside && nameKey(one.name) === nameKey(name));
  }

  activeIn(session: Session, format: Webhook['format']): Promise<Webhook[]> {
    return session.manager.findBy(Webhook, { format, state: 'active' });
  }

  subscribedToLog(session: Session): Promise<Webhook[]> {
    return entityRows(session, Webhook, `WHERE ${this.active} AND events LIKE '%"audit.events"%'`, []);
  }

  /** Never goes back, because a person may send an old message again. */
  async advanceFeed(tx: Transaction, id: string, nextAuditSeq: number): Promise<void> {
    await tx.manager.update(Webhook, { id, nextAuditSeq: LessThan(nextAuditSeq) }, { nextAuditSeq });
  }

  /** @returns false when the row no longer has the expected version */
  async update(tx: Transaction, webhook: Webhook, expectedVersion: number): Promise<boolean> {
    // Notices advance these two without changing the version, so the values that were read may be outdated.
    const { id, lastSequence: _, nextAuditSeq: __, ...change } = webhook;
    return (await tx.manager.update(Webhook, { id, version: expectedVersion }, change as object)).affected === 1;
  }

  /** @returns false when it was not active */
  async disable(tx: Transaction, webhook: Webhook): Promise<boolean> {
    const { id, disabledBy, updatedAt } = webhook;
    const known = await tx.manager.findOneBy(Webhook, { id, state: 'active' });
    if (!known) return false;
    const version = known.version + 1;
    await updateRow(tx, Webhook, { id, version: known.version }, { state: 'disabled', disabledBy, updatedAt, version });
    return true;
  }
}
