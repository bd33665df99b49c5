import { In, IsNull, type SelectQueryBuilder } from 'typeorm';
import { Injectable } from '@nestjs/common';
import type { Finding } from '../../kernel/finding.ts';
import type { PresenceChange } from '../rules/stretches.ts';
import { instant, type Instant, type Period } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { plainRows, entityRows, marks } from '../../platform/database/rows.ts';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import { VoteTransition } from './vote.entity.ts';
import { eachRow } from '../../platform/database/each-row.ts';
import { INSERT_TRANSITION, TRANSITION_COLUMNS, valuesOf } from './vote-statements.ts';

/** Transitions per query. A flapping vote changes thousands of times a day, and other requests must get their turn. */
const BATCH = 2_000;

/** The transitions of votes. */
@Injectable()
export class HistoryStore {
  insert(tx: Transaction, transitions: readonly VoteTransition[]): Promise<void> {
    return eachRow(tx, INSERT_TRANSITION, valuesOf(transitions, TRANSITION_COLUMNS));
  }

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

  /**
   * The changes of a period in batches, oldest first. They begin with the last time the vote became present before the period, so that an
   * interruption that began earlier keeps its start, and end with the first change after the period.
   */
  async *changes(
    session: Session,
    scope: Scope,
    clusterId: string,
    { from, to }: Period,
  ): AsyncGenerator<readonly PresenceChange[]> {
    let last: Pick<PresenceChange, 'at' | 'id'> | undefined = {
      at: await this.lastPresent(session, scope, clusterId, from),
      id: '',
    };
    while (last) {
      const rows = await this.of(session, scope, clusterId)
        .andWhere('t.at < :to', { to })
        .andWhere('(t.at > :at OR (t.at = :at AND t.id > :id))', last)
        .limit(BATCH)
        .getMany();
      const ends = await this.endsOfWatch(session, rows);
      const batch = changesOf(rows).map((change) => (ends.has(change.id) ? { ...change, endsWatch: true } : change));
      yield batch;
      last = batch.length < BATCH ? undefined : batch.at(-1);
    }
    yield changesOf(await this.of(session, scope, clusterId).andWhere('t.at >= :to', { to }).limit(1).getMany());
  }

  /** The times of the jobs that have removed the cluster's vote. */
  async offboardings(session: Session, clusterId: string): Promise<Period[]> {
    const sql = `SELECT started_at, ended_at FROM jobs WHERE cluster_id = ? AND kind = 'offboard' AND state || '' = 'done'`;
    const jobs = await plainRows(session, sql, [clusterId]);
    return jobs.map((job) => ({
      from: instant(Number(job['started_at'] ?? job['ended_at'])),
      to: instant(Number(job['ended_at'])),
    }));
  }

  /** The findings of transitions, by their ids. */
  async findings(
    session: Session,
    scope: Scope,
    ids: readonly string[],
  ): Promise<ReadonlyMap<string, readonly Finding[]>> {
    const rows = await session.manager.find(VoteTransition, {
      select: { id: true, findings: true },
      where: { id: In(ids), ...ownedBy(scope) },
    });
    return new Map(rows.map(({ id, findings }) => [id, findings]));
  }

  private async endsOfWatch(session: Session, rows: readonly VoteTransition[]): Promise<ReadonlySet<string>> {
    const ids = rows.filter(({ to }) => to === 'unknown').map(({ id }) => id);
    if (ids.length === 0) return new Set();
    const ends = await session.manager
      .createQueryBuilder(VoteTransition, 't')
      .select('t.id')
      .where('t.id IN (:...ids) AND t.findings LIKE :code', { ids, code: '%"vote_watched_no_more"%' })
      .getMany();
    return new Set(ends.map(({ id }) => id));
  }

  private async lastPresent(session: Session, scope: Scope, clusterId: string, before: Instant): Promise<Instant> {
    const row = await this.of(session, scope, clusterId)
      .andWhere("t.presence = 'present' AND t.at <= :before", { before })
      .orderBy('t.at', 'DESC')
      .limit(1)
      .getOne();
    return row?.at ?? instant(0);
  }

  private of(session: Session, scope: Scope, clusterId: string): SelectQueryBuilder<VoteTransition> {
    return session.manager
      .createQueryBuilder(VoteTransition, 't')
      .select(['t.id', 't.at', 't.presence', 't.to'])
      .where({ clusterId, correctedAt: IsNull(), ...ownedBy(scope) })
      .orderBy({ 't.at': 'ASC', 't.id': 'ASC' });
  }
}

const changesOf = (rows: readonly VoteTransition[]): PresenceChange[] =>
  rows.map(({ id, at, presence, to: state }) => ({ id, at, presence, state }));
