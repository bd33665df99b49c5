import { Injectable } from '@nestjs/common';
import { In, IsNull } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import type { Table } from '../../platform/database/table.ts';
import { AlertRuleRow } from '../../alerts/alert.entity.ts';
import type { Subscriber } from '../subscriber.entity.ts';
import { LONGEST_WAIT_MS, LOST_VOTE_RULES, type Customer } from './rules/silence.ts';

const CUSTOMERS_WITH_VOTES = `SELECT id, name FROM customers
  WHERE id IN (SELECT customer_id FROM clusters WHERE state = 'onboarded') ORDER BY name, id`;

/** Whether the condition holds for the last attempt at the subscriber `s`, or for an earlier one. */
const attemptWas = (condition: string, earlier = 0): string => `(SELECT CASE WHEN ${condition} THEN 1 ELSE 0 END
  FROM deliveries d JOIN delivery_attempts a ON a.delivery_id = d.id
  WHERE d.target_id = s.id ORDER BY d.id DESC, a.id DESC LIMIT 1 OFFSET ${earlier}) = 1`;

/** An attempt that did not count, because the receiver was busy, is no failure. */
const FAILED = 'a.finding IS NOT NULL AND d.attempts > 0';
const IS_FAILING = attemptWas(FAILED);
/** For a failing subscriber: it is more than a single failure whose retry is seconds away. */
const HAS_LASTED = `(${attemptWas("d.state = 'failed'")} OR ${attemptWas(FAILED, 1)})`;
/** A busy receiver, or a fault of Umpire, can hold up a message without any failed attempt. */
const IS_STUCK = `EXISTS (SELECT 1 FROM deliveries d WHERE d.target_id = s.id AND d.due_at IS NOT NULL AND d.due_at < :since)
  AND NOT EXISTS (SELECT 1 FROM deliveries d WHERE d.target_id = s.id AND d.state = 'delivered' AND d.ended_at > :since)`;

export interface Failures {
  readonly isFailing: boolean;
  readonly keepsFailing: boolean;
}

/** `general`: only the subscribers for all customers. */
export type Selection = 'general' | 'all';

/** Reads the whole fleet, so the methods take no scope. */
@Injectable()
export class SilenceStore {
  customersWithVotes(session: Session): Promise<Customer[]> {
    return session.manager.query<Customer[]>(CUSTOMERS_WITH_VOTES);
  }

  ruleSettings(session: Session): Promise<AlertRuleRow[]> {
    return session.manager.findBy(AlertRuleRow, { rule: In(LOST_VOTE_RULES) });
  }

  /** Oldest first. */
  async subscribers<T extends Subscriber>(
    session: Session,
    entity: Table<T>,
    selection: Selection,
    now: Instant,
  ): Promise<(T & Failures)[]> {
    const selected = session.manager
      .createQueryBuilder(entity, 's')
      .where(selection === 'general' ? { customerId: IsNull() } : {})
      .setParameter('since', now - LONGEST_WAIT_MS)
      .orderBy('s.id');
    const idsWhere = async (condition: string): Promise<Set<string>> =>
      new Set((await selected.clone().select('s.id').andWhere(condition).getMany()).map(({ id }) => id));
    const failing = await idsWhere(IS_FAILING);
    const lasting = failing.size === 0 ? failing : await idsWhere(`${IS_FAILING} AND ${HAS_LASTED}`);
    const stuck = await idsWhere(IS_STUCK);
    return (await selected.getMany()).map((one) => ({
      ...one,
      isFailing: failing.has(one.id) || stuck.has(one.id),
      keepsFailing: lasting.has(one.id) || stuck.has(one.id),
    }));
  }
}
