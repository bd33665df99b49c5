import { Injectable } from '@nestjs/common';
import { leaseSubject } from '../hosts/leases.ts';
import { instanceIdOf } from '../job-kind.ts';
import { Proof } from './proof.entity.ts';
import type { Job, JobStep } from '../records/job.entity.ts';
import type { JobState } from '../../rules/jobs/progress.ts';
import { addUp, causeOf, isTestKind, NO_PROOFS, type ProofSummary, type TestKind } from '../../rules/jobs/proof.ts';
import { Clock, DAY_MS, instant, type Period } from '../../../kernel/time.ts';
import { EventLoopYielder } from '../../../platform/clock/event-loop-yielder.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { insertRows, plainRows, updateRow, type PlainRow } from '../../../platform/database/rows.ts';
import { inPeriod } from '../../../platform/database/list.ts';
import type { ListFilter } from '../../../kernel/list-filter.ts';

/** PostgreSQL returns 64-bit numbers as text. */
interface Counted extends PlainRow {
  readonly total: number | string;
  readonly passed: number | string;
  readonly last: number | string | null;
}

const COUNT = `SELECT COUNT(*) AS total, COUNT(CASE WHEN outcome = 'passed' THEN 1 END) AS passed,
  MAX(CASE WHEN outcome = 'passed' THEN at END) AS last
  FROM proofs WHERE arbiter_id = ? AND at >= ? AND at < ? AND kind = ? AND outcome <> 'unfinished'`;
const BEFORE = `SELECT cause FROM proofs WHERE arbiter_id = ? AND at >= ? AND at < ? AND instance_id = ? AND kind = ?
  AND outcome <> 'unfinished' ORDER BY at DESC LIMIT 1`;
const RUNNING_STANDBY_TEST = `SELECT id FROM proofs WHERE arbiter_id = ? AND at >= ? AND kind = 'sync-standby' AND outcome = 'unfinished'
  AND id = (SELECT job_id FROM leases WHERE subject = ? AND expires_at > ?)`;
const NEXT_ARBITER = 'SELECT arbiter_id AS id FROM proofs WHERE arbiter_id > ? ORDER BY arbiter_id LIMIT 1';

/** Covers a weekly schedule. */
const RECENT_MS = 8 * DAY_MS;

/** Short enough not to block the thread, even for thousands of qnetds. */
const COUNTED_AT_ONCE_MS = 7 * DAY_MS;

/** Proofs are about arbiters, which belong to the MSP. Callers have checked the scope. */
@Injectable()
export class ProofsStore {
  constructor(private readonly clock: Clock) {}

  start(tx: Transaction, job: Job, serial: string): Promise<void> {
    return insertRows(tx, Proof, { ...rowOf(job), serial });
  }

  finish(tx: Transaction, job: Job, end: Pick<Proof, 'outcome' | 'cause'>): Promise<void> {
    return updateRow(tx, Proof, keyOf(job), end);
  }

  /** Records how a job has ended, if it was a proof. It may have begun without a job, and then has its row already. */
  async recordJob(tx: Transaction, job: Job & { readonly steps: readonly JobStep[] }, end: JobState): Promise<void> {
    if (!isTestKind(job.kind) || end === 'cancelled') return;
    const cause = job.finding?.code ?? causeOf(job.steps);
    const result = { outcome: end === 'done' ? 'passed' : 'failed', cause, hasJob: true } as const;
    if (await tx.manager.existsBy(Proof, keyOf(job))) await updateRow(tx, Proof, keyOf(job), result);
    else await insertRows(tx, Proof, { ...rowOf(job), ...result });
  }

  /** The cause of the proof of the same qnetd before this one, if that was recent. */
  async causeBefore(session: Session, { arbiterId, instanceId, kind, createdAt }: Job): Promise<string | null> {
    const values = [arbiterId, createdAt - RECENT_MS, createdAt, instanceId, kind];
    const [before] = await plainRows<{ cause: string | null }>(session, BEFORE, values);
    return before?.cause ?? null;
  }

  /** The id of a test of the standby's copy that is running without a job, or null. */
  async runningStandbyTest(session: Session, arbiterId: string, instanceId: string): Promise<string | null> {
    const now = this.clock.now();
    const values = [arbiterId, now - DAY_MS, leaseSubject({ clusterId: null, instanceId }), now];
    const [running] = await plainRows<{ id: string }>(session, RUNNING_STANDBY_TEST, values);
    return running?.id ?? null;
  }

  /** Newest first. @param before the last proof of the previous page */
  latest(
    session: Session,
    arbiterId: string,
    before: Pick<Proof, 'at' | 'id'> | null,
    limit: number,
    filter: ListFilter = {},
  ): Promise<Proof[]> {
    const period = inPeriod({ table: Proof, begin: 'at' }, filter);
    const query = session.manager.createQueryBuilder(Proof, 'row').where({ arbiterId, ...period });
    if (before) query.andWhere('row.at <= :at AND (row.at < :at OR row.id < :id)', before);
    return query.orderBy('row.at', 'DESC').addOrderBy('row.id', 'DESC').limit(limit).getMany();
  }

  async summary(session: Session, arbiterId: string, kind: TestKind, { from, to }: Period): Promise<ProofSummary> {
    const yielder = new EventLoopYielder();
    let summary = NO_PROOFS;
    for (let start: number = from; start < to; start += COUNTED_AT_ONCE_MS) {
      await yielder.yieldIfDue();
      const end = Math.min(start + COUNTED_AT_ONCE_MS, to);
      const rows = await plainRows<Counted>(session, COUNT, [arbiterId, start, end, kind]);
      summary = rows.map(summaryOf).reduce(addUp, summary);
    }
    return summary;
  }

  /** Every arbiter that has proofs, including deleted ones. */
  async *arbiterIds(session: Session): AsyncGenerator<string> {
    for (let after = ''; ;) {
      const [next] = await plainRows<{ id: string }>(session, NEXT_ARBITER, [after]);
      if (!next) return;
      yield next.id;
      after = next.id;
    }
  }
}

const keyOf = ({ arbiterId, createdAt: at, id }: Job) => ({ arbiterId, at, id });

const rowOf = (job: Job): Proof => ({
  ...keyOf(job),
  instanceId: instanceIdOf(job),
  kind: job.kind as TestKind,
  outcome: 'unfinished',
  cause: null,
  hasJob: false,
  serial: null,
});

const summaryOf = ({ total, passed, last }: Counted): ProofSummary => ({
  passed: Number(passed),
  total: Number(total),
  lastPassedAt: last === null ? null : instant(Number(last)),
});
