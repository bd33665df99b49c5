import { Injectable } from '@nestjs/common';
import { IsNull } from 'typeorm';
import { covers, type Scope } from '../../kernel/scope.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { insertRows, plainRows, rowWhere } from '../../platform/database/rows.ts';
import type { Page, PageRequest } from '../../platform/database/page.ts';
import { JumpHost } from './jump-host.entity.ts';
import { listPage } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';

/** A former host of an arbiter may still have to be stopped through it. */
const USERS = `SELECT address FROM nodes WHERE via = ?
  UNION ALL SELECT address FROM arbiters WHERE via = ?
  UNION ALL SELECT a.address FROM qnetd_instances i JOIN arbiters a ON a.id = i.arbiter_id WHERE i.former_hosts LIKE ?
  LIMIT 1`;

@Injectable()
export class JumpHostsStore {
  using(session: Session, customerId: string, credentialId: string): Promise<JumpHost[]> {
    return session.manager.findBy(JumpHost, { customerId, credentialId });
  }

  async find(session: Session, scope: Scope, id: string): Promise<JumpHost | null> {
    const jumpHost = await rowWhere(session, JumpHost, { id });
    return jumpHost && covers(scope, jumpHost.customerId) ? jumpHost : null;
  }

  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<JumpHost>> {
    return listPage(session, { table: JumpHost }, scope, filter, request);
  }

  /** Those of one customer, or with null those of the provider. */
  async ofOwner(session: Session, scope: Scope, customerId: string | null): Promise<JumpHost[]> {
    return covers(scope, customerId) ? session.manager.findBy(JumpHost, { customerId: customerId ?? IsNull() }) : [];
  }

  /** The address of one of the hosts that are reached through it; null if there is none. */
  async anyUser(session: Session, id: string): Promise<string | null> {
    const [user] = await plainRows<{ address: string }>(session, USERS, [id, id, `%"${id}"%`]);
    return user?.address ?? null;
  }

  insert(tx: Transaction, jumpHost: JumpHost): Promise<void> {
    return insertRows(tx, JumpHost, jumpHost);
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async update(tx: Transaction, { id, ...values }: JumpHost, expectedVersion: number): Promise<boolean> {
    return (await tx.manager.update(JumpHost, { id, version: expectedVersion }, values)).affected === 1;
  }

  async delete(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(JumpHost, { id });
  }
}
