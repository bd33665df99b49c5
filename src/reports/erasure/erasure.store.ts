import { Injectable } from '@nestjs/common';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { changeRows } from '../../platform/database/each-row.ts';
import { plainRows } from '../../platform/database/rows.ts';
import type { ErasingRule } from './rules/erasure-rules.ts';
import { JOBS_BESIDE, mayNameCustomer, type JobBeside } from './rules/jobs-beside.ts';

/** What has to be removed before the customer can be erased. */
export interface Leftovers {
  readonly clusters: readonly string[];
  readonly instances: number;
  readonly jobs: number;
}

@Injectable()
export class ErasureStore {
  async leftovers(session: Session, customerId: string): Promise<Leftovers> {
    const clusters = await plainRows<{ name: string }>(
      session,
      'SELECT name FROM clusters WHERE customer_id = ? ORDER BY id',
      [customerId],
    );
    return {
      clusters: clusters.map(({ name }) => name),
      instances: await count(session, 'qnetd_instances WHERE customer_id = ?', customerId),
      jobs: await count(session, "jobs WHERE customer_id = ? AND state IN ('queued', 'running', 'frozen')", customerId),
    };
  }

  /** The name of a customer that was deleted, but not erased; null for all others. */
  async nameOfDeleted(session: Session, customerId: string): Promise<string | null> {
    const [last] = await plainRows<{ kind: string; data: string }>(
      session,
      `SELECT kind, data FROM audit_events WHERE customer_id = ? AND kind IN ('customer.deleted', 'customer.erased')
        ORDER BY seq DESC LIMIT 1`,
      [customerId],
    );
    return last?.kind === 'customer.deleted' ? (JSON.parse(last.data) as { name: string }).name : null;
  }

  runsBegun(session: Session, customerId: string): Promise<number> {
    return count(session, "audit_events WHERE customer_id = ? AND kind = 'customer.erasure-begun'", customerId);
  }

  async idsOf(session: Session, each: NonNullable<ErasingRule['each']>, customerId: string): Promise<string[]> {
    if (each === JOBS_BESIDE) return jobsBeside(session, customerId);
    const rows = await plainRows<{ id: string }>(session, each, idsFor(each, customerId));
    return rows.map(({ id }) => id);
  }

  /** @returns how many rows were deleted or changed */
  erase(tx: Transaction, rule: ErasingRule, id: string): Promise<number> {
    const { table, where } = rule;
    if (rule.action === 'delete') return changeRows(tx, `DELETE FROM ${table} WHERE ${where}`, idsFor(where, id));
    const columns = Object.keys(rule.set);
    const values = Object.values(rule.set);
    const set = columns.map((column) => `${column} = ?`).join(', ');
    const differs = columns.map((column) => `${column} IS DISTINCT FROM ?`).join(' OR ');
    const sql = `UPDATE ${table} SET ${set} WHERE ${where} AND (${differs})`;
    return changeRows(tx, sql, [...values, ...idsFor(where, id), ...values]);
  }
}

const OWN_JOBS = 'SELECT arbiter_id, MIN(created_at) AS since FROM jobs WHERE customer_id = ? GROUP BY arbiter_id';
const JOBS_AFTER =
  'SELECT id, kind, options, ended_at FROM jobs WHERE arbiter_id = ? AND id > ? ORDER BY id LIMIT 2000';

type JobRow = { id: string; kind: string; options: string; ended_at: number | string | null };

const jobOf = ({ kind, options, ended_at: endedAt }: JobRow): JobBeside => ({
  kind,
  options: JSON.parse(options) as JobBeside['options'],
  endedAt: endedAt === null ? null : Number(endedAt),
});

/** In pieces, because an arbiter can have hundreds of thousands. */
async function* jobsOn(session: Session, arbiterId: string): AsyncGenerator<JobRow[]> {
  const yielder = new EventLoopYielder();
  for (let after: string | undefined = ''; after !== undefined;) {
    await yielder.yieldIfDue();
    const rows: JobRow[] = await plainRows<JobRow>(session, JOBS_AFTER, [arbiterId, after]);
    yield rows;
    after = rows.at(-1)?.id;
  }
}

const jobsBeside = async (session: Session, customerId: string): Promise<string[]> => {
  const arbiters = await plainRows<{ arbiter_id: string; since: number | string }>(session, OWN_JOBS, [customerId]);
  const since = Math.min(...arbiters.map((one) => Number(one.since)));
  const ids: string[] = [];
  for (const { arbiter_id: arbiterId } of arbiters)
    for await (const rows of jobsOn(session, arbiterId))
      ids.push(...rows.filter((row) => mayNameCustomer(jobOf(row), customerId, since)).map(({ id }) => id));
  return ids;
};

const count = async (session: Session, from: string, customerId: string): Promise<number> => {
  const [row] = await plainRows(session, `SELECT COUNT(*) AS n FROM ${from}`, [customerId]);
  return Number(row?.['n'] ?? 0);
};

/** One for each parameter of the statement. */
const idsFor = (sql: string, id: string): string[] => Array.from(sql.matchAll(/\?/g), () => id);
