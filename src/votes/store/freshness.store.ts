import { Injectable } from '@nestjs/common';
import type { Heard } from '../rules/cadence.ts';
import { instant, type Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { eachRow, type Bound } from '../../platform/database/each-row.ts';
import { plainRows } from '../../platform/database/rows.ts';
import { freshUntilOf, lastAtOf } from './shared-times/shared-time.entity.ts';
import type { Source } from './source.ts';
import type { VoteStateRow } from './vote.entity.ts';

/** States without a cluster or a lease are left to every process. */
const STALE = `SELECT cluster_id FROM vote_states v WHERE ${freshUntilOf('v')} <= ? AND NOT EXISTS (
  SELECT 1 FROM clusters c JOIN watch_leases l ON l.arbiter_id = c.arbiter_id WHERE c.id = v.cluster_id AND l.process_id <> ?)
  ORDER BY ${freshUntilOf('v')} LIMIT ?`;

/** Begins with the last row before that moment, because a row may cover a long time. */
const HEARD_OF_INSTANCE = `SELECT at, ${lastAtOf('r')} AS last_at FROM readings r
  WHERE instance_id = ? AND source = ? AND at >= COALESCE(
  (SELECT MAX(at) FROM readings WHERE instance_id = ? AND source = ? AND at <= ?), 0) ORDER BY at LIMIT 1000`;
const HEARD_OF_NODE = HEARD_OF_INSTANCE.replaceAll('instance_id', 'node_id');

/** Until when stored states are backed by fresh views, and when sources were read. */
@Injectable()
export class FreshnessStore {
  /** The clusters with an expired view that no other process watches, longest expired first. */
  async staleClusters(session: Session, now: Instant, limit: number, processId: string): Promise<string[]> {
    const rows = await plainRows<{ cluster_id: string }>(session, STALE, [now, processId, limit]);
    return rows.map((row) => row.cluster_id);
  }

  /** Extends the validity of states that have not changed. */
  async putFreshUntil(tx: Transaction, rows: readonly Pick<VoteStateRow, 'clusterId' | 'freshUntil'>[]): Promise<void> {
    const values = rows.map(({ clusterId, freshUntil }) => [freshUntil, clusterId]);
    await eachRow(tx, 'UPDATE vote_states SET fresh_until = ?, shared_time_id = NULL WHERE cluster_id = ?', values);
  }

  /** When a source was read, from just before a moment on, earliest first. */
  async heardSince(session: Session, source: Source, since: Instant): Promise<readonly Heard[]> {
    const { kind } = source;
    const [sql, id] = kind === 'arbiter' ? [HEARD_OF_INSTANCE, source.instanceId] : [HEARD_OF_NODE, source.nodeId];
    const rows = await plainRows<{ at: Bound; last_at: Bound }>(session, sql, [id, kind, id, kind, since]);
    return rows.map(({ at, last_at: lastAt }) => ({ from: instant(Number(at)), to: instant(Number(lastAt)) }));
  }
}
