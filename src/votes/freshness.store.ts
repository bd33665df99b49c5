import { Injectable } from '@nestjs/common';
import type { Heard } from './rules/cadence.ts';
import { instant, SECOND_MS, type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { eachRow, updatedRows, type Bound } from '../platform/database/each-row.ts';
import { plainRows } from '../platform/database/plain-rows.ts';
import type { Source } from './source.ts';
import type { VoteStateRow } from './vote.entity.ts';

/** A process that has claimed a cluster judges it within this time, or it has died. */
const CLAIM_MS = 10 * SECOND_MS;

/** For PostgreSQL only, since SQLite has a single process. The array makes PostgreSQL select the rows only once. */
const CLAIM = `UPDATE vote_states SET taken_at = ? WHERE cluster_id = ANY(ARRAY(
  SELECT cluster_id FROM vote_states
  WHERE fresh_until <= ? AND (taken_at IS NULL OR taken_at NOT BETWEEN ? AND ?)
  ORDER BY fresh_until LIMIT ? FOR UPDATE SKIP LOCKED)) RETURNING cluster_id`;

/** Begins with the last row before that moment, because a row may cover a long time. */
const HEARD_OF_INSTANCE = `SELECT at, last_at FROM readings WHERE instance_id = ? AND source = ? AND at >= COALESCE(
  (SELECT MAX(at) FROM readings WHERE instance_id = ? AND source = ? AND at <= ?), 0) ORDER BY at LIMIT 1000`;
const HEARD_OF_NODE = HEARD_OF_INSTANCE.replaceAll('instance_id', 'node_id');

/** Until when stored states are backed by fresh views, and when sources were read. */
@Injectable()
export class FreshnessStore {
  /** The clusters with an expired view, longest expired first. */
  async staleClusters(session: Session, now: Instant, limit: number): Promise<string[]> {
    const sql = 'SELECT cluster_id FROM vote_states WHERE fresh_until <= ? ORDER BY fresh_until LIMIT ?';
    return (await plainRows<{ cluster_id: string }>(session, sql, [now, limit])).map((row) => row.cluster_id);
  }

  /** The same for several processes: each cluster is claimed by one of them, and by another if it is not judged soon. */
  async takeStaleClusters(tx: Transaction, now: Instant, limit: number): Promise<string[]> {
    const values = [now, now, now - CLAIM_MS, now + CLAIM_MS, limit];
    const rows = await updatedRows<{ cluster_id: string }>(tx, CLAIM, values);
    return rows.map((row) => row.cluster_id);
  }

  /** Extends the validity of states that have not changed. */
  async putFreshUntil(tx: Transaction, rows: readonly Pick<VoteStateRow, 'clusterId' | 'freshUntil'>[]): Promise<void> {
    const values = rows.map(({ clusterId, freshUntil }) => [freshUntil, clusterId]);
    await eachRow(tx, 'UPDATE vote_states SET fresh_until = ? WHERE cluster_id = ?', values);
  }

  /** When a source was read, from just before a moment on, earliest first. */
  async heardSince(session: Session, source: Source, since: Instant): Promise<readonly Heard[]> {
    const { kind } = source;
    const [sql, id] = kind === 'arbiter' ? [HEARD_OF_INSTANCE, source.instanceId] : [HEARD_OF_NODE, source.nodeId];
    const rows = await plainRows<{ at: Bound; last_at: Bound }>(session, sql, [id, kind, id, kind, since]);
    return rows.map(({ at, last_at: lastAt }) => ({ from: instant(Number(at)), to: instant(Number(lastAt)) }));
  }
}
