import { Injectable } from '@nestjs/common';
import { LessThan } from 'typeorm';
import { notFound } from '../kernel/refusal.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { insertRows, lockIfShared, updateRow, plainRows } from '../platform/database/rows.ts';
import { Onboarding } from './onboarding.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';
import type { RecordedNode } from './waiting/rules/holds.ts';

const NODES = `SELECT c.id AS "clusterId", c.name AS "clusterName", c.state, n.via, k.fingerprint
  FROM clusters c JOIN nodes n ON n.cluster_id = c.id JOIN host_keys k ON k.id = n.host_key_id WHERE c.customer_id = ?`;

const WITH_VOTE = `SELECT n.via FROM nodes n JOIN clusters c ON c.id = n.cluster_id
  WHERE c.state = 'onboarded' AND n.via IN (SELECT id FROM tunnels WHERE waits_until IS NOT NULL)`;

export type NodeOnRecord = RecordedNode & { readonly state: 'registered' | 'onboarded' };

/** The findings of the provider's onboardings may name its arbiters and its other customers. */
const visibleIn = (scope: Scope) => (scope.kind === 'customer' ? { ...ownedBy(scope), byCustomer: true } : {});

@Injectable()
export class OnboardingsStore {
  find(session: Session, scope: Scope, id: string): Promise<Onboarding | null> {
    return session.manager.findOneBy(Onboarding, { id, ...visibleIn(scope) });
  }

  /** @throws a refusal: 404 */
  async require(session: Session, scope: Scope, id: string): Promise<Onboarding> {
    const onboarding = await this.find(session, scope, id);
    if (!onboarding) throw notFound('onboarding');
    return onboarding;
  }

  /** Reads it, and locks it until this transaction ends. @throws a refusal: 404 */
  async hold(tx: Transaction, scope: Scope, id: string): Promise<Onboarding> {
    const onboarding = await tx.manager.findOne(Onboarding, {
      where: { id, ...visibleIn(scope) },
      ...lockIfShared(tx),
    });
    if (!onboarding) throw notFound('onboarding');
    return onboarding;
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<Onboarding>> {
    return listPage(session, { table: Onboarding, begin: 'createdAt' }, scope, filter, request, {
      other: visibleIn(scope),
    });
  }

  /** Those that the caller's side, the customer or the provider, has created for this customer. Newest first. */
  createdIn(session: Session, scope: Scope, customerId: string): Promise<Onboarding[]> {
    const where = { customerId, byCustomer: false, ...visibleIn(scope) };
    return session.manager.find(Onboarding, { where, order: { id: 'DESC' } });
  }

  ofJob(session: Session, customerId: string, jobId: string): Promise<Onboarding | null> {
    return session.manager.findOneBy(Onboarding, { customerId, jobId });
  }

  createdBefore(session: Session, time: Instant): Promise<Onboarding[]> {
    return session.manager.findBy(Onboarding, { createdAt: LessThan(time) });
  }

  insert(tx: Transaction, onboarding: Onboarding): Promise<void> {
    return insertRows(tx, Onboarding, onboarding);
  }

  /** Changes nothing if the onboarding has been given another job or other input since it was read. */
  update(tx: Transaction, { id, jobId, version }: Onboarding, change: Partial<Onboarding>): Promise<void> {
    return updateRow(tx, Onboarding, { id, jobId, version }, change);
  }

  async delete(tx: Transaction, where: { id: string } | { customerId: string }): Promise<void> {
    await tx.manager.delete(Onboarding, where);
  }

  /** The tunnels that are still marked as waiting, although their clusters have the vote. */
  async tunnelsWithVote(session: Session): Promise<string[]> {
    return (await plainRows<{ via: string }>(session, WITH_VOTE, [])).map(({ via }) => via);
  }

  /** Callers have checked the scope. */
  nodesOf(session: Session, customerId: string): Promise<NodeOnRecord[]> {
    return plainRows<{ [Field in keyof NodeOnRecord]: NodeOnRecord[Field] }>(session, NODES, [customerId]);
  }
}
