import { Injectable } from '@nestjs/common';
import type { Instant } from '../../../kernel/time.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { changeRows, eachRow } from '../../../platform/database/each-row.ts';
import { marks, plainRows } from '../../../platform/database/rows.ts';
import { SharedTimeRow } from './shared-time.entity.ts';

/** The new time of a row whose content has stayed the same. */
export interface Extension {
  readonly id: string;
  readonly at: Instant;
  /** How many more readings the row stands for. */
  readonly looks?: number;
}

const TABLES = {
  readings: { key: 'id', time: 'last_at' },
  vote_states: { key: 'cluster_id', time: 'fresh_until' },
} as const;
export type SharingTable = keyof typeof TABLES;

const PUT = 'INSERT INTO shared_times (id, at) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET at = excluded.at';
const ADD_LOOKS = 'UPDATE readings SET looks = looks + ? WHERE id = ?';
const PRUNE = `DELETE FROM shared_times WHERE at < ?
  AND NOT EXISTS (SELECT 1 FROM vote_states v WHERE v.shared_time_id = shared_times.id)`;

@Injectable()
export class SharedTimesStore {
  all(session: Session): Promise<SharedTimeRow[]> {
    return session.manager.find(SharedTimeRow);
  }

  async put(tx: Transaction, { id, at }: SharedTimeRow): Promise<void> {
    await changeRows(tx, PUT, [id, at]);
  }

  /** Those of the rows that refer to this shared time. */
  async referring(session: Session, table: SharingTable, sharedId: string, ids: readonly string[]): Promise<string[]> {
    const { key } = TABLES[table];
    const sql = `SELECT ${key} AS id FROM ${table} WHERE shared_time_id = ? AND ${key} IN (${marks(ids)})`;
    return (await plainRows<{ id: string }>(session, sql, [sharedId, ...ids])).map(({ id }) => id);
  }

  /** Stores the times of rows, and makes them refer to this shared time. */
  attach(tx: Transaction, table: SharingTable, sharedId: string, rows: readonly Extension[]): Promise<void> {
    const { key, time } = TABLES[table];
    const values = rows.map(({ id, at }) => [at, sharedId, id]);
    return eachRow(tx, `UPDATE ${table} SET ${time} = ?, shared_time_id = ? WHERE ${key} = ?`, values);
  }

  /** Gives rows their own times back. A row that no longer refers to this shared time has been written since, and keeps its time. */
  async release(tx: Transaction, table: SharingTable, sharedId: string, rows: readonly Extension[]): Promise<void> {
    const { key, time } = TABLES[table];
    const sql = `UPDATE ${table} SET ${time} = ?, shared_time_id = NULL WHERE ${key} = ? AND shared_time_id = ?`;
    const times = rows.map(({ id, at }) => [at, id, sharedId]);
    const counts = rows.flatMap(({ id, looks }) => (looks ? [[looks, id]] : []));
    await eachRow(tx, sql, times);
    await eachRow(tx, ADD_LOOKS, counts);
  }

  /**
   * @param before readings that were last read before this are not kept either
   * @returns the number of deleted rows
   */
  prune(tx: Transaction, before: Instant): Promise<number> {
    return changeRows(tx, PRUNE, [before]);
  }
}
