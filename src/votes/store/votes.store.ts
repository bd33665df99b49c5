import { Injectable } from '@nestjs/common';
import { In, IsNull, Like, Not } from 'typeorm';
import { instant, type Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { changeRows, eachRow, type Bound } from '../../platform/database/each-row.ts';
import { findPageByTime, type Page, type PageRequest } from '../../platform/database/page.ts';
import { forUpdateIfShared, plainRows, rowsWhere, rowWhere } from '../../platform/database/rows.ts';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import { needsSecondReading } from '../rules/split-brain.ts';
import type { Extension } from './shared-times/shared-times.store.ts';
import type { NodeSource, Source } from './source.ts';
import {
  ANSWER_TIMES,
  CLAMP_INSTANCE,
  CLAMP_NODE,
  INSERT_READING,
  INSTANCE_COLUMNS,
  NEWEST_OF_INSTANCE,
  NEWEST_OF_NODE,
  PRUNE_READINGS,
  PUT_INSTANCE_STATE,
  PUT_STATE,
  READING_COLUMNS,
  STATE_COLUMNS,
  valuesOf,
} from './vote-statements.ts';
import { InstanceStateRow, Reading, VoteStateRow, VoteTransition } from './vote.entity.ts';
import { inPeriod } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';

@Injectable()
export class VotesStore {
  async insertReadings(tx: Transaction, readings: readonly Reading[]): Promise<void> {
    await eachRow(tx, INSERT_READING, valuesOf(readings, READING_COLUMNS));
  }

  async deleteReadings(tx: Transaction, ids: readonly string[]): Promise<void> {
    const rows = ids.map((id) => [id]);
    await eachRow(tx, 'DELETE FROM readings WHERE id = ?', rows);
  }

  /** Extends rows whose content was read again. */
  async extendReadings(tx: Transaction, readings: readonly Required<Extension>[]): Promise<void> {
    const rows = readings.map(({ id, at, looks }) => [at, looks, id]);
    await eachRow(tx, 'UPDATE readings SET last_at = ?, looks = looks + ?, shared_time_id = NULL WHERE id = ?', rows);
  }

  /**
   * After the clock was set back, moves the readings that now lie in the future to just before now. Otherwise they would count as the newest
   * ones until the clock catches up.
   */
  async clampFutureReadings(tx: Transaction, inFuture: readonly { source: Source; at: Instant }[]): Promise<void> {
    for (const { source, at } of inFuture) {
      const before = at - 1;
      const [sql, id] = source.kind === 'arbiter' ? [CLAMP_INSTANCE, source.instanceId] : [CLAMP_NODE, source.nodeId];
      await changeRows(tx, sql, [before, before, before, before, source.kind, id]);
    }
  }

  /** An arbiter's reading covers clusters of several customers, so callers must pick out only the cluster they need. */
  async newestOf(session: Session, source: Source): Promise<Pick<Reading, 'id' | 'digest' | 'at' | 'lastAt'> | null> {
    type Row = Record<'id' | 'digest', string> & Record<'at' | 'last_at', Bound>;
    const [row] = await (source.kind === 'arbiter'
      ? plainRows<Row>(session, NEWEST_OF_INSTANCE, [source.instanceId])
      : plainRows<Row>(session, NEWEST_OF_NODE, [source.nodeId, source.kind, source.customerId]));
    if (!row) return null;
    return { id: row.id, digest: row.digest, at: instant(Number(row.at)), lastAt: instant(Number(row.last_at)) };
  }

  async rawOf(session: Session, readingId: string): Promise<string> {
    const { raw } = await session.manager.findOneByOrFail(Reading, { id: readingId });
    return raw;
  }

  /** The raw text of a node's last successful reading. */
  async lastAnswerOf(session: Session, { nodeId, customerId }: NodeSource): Promise<string | null> {
    const where = { nodeId, customerId, source: 'node', raw: Not(Like('{"unreachable":%')) } as const;
    const reading = await session.manager.findOne(Reading, {
      select: { id: true, raw: true },
      where,
      order: { at: 'DESC', id: 'DESC' },
    });
    return reading?.raw ?? null;
  }

  /** When a node has last shown each of its readings since then; at most the latest hundred. */
  async answerTimes(session: Session, nodeId: string, since: Instant): Promise<number[]> {
    const rows = await plainRows(session, ANSWER_TIMES, [nodeId]);
    return rows.map((row) => Number(row['last_at'])).filter((at) => at >= since);
  }

  findState(session: Session, scope: Scope, clusterId: string): Promise<VoteStateRow | null> {
    return session.manager.findOneBy(VoteStateRow, { clusterId, ...ownedBy(scope) });
  }

  /** Those of the clusters whose state rests on a sign of a split brain that no second reading has confirmed yet. */
  async awaitingSecondReading(session: Session, clusterIds: readonly string[]): Promise<string[]> {
    if (clusterIds.length === 0) return [];
    const rows = await rowsWhere(session, VoteStateRow, { clusterId: clusterIds }, `AND state <> 'ok'`);
    return rows.filter(needsSecondReading).map(({ clusterId }) => clusterId);
  }

  /**
   * Loads states in order to change them. If several processes write, the rows are locked until the end of the transaction, so that two
   * evaluations of one cluster follow each other.
   */
  async statesForChange(tx: Transaction, clusterIds: readonly string[]): Promise<Map<string, VoteStateRow>> {
    const tail = `ORDER BY cluster_id ${forUpdateIfShared(tx)}`;
    const rows = await rowsWhere(tx, VoteStateRow, { clusterId: clusterIds }, tail);
    return new Map(rows.map((row) => [row.clusterId, row]));
  }

  async putStates(tx: Transaction, rows: readonly VoteStateRow[]): Promise<void> {
    const stored = rows.map((row) => ({ ...row, ownFreshUntil: row.freshUntil }));
    await eachRow(tx, PUT_STATE, valuesOf(stored, STATE_COLUMNS));
  }

  /** Makes the alerts of a cluster due, although its state has not changed. */
  async evaluateAlertsAt(tx: Transaction, clusterId: string, at: Instant): Promise<void> {
    await changeRows(tx, 'UPDATE vote_states SET evaluate_at = ? WHERE cluster_id = ?', [at, clusterId]);
  }

  /** Like `clampFutureReadings`, so that old transitions do not sort after new ones. */
  async clampFutureTransitions(
    tx: Transaction,
    inFuture: readonly { clusterId: string; at: Instant }[],
  ): Promise<void> {
    const values = inFuture.map(({ clusterId, at }) => [at - 1, clusterId, at - 1]);
    await eachRow(tx, 'UPDATE vote_transitions SET at = ? WHERE cluster_id = ? AND at > ?', values);
  }

  transitions(
    session: Session,
    scope: Scope,
    clusterId: string,
    { asSeen, ...filter }: ListFilter & { readonly asSeen: boolean },
    request: PageRequest,
  ): Promise<Page<VoteTransition>> {
    const period = inPeriod({ table: VoteTransition, begin: 'at' }, filter);
    const version = asSeen ? { learnedAt: IsNull() } : { correctedAt: IsNull() };
    const where = { clusterId, ...period, ...version, ...ownedBy(scope) };
    return findPageByTime(session.manager, VoteTransition, 'at', where, request);
  }

  /** @returns the number of deleted rows */
  pruneReadings(tx: Transaction, before: Instant, limit: number): Promise<number> {
    return changeRows(tx, PRUNE_READINGS, [before, before, limit]);
  }

  /** Deletes old transitions, except the last one of each cluster. @returns the number of deleted rows */
  async pruneTransitions(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager
      .createQueryBuilder(VoteTransition, 't')
      .select('t.id')
      .where('t.at < :before', { before })
      .andWhere((query) => {
        const later = query.subQuery().select('1').from(VoteTransition, 'later');
        const isFollowed = later
          .where('later.clusterId = t.clusterId AND later.at <= :before AND later.correctedAt IS NULL')
          .andWhere('(later.at > t.at OR (later.at = t.at AND later.id > t.id))');
        return `EXISTS ${isFollowed.getQuery()}`;
      })
      .orderBy('t.at', 'ASC')
      .limit(limit)
      .getMany();
    if (old.length > 0) await tx.manager.delete(VoteTransition, { id: In(old.map(({ id }) => id)) });
    return old.length;
  }

  async countStates(session: Session): Promise<number> {
    return Number((await plainRows(session, 'SELECT COUNT(*) AS states FROM vote_states', []))[0]?.['states']);
  }

  /** The ids of the arbiters that were reached when they were last checked. */
  async answeringArbiters(session: Session): Promise<string[]> {
    const sql = `SELECT DISTINCT arbiter_id FROM instance_states WHERE state <> 'unreachable'`;
    return (await plainRows(session, sql, [])).map((row) => String(row['arbiter_id']));
  }

  findInstanceState(session: Session, instanceId: string): Promise<InstanceStateRow | null> {
    return rowWhere(session, InstanceStateRow, { instanceId });
  }

  /** Deletes the reports of removed agents, so that their silence raises no alert. */
  async forgetReports(tx: Transaction, nodeIds: readonly string[]): Promise<void> {
    await tx.manager.delete(Reading, { nodeId: In(nodeIds), source: 'push' });
  }

  /** @param rows with null as `evaluateAt` if no alert can have changed; the stored value then stays */
  async putInstanceStates(tx: Transaction, rows: readonly InstanceStateRow[]): Promise<void> {
    await eachRow(tx, PUT_INSTANCE_STATE, valuesOf(rows, INSTANCE_COLUMNS));
  }

  /** Deletes the state of a cluster, but not its history. */
  async forgetCluster(tx: Transaction, clusterId: string): Promise<void> {
    await tx.manager.delete(VoteStateRow, { clusterId });
  }
}
