import { IsNull, type FindOptionsWhere } from 'typeorm';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows } from '../platform/database/rows.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import type { Table } from '../platform/database/table.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import type { Subscriber } from './subscriber.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

/** The queries that webhooks and mail recipients share. */
export abstract class SubscribersStore<T extends Subscriber> {
  protected abstract readonly entity: Table<T>;
  /** The SQL condition for the rows that receive notices. */
  protected abstract readonly active: string;

  /** Selects the rows that exist for a caller. Every route finds its subscriber through this. */
  protected visibleIn(scope: Scope): FindOptionsWhere<T> {
    return ownedBy(scope) as FindOptionsWhere<T>;
  }

  find(session: Session, scope: Scope, id: string): Promise<T | null> {
    return session.manager.findOneBy(this.entity, { id, ...this.visibleIn(scope) });
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<T>> {
    return listPage(session, { table: this.entity }, scope, filter, request, { other: this.visibleIn(scope) });
  }

  /** Those that listen to just this customer, or with null to all, oldest first. */
  of(session: Session, customerId: string | null): Promise<T[]> {
    const where = { customerId: customerId ?? IsNull() };
    return session.manager.find<Subscriber>(this.entity, { where, order: { id: 'ASC' } }) as Promise<T[]>;
  }

  countOf(session: Session, customerId: string): Promise<number> {
    return session.manager.countBy<Subscriber>(this.entity, { customerId });
  }

  /** Active subscribers to notices about this customer (null: about none, `anybody`: about all), oldest first. */
  listeningTo(session: Session, customerId: string | null): Promise<Subscriber[]> {
    if (customerId === 'anybody') return entityRows(session, this.entity, `WHERE ${this.active} ORDER BY id`, []);
    const tail = `WHERE ${this.active} AND (customer_id IS NULL OR customer_id IN (?)) ORDER BY id`;
    return entityRows(session, this.entity, tail, [customerId]);
  }

  testedMonthly(session: Session): Promise<Subscriber[]> {
    return entityRows(session, this.entity, `WHERE ${this.active} AND monthly_test ORDER BY id`, []);
  }

  /** @returns false if it is not active, or was sent a notice since it was read */
  async lockIfUnchanged(tx: Transaction, { id, lastSequence }: Subscriber): Promise<boolean> {
    const update = tx.manager.createQueryBuilder().update<Subscriber>(this.entity).set({ lastSequence });
    return (await update.where({ id, lastSequence }).andWhere(this.active).execute()).affected === 1;
  }

  async insert(tx: Transaction, subscriber: T): Promise<void> {
    await insertRows(tx, this.entity, subscriber);
  }

  /** Leaves the version alone, because the user has changed nothing. */
  async nextSequence(tx: Transaction, id: string): Promise<number> {
    await tx.manager.increment<Subscriber>(this.entity, { id }, 'lastSequence', 1);
    return (await tx.manager.findOneByOrFail<Subscriber>(this.entity, { id })).lastSequence;
  }

  /** @returns false when the row no longer has the expected version */
  async delete(tx: Transaction, id: string, expectedVersion: number): Promise<boolean> {
    return (await tx.manager.delete(this.entity, { id, version: expectedVersion })).affected === 1;
  }
}
