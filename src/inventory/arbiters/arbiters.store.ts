import { Injectable } from '@nestjs/common';
import { In, IsNull } from 'typeorm';
import { AuditEventRow } from '../../audit/audit-event.entity.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { insertRows, plainRows, rowsWhere, rowWhere } from '../../platform/database/rows.ts';
import type { Page, PageRequest } from '../../platform/database/page.ts';
import { EVERYTHING, type Scope } from '../../kernel/scope.ts';
import { Cluster } from '../clusters/cluster.entity.ts';
import { Arbiter, QnetdInstance } from './arbiter.entity.ts';
import { indexed } from '../../platform/database/index-choice.ts';
import type { ColumnsExcept } from '../../platform/database/table.ts';
import { listPage } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';
import { notFound } from '../../kernel/refusal.ts';

/** Arbiters belong to the MSP: a customer's scope contains none. */
/** These columns never change, or have a method of their own. */
type UpdatedInstance = ColumnsExcept<
  QnetdInstance,
  'arbiterId' | 'admit' | 'serviceAddresses' | 'redirect' | 'formerHosts' | 'jobId'
>;

@Injectable()
export class ArbitersStore {
  async find(session: Session, scope: Scope, id: string): Promise<Arbiter | null> {
    return scope.kind === 'all' ? rowWhere(session, Arbiter, { id }) : null;
  }

  /** @throws a refusal: 404 */
  async require(session: Session, scope: Scope, id: string): Promise<Arbiter> {
    const arbiter = await this.find(session, scope, id);
    if (!arbiter) throw notFound('arbiter');
    return arbiter;
  }

  async page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<Arbiter>> {
    return scope.kind === 'all'
      ? listPage(session, { table: Arbiter }, scope, filter, request)
      : { items: [], next: null };
  }

  all(session: Session): Promise<Arbiter[]> {
    return session.manager.find(Arbiter, { order: { id: 'ASC' } });
  }

  standbyOf(session: Session, id: string): Promise<Arbiter | null> {
    return session.manager.findOneBy(Arbiter, { standbyFor: id });
  }

  insert(tx: Transaction, arbiter: Arbiter): Promise<void> {
    return insertRows(tx, Arbiter, arbiter);
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async update(tx: Transaction, { id, ...values }: Arbiter, expectedVersion: number): Promise<boolean> {
    return (await tx.manager.update(Arbiter, { id, version: expectedVersion }, values)).affected === 1;
  }

  async isInUse(session: Session, id: string): Promise<boolean> {
    const sql = `SELECT id FROM clusters WHERE arbiter_id = ? UNION ALL SELECT id FROM arbiters WHERE standby_for = ?
      UNION ALL SELECT id FROM qnetd_instances WHERE arbiter_id = ? AND state = 'prepared' LIMIT 1`;
    return (await plainRows(session, sql, [id, id, id])).length > 0;
  }

  /** Its standby becomes an ordinary arbiter. */
  async delete(tx: Transaction, id: string): Promise<void> {
    await tx.manager.update(Arbiter, { standbyFor: id }, { standbyFor: null });
    await tx.manager.delete(QnetdInstance, { arbiterId: id });
    await tx.manager.delete(Arbiter, { id });
  }

  async onboardedClusterIds(session: Session, arbiterId: string): Promise<string[]> {
    const rows = await session.manager.find(Cluster, {
      select: { id: true },
      where: { arbiterId, state: 'onboarded' },
    });
    return rows.map(({ id }) => id);
  }

  /** Every address that an arbiter has, or has had. */
  async addressesEver(session: Session): Promise<Set<string>> {
    const kind = indexed(In(['arbiter.registered', 'arbiter.changed']));
    const events = await session.manager.findBy(AuditEventRow, { kind });
    return new Set(events.map(({ data }) => String(data['address'])));
  }

  /** Locks the arbiter until this transaction ends. */
  async hold(tx: Transaction, id: string): Promise<void> {
    await tx.manager.update(Arbiter, { id }, { id });
  }

  insertInstance(tx: Transaction, instance: QnetdInstance): Promise<void> {
    return insertRows(tx, QnetdInstance, instance);
  }

  async deleteInstance(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(QnetdInstance, { id });
  }

  /** Marks an instance as being changed by a job. @returns false when another job holds it */
  async occupy(tx: Transaction, instanceId: string, jobId: string): Promise<boolean> {
    const result = await tx.manager.update(QnetdInstance, { id: instanceId, jobId: IsNull() }, { jobId });
    return result.affected === 1;
  }

  /** Reads the instance and locks it until this transaction ends, so that no job can begin to change it. */
  async findForUse(tx: Transaction, instanceId: string): Promise<QnetdInstance | null> {
    await tx.manager.update(QnetdInstance, { id: instanceId }, { id: instanceId });
    return tx.manager.findOneBy(QnetdInstance, { id: instanceId });
  }

  async release(tx: Transaction, instanceId: string, jobId: string): Promise<void> {
    await tx.manager.update(QnetdInstance, { id: instanceId, jobId }, { jobId: null });
  }

  instancesOf(session: Session, scope: Scope, arbiterId: string): Promise<QnetdInstance[]> {
    if (scope.kind !== 'all') return Promise.resolve([]);
    return rowsWhere(session, QnetdInstance, { arbiterId }, 'ORDER BY id');
  }

  /** The instances of one arbiter that serve clusters. Callers have checked the scope. */
  async preparedOf(session: Session, arbiterId: string): Promise<QnetdInstance[]> {
    return (await this.instancesOf(session, EVERYTHING, arbiterId)).filter(({ state }) => state === 'prepared');
  }

  /** A customer's own instance, or with null the shared one. */
  async instanceFor(session: Session, arbiterId: string, customerId: string | null): Promise<QnetdInstance | null> {
    return session.manager.findOneBy(QnetdInstance, { arbiterId, customerId: customerId ?? IsNull() });
  }

  findInstance(session: Session, id: string): Promise<QnetdInstance | null> {
    return rowWhere(session, QnetdInstance, { id });
  }

  /** The CAs whose clients an instance accepts now. */
  async trustedCaIds(session: Session, instanceId: string): Promise<string[]> {
    const sql = 'SELECT id FROM certificate_authorities WHERE instance_id = ? AND distrusted_at IS NULL ORDER BY id';
    return (await plainRows<{ id: string }>(session, sql, [instanceId])).map(({ id }) => id);
  }

  /** The arbiters with an instance that serves clusters. */
  async servingIds(session: Session): Promise<ReadonlySet<string>> {
    const sql = `SELECT id FROM arbiters a WHERE EXISTS (SELECT 1 FROM qnetd_instances WHERE arbiter_id = a.id AND state = 'prepared')`;
    return new Set((await plainRows<{ id: string }>(session, sql, [])).map(({ id }) => id));
  }

  /** All instances that serve clusters, on all arbiters. */
  preparedInstances(session: Session): Promise<QnetdInstance[]> {
    return session.manager.find(QnetdInstance, { where: { state: 'prepared' }, order: { id: 'ASC' } });
  }

  /**
   * Changes which other addresses the firewall admits. Jobs of several clusters may do so at once in different processes, so the row is
   * locked before it is read.
   */
  async changeAdmitted(
    tx: Transaction,
    port: Pick<QnetdInstance, 'arbiterId' | 'port'>,
    change: (before: QnetdInstance) => Partial<Pick<QnetdInstance, 'admit' | 'serviceAddresses'>>,
  ): Promise<void> {
    await tx.manager.update(QnetdInstance, port, port);
    const instance = await tx.manager.findOneBy(QnetdInstance, port);
    if (instance) await tx.manager.update(QnetdInstance, port, { ...port, ...change(instance) });
  }

  async storeRedirect(tx: Transaction, id: string, redirect: QnetdInstance['redirect']): Promise<void> {
    await tx.manager.update(QnetdInstance, { id }, { redirect });
  }

  async updateInstance(tx: Transaction, instance: QnetdInstance): Promise<void> {
    const { id, customerId, name, port, state, firewalled, caId, serverCertificateId } = instance;
    const values: UpdatedInstance = { customerId, name, port, state, firewalled, caId, serverCertificateId };
    await tx.manager.update(QnetdInstance, { id }, values);
  }
}
