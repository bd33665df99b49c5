import { Injectable } from '@nestjs/common';
import { LessThanOrEqual, MoreThan, type FindOptionsWhere } from 'typeorm';
import type { ApprovalState } from '../../kernel/approval.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import type { Page, PageRequest } from '../../platform/database/page.ts';
import { insertRows } from '../../platform/database/rows.ts';
import type { ColumnsExcept } from '../../platform/database/table.ts';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import { Approval } from './approval.entity.ts';
import { listPage } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';
import { notFound } from '../../kernel/refusal.ts';

export interface ApprovalFilter extends ListFilter {
  readonly state?: ApprovalState | 'expired';
}

/** What was requested never changes. */
type Updated = ColumnsExcept<
  Approval,
  'customerId' | 'kind' | 'request' | 'subject' | 'digest' | 'plan' | 'askedBy' | 'askedAt' | 'expiresAt'
>;

@Injectable()
export class ApprovalsStore {
  find(session: Session, scope: Scope, id: string): Promise<Approval | null> {
    return session.manager.findOneBy(Approval, { id, ...ownedBy(scope) });
  }

  /** @throws a refusal: 404 */
  async require(session: Session, scope: Scope, id: string): Promise<Approval> {
    const approval = await this.find(session, scope, id);
    if (!approval) throw notFound('approval');
    return approval;
  }

  page(
    session: Session,
    scope: Scope,
    { state, ...filter }: ApprovalFilter,
    now: Instant,
    request: PageRequest,
  ): Promise<Page<Approval>> {
    return listPage(session, { table: Approval, begin: 'askedAt' }, scope, filter, request, {
      narrow: inState(state, now),
    });
  }

  awaiting(session: Session, kind: Approval['kind'], now: Instant): Promise<Approval[]> {
    return session.manager.findBy(Approval, { kind, ...inState('awaiting', now) });
  }

  async insert(tx: Transaction, approval: Approval): Promise<void> {
    await insertRows(tx, Approval, approval);
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async update(tx: Transaction, approval: Approval, expectedVersion: number): Promise<boolean> {
    const { id, state, decidedBy, decidedAt, reason, resultId, finding, version } = approval;
    const change: Updated = { state, decidedBy, decidedAt, reason, resultId, finding, version };
    return (await tx.manager.update(Approval, { id, version: expectedVersion }, change)).affected === 1;
  }
}

const inState = (state: ApprovalFilter['state'], now: Instant): FindOptionsWhere<Approval> => {
  if (state === undefined) return {};
  if (state === 'expired') return { state: 'awaiting', expiresAt: LessThanOrEqual(now) };
  return state === 'awaiting' ? { state, expiresAt: MoreThan(now) } : { state };
};
