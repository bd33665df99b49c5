import { Injectable } from '@nestjs/common';
import { In, IsNull, LessThan, MoreThan, Not } from 'typeorm';
import type { Finding } from '../kernel/finding.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows, marks, updateRow } from '../platform/database/rows.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { Delivery, DeliveryAttempt, NoticeRow, type Channel } from './delivery.entity.ts';
import { listPage } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';
import { EVERYTHING } from '../kernel/scope.ts';

/** Earlier deliveries of the same thread to the same target. */
const EARLIER = `SELECT 1 FROM deliveries e
  WHERE e.target_id = d.target_id AND e.thread = d.thread AND e.sequence < d.sequence AND e.due_at IS NOT NULL`;

/** The pace of the delivery, if it allows no attempt now. The id of the mail server's pace is its channel. */
const EXHAUSTED_PACE = `SELECT 1 FROM paces p
  WHERE p.id IN (d.target_id, d.channel) AND (p.next_at > ? OR p.paused_until > ?)`;

const LAST_ATTEMPT = `WHERE id = (SELECT a.id FROM deliveries d JOIN delivery_attempts a ON a.delivery_id = d.id
  WHERE d.target_id = ? ORDER BY d.id DESC, a.id DESC LIMIT 1)`;

/**
 * The outbox and its log. The methods take no scope: callers have found the target within their scope before, or deliver for all.
 */
@Injectable()
export class DeliveriesStore {
  async insertNotice(tx: Transaction, notice: NoticeRow): Promise<void> {
    await insertRows(tx, NoticeRow, notice);
  }

  findNotice(session: Session, id: string): Promise<NoticeRow | null> {
    return session.manager.findOneBy(NoticeRow, { id });
  }

  async insert(tx: Transaction, ...deliveries: readonly Delivery[]): Promise<void> {
    await insertRows(tx, Delivery, ...deliveries);
  }

  find(session: Session, targetId: string, id: string): Promise<Delivery | null> {
    return session.manager.findOneBy(Delivery, { id, targetId });
  }

  latest(session: Session, targetId: string, event?: Delivery['event']): Promise<Delivery | null> {
    return session.manager.findOne(Delivery, { where: { targetId, ...(event && { event }) }, order: { id: 'DESC' } });
  }

  page(session: Session, targetId: string, filter: ListFilter, request: PageRequest): Promise<Page<Delivery>> {
    return listPage(session, { table: Delivery, begin: 'createdAt' }, EVERYTHING, filter, request, {
      narrow: { targetId },
    });
  }

  /** Oldest first. */
  attemptsOf(session: Session, deliveryIds: readonly string[]): Promise<DeliveryAttempt[]> {
    if (deliveryIds.length === 0) return Promise.resolve([]);
    const where = { deliveryId: In(deliveryIds) };
    return session.manager.find(DeliveryAttempt, { where, order: { id: 'ASC' } });
  }

  /** The most urgent first. Leaves out busy targets, and deliveries that wait for their receiver or an earlier one of their thread. */
  due(
    session: Session,
    channel: Channel,
    now: Instant,
    busyTargets: readonly string[],
    limit: number,
  ): Promise<Delivery[]> {
    const notBusy = busyTargets.length === 0 ? '' : `AND d.target_id NOT IN (${marks(busyTargets)})`;
    const tail = `d WHERE d.channel = ? AND d.due_at <= ? ${notBusy}
      AND NOT EXISTS (${EARLIER}) AND NOT EXISTS (${EXHAUSTED_PACE}) ORDER BY d.urgency, d.due_at LIMIT ?`;
    return entityRows(session, Delivery, tail, [channel, now, ...busyTargets, now, now, limit]);
  }

  /** The attempts of all processes that share the pace of this delivery. */
  countUnderWay(session: Session, { channel, targetId }: Delivery, now: Instant): Promise<number> {
    const sharing = channel === 'mail' ? { channel } : { targetId };
    return session.manager.countBy(Delivery, { ...sharing, claim: Not(IsNull()), dueAt: MoreThan(now) });
  }

  /** A newer delivery has to wait for the pending ones of its thread, so they are retried now, and become as urgent as it is. */
  async hasten(tx: Transaction, targetId: string, thread: string, urgency: number, now: Instant): Promise<void> {
    const lessUrgent = { targetId, thread, dueAt: Not(IsNull()), urgency: MoreThan(urgency) };
    await tx.manager.update(Delivery, lessUrgent, { urgency });
    await tx.manager.update(Delivery, { targetId, thread, claim: IsNull(), dueAt: MoreThan(now) }, { dueAt: now });
  }

  /** Brings the later retries at a target forward to this time. */
  async retryBy(tx: Transaction, targetId: string, dueAt: Instant): Promise<void> {
    await tx.manager.update(Delivery, { targetId, claim: IsNull(), dueAt: MoreThan(dueAt) }, { dueAt });
  }

  /**
   * Locks a delivery until its lease ends.
   * @returns null when another process was faster
   */
  async claim(tx: Transaction, read: Delivery, claim: string, until: Instant): Promise<Delivery | null> {
    const asRead = { id: read.id, dueAt: read.dueAt ?? IsNull(), claim: read.claim ?? IsNull() };
    const change = { claim, dueAt: until, attempts: read.attempts + 1 };
    const { affected } = await tx.manager.update(Delivery, asRead, change);
    return affected === 1 ? { ...read, ...change } : null;
  }

  /**
   * Ends an attempt.
   * @returns false when another process has taken over
   */
  async settle(tx: Transaction, { id, claim }: Delivery, change: Partial<Delivery>): Promise<boolean> {
    const stillClaimed = { id, claim: claim ?? IsNull() };
    return (await tx.manager.update(Delivery, stillClaimed, { ...change, claim: null })).affected === 1;
  }

  async recordAttempt(tx: Transaction, attempt: DeliveryAttempt): Promise<void> {
    await insertRows(tx, DeliveryAttempt, attempt);
  }

  /** Why the last attempt at each of these targets has failed. Those whose last attempt has succeeded are missing. */
  async lastFailures(session: Session, targetIds: readonly string[]): Promise<ReadonlyMap<string, Finding>> {
    const failures = new Map<string, Finding>();
    for (const targetId of targetIds) {
      const [last] = await entityRows(session, DeliveryAttempt, LAST_ATTEMPT, [targetId]);
      if (last?.finding) failures.set(targetId, last.finding);
    }
    return failures;
  }

  /** Releases all claims. Only for a database that no other process uses. */
  async releaseAll(tx: Transaction, now: Instant): Promise<void> {
    await tx.manager.update(Delivery, { claim: Not(IsNull()) }, { claim: null, dueAt: now });
  }

  async restart(tx: Transaction, { id }: Delivery, now: Instant, giveUpAt: Instant): Promise<void> {
    const change = { state: 'pending', attempts: 0, dueAt: now, giveUpAt, endedAt: null } as const;
    await tx.manager.update(Delivery, { id, claim: IsNull() }, change);
  }

  async cancelPending(tx: Transaction, targetId: string, now: Instant): Promise<void> {
    const change = { state: 'cancelled', dueAt: null, claim: null, endedAt: now } as const;
    await updateRow(tx, Delivery, { targetId, state: 'pending' }, change);
  }

  /** Deletes a target's deliveries and their log. */
  async deleteOf(tx: Transaction, targetId: string): Promise<void> {
    const ofTarget = tx.manager.createQueryBuilder(Delivery, 'd').select('d.id').where('d.targetId = :targetId');
    await tx.manager
      .createQueryBuilder()
      .delete()
      .from(DeliveryAttempt)
      .where(`delivery_id IN (${ofTarget.getQuery()})`, { targetId })
      .execute();
    await tx.manager.delete(Delivery, { targetId });
  }

  countPending(session: Session): Promise<number> {
    return session.manager.countBy(Delivery, { dueAt: MoreThan(0 as Instant) });
  }

  /**
   * Deletes old notices with their deliveries and log.
   * @returns how many
   */
  async prune(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager.find(NoticeRow, {
      select: { id: true },
      where: { createdAt: LessThan(before) },
      order: { createdAt: 'ASC' },
      take: limit,
    });
    if (old.length === 0) return 0;
    const noticeId = In(old.map(({ id }) => id));
    const deliveries = await tx.manager.find(Delivery, { select: { id: true }, where: { noticeId } });
    await tx.manager.delete(DeliveryAttempt, { deliveryId: In(deliveries.map(({ id }) => id)) });
    await tx.manager.delete(Delivery, { noticeId });
    await tx.manager.delete(NoticeRow, { id: noticeId });
    return old.length;
  }
}
