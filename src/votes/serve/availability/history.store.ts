import { Injectable } from '@nestjs/common';
import { In, IsNull, type SelectQueryBuilder } from 'typeorm';
import type { Finding } from '../../../kernel/finding.ts';
import type { PresenceChange } from '../../rules/stretches.ts';
import { instant, type Instant, type Period } from '../../../kernel/time.ts';
import type { Session } from '../../../platform/database/database.ts';
import { plainRows } from '../../../platform/database/rows.ts';
import { ownedBy, type Scope } from '../../../kernel/scope.ts';
import { VoteTransition } from '../../store/vote.entity.ts';

/** Transitions per query. A flapping vote changes thousands of times a day, and other requests must get their turn. */
const BATCH = 2_000;

@Injectable()
export class HistoryStore {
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
