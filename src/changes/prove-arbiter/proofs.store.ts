import { Injectable } from '@nestjs/common';
import { DAY_MS, instant, type Period } from '../../kernel/time.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { plainRows, type PlainRow } from '../../platform/database/plain-rows.ts';
import { insertRows, updateRow } from '../../platform/database/rows.ts';
import type { Job } from '../job.entity.ts';
import { Proof } from './proof.entity.ts';
import { addUp, isTestKind, NO_PROOFS, type ProofSummary, type TestKind } from './rules/proof.ts';

/** PostgreSQL returns 64-bit numbers as text. */
interface Counted extends PlainRow {
  readonly total: number | string;
  readonly passed: number | string;
  readonly last: number | string | null;
}

const COUNT = `SELECT COUNT(*) AS total, COUNT(CASE WHEN outcome = 'passed' THEN 1 END) AS passed,
  MAX(CASE WHEN outcome = 'passed' THEN at END) AS last
  FROM proofs WHERE arbiter_id = ? AND at >= ? AND at < ? AND kind = ? AND outcome <> 'unfinished'`;
const NEXT_ARBITER = 'SELECT arbiter_id AS id FROM proofs WHERE arbiter_id > ? ORDER BY arbiter_id LIMIT 1';

/** Short enough not to block the thread, even for thousands of qnetds. */
const COUNTED_AT_ONCE_MS = 7 * DAY_MS;

/** Proofs are about arbiters, which belong to the MSP. Callers have checked the scope. */
@Injectable()
export class ProofsStore {
  insert(tx: Transaction, proof: Proof): Promise<void> {
    return insertRows(tx, Proof, proof);
  }

  finish(tx: Transaction, { arbiterId, at, id }: Proof, end: Pick<Proof, 'outcome' | 'cause'>): Promise<void> {
    return updateRow(tx, Proof, { arbiterId, at, id }, end);
  }

  /** Adds a job that has ended, if it was a proof. */
  async insertJob(tx: Transaction, job: Job, hasPassed: boolean): Promise<void> {
    const { id, kind, arbiterId, instanceId, createdAt: at, finding } = job;
    if (!isTestKind(kind) || instanceId === null) return;
    const outcome = hasPassed ? 'passed' : 'failed';
    await this.insert(tx, { arbiterId, at, id, instanceId, kind, outcome, cause: finding?.code ?? null, serial: null });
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

const summaryOf = ({ total, passed, last }: Counted): ProofSummary => ({
  passed: Number(passed),
  total: Number(total),
  lastPassedAt: last === null ? null : instant(Number(last)),
});
