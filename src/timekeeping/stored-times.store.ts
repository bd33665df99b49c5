import { Injectable } from '@nestjs/common';
import { SECOND_MS, type Instant } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { changeRows } from '../platform/database/each-row.ts';
import { plainRows } from '../platform/database/rows.ts';
import { STORED_TIMES, type Treatment } from './stored-times.ts';

/** Processes whose clocks differ by less leave each other's times alone. */
export const TOLERANCE_MS = 30 * SECOND_MS;

type Column = Treatment & { readonly table: string; readonly column: string };

const COLUMNS: readonly Column[] = Object.entries(STORED_TIMES).flatMap(([table, columns]) =>
  Object.entries(columns).flatMap(([column, treatments]) =>
    [treatments].flat().map((one) => ({ ...one, table, column })),
  ),
);

const laterThan = (one: Column): string => `${one.column} > ? AND ${('where' in one && one.where) || 'TRUE'}`;

/** The times of all rooms and customers. */
@Injectable()
export class StoredTimesStore {
  /** How far the clock must at least have been ahead to store the times that are there; 0 if they can all be right. */
  async aheadMs(session: Session, now: Instant): Promise<number> {
    const yielder = new EventLoopYielder();
    let aheadMs = 0;
    for (const one of COLUMNS) {
      if (one.kind !== 'limited' && one.kind !== 'planned') continue;
      await yielder.yieldIfDue();
      const limit = now + one.aheadMs;
      const sql = `SELECT MAX(${one.column}) AS latest FROM ${one.table} WHERE ${laterThan(one)}`;
      const [row] = await plainRows(session, sql, [limit + TOLERANCE_MS]);
      aheadMs = Math.max(aheadMs, Number(row?.['latest'] ?? limit) - limit);
    }
    return aheadMs;
  }

  /**
   * Work that is planned further ahead than it ever is becomes due at once, because `aheadMs` may be less than the clock's error. Work
   * that was planned under a right clock becomes due early too, which does no harm.
   */
  async moveBack(tx: Transaction, now: Instant, aheadMs: number): Promise<void> {
    for (const one of COLUMNS) {
      if (one.kind === 'limited') await set(tx, one, now + one.aheadMs, now + one.aheadMs + TOLERANCE_MS);
      if (one.kind !== 'planned') continue;
      const { column } = one;
      const earlier = `CASE WHEN ${column} BETWEEN ? AND ? THEN ${column} - ? ELSE ? END`;
      await changeRows(tx, updateOf(tx, one, earlier), [now + aheadMs, now + one.aheadMs, aheadMs, now, now]);
    }
  }

  async resetDerived(tx: Transaction, now: Instant): Promise<void> {
    for (const one of COLUMNS)
      if (one.kind === 'derived') await set(tx, one, one.resetTo === 'now' ? now : null, now + TOLERANCE_MS);
  }
}

const set = (tx: Transaction, one: Column, value: number | null, ifLaterThan: number): Promise<number> =>
  changeRows(tx, updateOf(tx, one, '?'), [value, ifLaterThan]);

/** A new version keeps work that has already read the row from writing the old time again. */
const updateOf = ({ manager }: Transaction, one: Column, value: string): string => {
  const isVersioned = manager.connection.getMetadata(one.table).hasColumnWithPropertyPath('version');
  return `UPDATE ${one.table} SET ${one.column} = ${value}${isVersioned ? ', version = version + 1' : ''} WHERE ${laterThan(one)}`;
};
