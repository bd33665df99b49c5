import { Injectable } from '@nestjs/common';
import { In, MoreThan } from 'typeorm';
import { Approval } from '../access/approvals/approval.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows, plainRows, rowsWhere, rowWhere, updateRow } from '../platform/database/rows.ts';
import { CustomerRemoval, UNDER_WAY } from './customer-removal.entity.ts';

export type OwnedTable =
  | 'tokens'
  | 'onboardings'
  | 'ssh_credentials'
  | 'report_schedules'
  | 'rotation_schedules'
  | 'webhooks'
  | 'mail_recipients';

type Named = Readonly<Record<'id' | 'name', string>>;

/** Only the provider removes customers, which the callers have checked. */
@Injectable()
export class CustomerRemovalsStore {
  find(session: Session, id: string): Promise<CustomerRemoval | null> {
    return rowWhere(session, CustomerRemoval, { id });
  }

  underWay(session: Session): Promise<CustomerRemoval[]> {
    return rowsWhere(session, CustomerRemoval, { state: [...UNDER_WAY] });
  }

  async replace(tx: Transaction, removal: CustomerRemoval): Promise<void> {
    await tx.manager.delete(CustomerRemoval, { id: removal.id });
    await insertRows(tx, CustomerRemoval, removal);
  }

  update(
    tx: Transaction,
    where: Pick<CustomerRemoval, 'id'> | Pick<CustomerRemoval, 'id' | 'state'>,
    change: Partial<CustomerRemoval>,
  ): Promise<void> {
    return updateRow(tx, CustomerRemoval, where, change);
  }

  /** What it has requested so far. The approvals are read first, so that the job of an approved one is not missed. */
  async requestsOf(session: Session, { work }: CustomerRemoval): Promise<{ approvals: Approval[]; jobs: Job[] }> {
    const ids = [...work.offboardings, ...work.retirements].map(({ id }) => id);
    const approvals = await rowsWhere(session, Approval, { id: [...ids, work.waiverId] }, 'ORDER BY id');
    return { approvals, jobs: await rowsWhere(session, Job, { id: ids }, 'ORDER BY id') };
  }

  /** Whether a job would block a part of it. Umpire starts some by itself, such as the update of a standby. */
  async isBusy(session: Session, { id, work }: CustomerRemoval): Promise<boolean> {
    const arbiterIds = work.retirements.map(({ job }) => job.arbiterId);
    return (await rowsWhere(session, Job, { state: ['queued', 'running'] })).some(
      ({ customerId, options, clusterId, arbiterId }) =>
        [customerId, options['customerId']].includes(id) || (clusterId === null && arbiterIds.includes(arbiterId)),
    );
  }

  awaitingApprovals(session: Session, now: Instant): Promise<Approval[]> {
    const kind = In(['offboard', 'retire-instance', 'waive-approvals']);
    return session.manager.findBy(Approval, { state: 'awaiting', kind, expiresAt: MoreThan(now) });
  }

  /** Those that run a qnetd of the customer. */
  arbitersOf(session: Session, customerId: string): Promise<Named[]> {
    const sql = `SELECT a.id, a.name FROM qnetd_instances q JOIN arbiters a ON a.id = q.arbiter_id
      WHERE q.customer_id = ? AND q.state = 'prepared' ORDER BY a.id`;
    return plainRows(session, sql, [customerId]);
  }

  jumpHostsOf(session: Session, customerId: string): Promise<Named[]> {
    return plainRows(session, 'SELECT id, name FROM jump_hosts WHERE customer_id = ? ORDER BY id', [customerId]);
  }

  idsIn(session: Session, table: OwnedTable, customerId: string): Promise<{ id: string }[]> {
    return plainRows(session, `SELECT id FROM ${table} WHERE customer_id = ? ORDER BY id`, [customerId]);
  }
}
