import { Injectable } from '@nestjs/common';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows, lockIfShared, plainRows, rowsWhere, rowWhere } from '../platform/database/rows.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import type { ColumnsExcept } from '../platform/database/table.ts';
import { covers, type Scope } from '../kernel/scope.ts';
import { Customer, CustomerRef } from './customer.entity.ts';
import { folded, nameKey } from '../kernel/folded.ts';
import { listPage } from '../platform/database/list.ts';
import { matching, type ListFilter } from '../kernel/list-filter.ts';
import { notFound, conflict } from '../kernel/refusal.ts';
import { error } from '../kernel/finding.ts';

export interface ExternalRef {
  readonly system: string;
  readonly id: string;
}

export type CustomerWithRefs = Customer & { readonly externalRefs: readonly ExternalRef[] };

type Updated = ColumnsExcept<Customer, 'createdAt'>;

@Injectable()
export class CustomersStore {
  async find(session: Session, scope: Scope, id: string): Promise<CustomerWithRefs | null> {
    if (!covers(scope, id)) return null;
    const customer = await rowWhere(session, Customer, { id });
    return customer ? ((await this.withRefs(session, [customer]))[0] ?? null) : null;
  }

  /** @throws a refusal: 404 */
  async require(session: Session, scope: Scope, id: string): Promise<CustomerWithRefs> {
    const customer = await this.find(session, scope, id);
    if (!customer) throw notFound('customer');
    return customer;
  }

  /** Locks the customer until this transaction ends. @returns whether it exists */
  async hold(tx: Transaction, id: string): Promise<boolean> {
    return (await tx.manager.findOne(Customer, { where: { id }, ...lockIfShared(tx) })) !== null;
  }

  async findByRef(session: Session, scope: Scope, ref: ExternalRef): Promise<CustomerWithRefs | null> {
    const row = await session.manager.findOneBy(CustomerRef, { system: ref.system, ref: ref.id });
    return row ? this.find(session, scope, row.customerId) : null;
  }

  async page(
    session: Session,
    scope: Scope,
    filter: ListFilter,
    request: PageRequest,
  ): Promise<Page<CustomerWithRefs>> {
    if (scope.kind === 'customer') {
      const own = request.after === null ? await this.find(session, scope, scope.customerId) : null;
      return { items: own ? [own].filter(matching(filter)) : [], next: null };
    }
    const page = await listPage(session, { table: Customer }, scope, filter, request);
    return { items: await this.withRefs(session, page.items), next: page.next };
  }

  /** All customers with one of these names, ignoring case. A customer's scope contains no namesakes. */
  async named(session: Session, scope: Scope, names: readonly string[]): Promise<Pick<Customer, 'id' | 'name'>[]> {
    if (scope.kind === 'customer' || names.length === 0) return [];
    const lowered = names.map(() => 'LOWER(?)').join(', ');
    return plainRows(session, `SELECT id, name FROM customers WHERE LOWER(name) IN (${lowered}) ORDER BY id`, names);
  }

  /** The customers that a person means by this name, oldest first. */
  async called(session: Session, scope: Scope, name: string): Promise<CustomerWithRefs[]> {
    const tail = `WHERE REPLACE(folded_name, ' ', '') = ? ORDER BY id`;
    const similar = await entityRows(session, Customer, tail, [folded(name).replaceAll(' ', '')]);
    const same = similar.filter((one) => covers(scope, one.id) && nameKey(one.name) === nameKey(name));
    return this.withRefs(session, same);
  }

  async namesOfOthers(session: Session, id: string): Promise<string[]> {
    const rows = await plainRows<{ name: string }>(session, 'SELECT name FROM customers WHERE id <> ?', [id]);
    return rows.map(({ name }) => name);
  }

  /** @throws a refusal for the first of these references that another customer already has */
  async requireFreeRefs(session: Session, refs: readonly ExternalRef[], ownId: string | null): Promise<void> {
    for (const ref of refs) {
      const row = await session.manager.findOneBy(CustomerRef, { system: ref.system, ref: ref.id });
      if (row && row.customerId !== ownId) throw conflict(error('external_ref_taken', 'externalRefs', { ...ref }));
    }
  }

  async insert(tx: Transaction, customer: Customer, refs: readonly ExternalRef[]): Promise<void> {
    await insertRows(tx, Customer, { ...customer, foldedName: folded(customer.name) });
    await this.replaceRefs(tx, customer.id, refs);
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async update(tx: Transaction, customer: Customer, expectedVersion: number): Promise<boolean> {
    const { id, name, requiresApproval, notes, version, updatedAt } = customer;
    const change: Updated = { name, foldedName: folded(name), requiresApproval, notes, version, updatedAt };
    return (await tx.manager.update(Customer, { id, version: expectedVersion }, change)).affected === 1;
  }

  async replaceRefs(tx: Transaction, customerId: string, refs: readonly ExternalRef[]): Promise<void> {
    await tx.manager.delete(CustomerRef, { customerId });
    for (const ref of refs) {
      await insertRows(tx, CustomerRef, { id: randomUUIDv7(), customerId, system: ref.system, ref: ref.id });
    }
  }

  /** @returns false when the row no longer has the version that was read */
  async delete(tx: Transaction, id: string, expectedVersion: number): Promise<boolean> {
    await tx.manager.delete(CustomerRef, { customerId: id });
    const result = await tx.manager.delete(Customer, { id, version: expectedVersion });
    return result.affected === 1;
  }

  private async withRefs(session: Session, customers: readonly Customer[]): Promise<CustomerWithRefs[]> {
    if (customers.length === 0) return [];
    const refs = await rowsWhere(session, CustomerRef, { customerId: customers.map(({ id }) => id) }, 'ORDER BY id');
    return customers.map((customer) => ({
      ...customer,
      externalRefs: refs.filter((r) => r.customerId === customer.id).map((r) => ({ system: r.system, id: r.ref })),
    }));
  }
}
