import { Injectable } from '@nestjs/common';
import { AuditEventRow } from '../audit/audit-event.entity.ts';
import { customerOf, type Scope } from '../kernel/scope.ts';
import type { Session } from '../platform/database/database.ts';
import { entityRows, plainRows } from '../platform/database/rows.ts';

const LOGGED = `WHERE seq > ? AND seq <= ?
  AND (CAST(? AS varchar) IS NULL OR customer_id = ? OR kind LIKE 'freeze.%') ORDER BY seq LIMIT ?`;
const JUDGED = `SELECT cluster_id, judged_at FROM vote_states
  WHERE judged_at > ? AND customer_id = COALESCE(?, customer_id) ORDER BY judged_at DESC LIMIT ?`;

/** What has changed recently. Every open stream asks twice a second, so each query follows an index. */
@Injectable()
export class ChangesStore {
  /** The position of the newest audit event; -1 if there is none. */
  async head(session: Session): Promise<number> {
    const [row] = await plainRows(session, 'SELECT MAX(seq) AS seq FROM audit_events', []);
    return Number(row?.['seq'] ?? -1);
  }

  /** A freeze concerns every customer, so its events are included for any scope. */
  logged(session: Session, scope: Scope, after: number, upTo: number, limit: number): Promise<AuditEventRow[]> {
    return entityRows(session, AuditEventRow, LOGGED, [after, upTo, customerOf(scope), customerOf(scope), limit]);
  }

  /** When each vote last changed, by cluster. */
  async judged(session: Session, scope: Scope, after: number, limit: number): Promise<Map<string, number>> {
    const rows = await plainRows(session, JUDGED, [after, customerOf(scope), limit]);
    return new Map(rows.map((row) => [String(row['cluster_id']), Number(row['judged_at'])]));
  }
}
