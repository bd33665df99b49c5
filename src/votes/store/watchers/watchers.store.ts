import { Injectable } from '@nestjs/common';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { changeRows, eachRow, updatedRows, type Bound } from '../../../platform/database/each-row.ts';
import { plainRows } from '../../../platform/database/rows.ts';
import { LEASE_MS, type Lease } from '../../rules/leases.ts';
import type { CheckRequest } from './watchers.entity.ts';

/** The server's clock, because those of the processes may differ. */
const NOW = 'CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS bigint)';

const LEASES = `SELECT a.id, l.process_id, l.expires_at, l.expires_at - ${NOW} AS left_ms,
    CAST(EXISTS (SELECT 1 FROM check_requests r WHERE r.arbiter_id = a.id) AS integer) AS has_requests
  FROM arbiters a LEFT JOIN watch_leases l ON l.arbiter_id = a.id WHERE a.standby_for IS NULL ORDER BY a.id`;

const TAKE = `INSERT INTO watch_leases (arbiter_id, process_id, expires_at) VALUES (?, ?, ${NOW} + ${LEASE_MS})
  ON CONFLICT (arbiter_id) DO UPDATE SET process_id = excluded.process_id, expires_at = excluded.expires_at
  WHERE watch_leases.process_id = ? AND watch_leases.expires_at = ?`;

const REQUEST = 'INSERT INTO check_requests (arbiter_id, name, subject_id) VALUES (?, ?, ?) ON CONFLICT DO NOTHING';

export interface StoredLease extends Lease {
  readonly expiresAt: number;
  readonly hasRequests: boolean;
}

type LeaseRow = { id: string; process_id: string | null } & Record<'expires_at' | 'left_ms' | 'has_requests', Bound>;

/** For PostgreSQL only, since SQLite has a single process. */
@Injectable()
export class WatchersStore {
  /** One for each arbiter that is not a standby. */
  async leases(session: Session): Promise<StoredLease[]> {
    return (await plainRows<LeaseRow>(session, LEASES, [])).map((row) => ({
      arbiterId: row.id,
      processId: row.process_id,
      expiresAt: Number(row.expires_at),
      leftMs: Number(row.left_ms),
      hasRequests: Number(row.has_requests) === 1,
    }));
  }

  /**
   * Does nothing if the lease has changed since it was read. It is a single statement outside any unit of work: a process that stalled
   * within one would keep the row locked, and nobody could take over.
   */
  async take(session: Session, lease: StoredLease, processId: string): Promise<void> {
    await plainRows(session, TAKE, [lease.arbiterId, processId, lease.processId, lease.expiresAt]);
  }

  /** Also removes what belongs to arbiters that were deleted. */
  async release(tx: Transaction, processId: string): Promise<void> {
    const isDeleted = 'arbiter_id NOT IN (SELECT id FROM arbiters)';
    await changeRows(tx, `DELETE FROM watch_leases WHERE process_id = ? OR ${isDeleted}`, [processId]);
    await changeRows(tx, `DELETE FROM check_requests WHERE ${isDeleted}`, []);
  }

  /** Equal requests count once. */
  async request(tx: Transaction, { arbiterId, name, subjectId }: CheckRequest): Promise<void> {
    await eachRow(tx, REQUEST, [[arbiterId, name, subjectId]]);
  }

  async takeRequests(tx: Transaction, arbiterId: string): Promise<CheckRequest[]> {
    const sql = 'DELETE FROM check_requests WHERE arbiter_id = ? RETURNING name, subject_id';
    const rows = await updatedRows<Record<'name' | 'subject_id', string>>(tx, sql, [arbiterId]);
    return rows.map(({ name, subject_id: subjectId }) => ({ arbiterId, name, subjectId }));
  }
}
