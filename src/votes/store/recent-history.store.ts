import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, marks, plainRows } from '../../platform/database/rows.ts';
import { VoteTransition } from './vote.entity.ts';

/** The newest transitions of clusters. */
@Injectable()
export class RecentHistoryStore {
  /** Those of the clusters that have had at least this many transitions since then. */
  async withAtLeast(session: Session, clusterIds: readonly string[], count: number, since: Instant): Promise<string[]> {
    if (clusterIds.length === 0) return [];
    const sql = `SELECT cluster_id AS id FROM vote_transitions WHERE cluster_id IN (${marks(clusterIds)}) AND at > ?
      AND corrected_at IS NULL GROUP BY cluster_id HAVING COUNT(*) >= ?`;
    return (await plainRows<{ id: string }>(session, sql, [...clusterIds, since, count])).map(({ id }) => id);
  }

  /** Newest first. */
  lastTwo(session: Session, clusterId: string): Promise<VoteTransition[]> {
    const tail = 'WHERE cluster_id = ? AND corrected_at IS NULL ORDER BY at DESC, id DESC LIMIT 2';
    return entityRows(session, VoteTransition, tail, [clusterId]);
  }

  /** Oldest first, with the corrected ones. They begin with the one that was in force at that time. */
  async since(session: Session, clusterId: string, at: Instant): Promise<VoteTransition[]> {
    const inForce = 'WHERE cluster_id = ? AND at <= ? AND corrected_at IS NULL ORDER BY at DESC, id DESC LIMIT 1';
    const later = 'WHERE cluster_id = ? AND at > ? ORDER BY at, id';
    return [
      ...(await entityRows(session, VoteTransition, inForce, [clusterId, at])),
      ...(await entityRows(session, VoteTransition, later, [clusterId, at])),
    ];
  }

  async markCorrected(tx: Transaction, id: string, correctedAt: Instant): Promise<void> {
    await tx.manager.update(VoteTransition, { id }, { correctedAt });
  }

  async delete(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(VoteTransition, { id });
  }
}
