import { Injectable } from '@nestjs/common';
import { In, IsNull } from 'typeorm';
import type { Session } from '../../platform/database/database.ts';
import type { Table } from '../../platform/database/table.ts';
import { AlertRuleRow } from '../alert.entity.ts';
import type { Subscriber } from '../delivery/subscriber.entity.ts';
import { LOST_VOTE_RULES, type Customer } from './rules/silence.ts';

const CUSTOMERS_WITH_VOTES = `SELECT id, name FROM customers
  WHERE id IN (SELECT customer_id FROM clusters WHERE state = 'onboarded') ORDER BY name, id`;

/** The last attempt at the subscriber `s` has failed. One that did not count, because the receiver was busy, is no failure. */
const IS_FAILING = `(SELECT CASE WHEN a.finding IS NOT NULL AND d.attempts > 0 THEN 1 ELSE 0 END
  FROM deliveries d JOIN delivery_attempts a ON a.delivery_id = d.id
  WHERE d.target_id = s.id ORDER BY d.id DESC, a.id DESC LIMIT 1) = 1`;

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
  ): Promise<(T & { readonly isFailing: boolean })[]> {
    const selected = session.manager
      .createQueryBuilder(entity, 's')
      .where(selection === 'general' ? { customerId: IsNull() } : {})
      .orderBy('s.id');
    const failing = await selected.clone().select('s.id').andWhere(IS_FAILING).getMany();
    const failingIds = new Set(failing.map(({ id }) => id));
    return (await selected.getMany()).map((one) => ({ ...one, isFailing: failingIds.has(one.id) }));
  }
}
