import { Injectable } from '@nestjs/common';
import { In, IsNull, LessThanOrEqual, Not, type EntityTarget, type FindOptionsWhere } from 'typeorm';
import { Certificate } from '../certificates/certificate.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import { ConformanceRow } from '../conformance/conformance.store.ts';
import { GuestState } from '../guests/guests.entity.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { isJobOfLock } from '../inventory/reboot-locks/rules/jobs.ts';
import { chunksOf } from '../kernel/chunks.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { changeRows } from '../platform/database/each-row.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { entityRows, plainRows, rowWhere } from '../platform/database/rows.ts';
import { Renewal } from '../renewal/renewal.entity.ts';
import type { State } from '../votes/rules/vote-state.ts';
import { InstanceStateRow, VoteStateRow } from '../votes/store/vote.entity.ts';
import type { AlertSource } from './alert-source.ts';
import type { AlertSubject } from './rules/symptom.ts';

/** Rows whose `evaluateAt` says when to evaluate the alert rules for them. */
type Evaluated = VoteStateRow | InstanceStateRow | ConformanceRow | GuestState;

/** SQLite accepts at most 32,766 values in one statement, PostgreSQL 65,535. */
const IDS_PER_QUERY = 1_000;

/** What alert rules are evaluated on, across all customers. */
@Injectable()
export class WatchedStore {
  /** The longest waiting first. */
  due<T extends Evaluated>(session: Session, entity: EntityTarget<T>, now: Instant, limit: number): Promise<T[]> {
    return entityRows(session, entity, 'WHERE evaluate_at <= ? ORDER BY evaluate_at LIMIT ?', [now, limit]);
  }

  /** @param key the column with the id of the subject */
  scheduleOf(table: string, key: string): NonNullable<AlertSource['schedule']> {
    const claim = `UPDATE ${table} SET evaluate_at = evaluate_at WHERE ${key} = ? AND evaluate_at <= ?`;
    const exists = async (tx: Transaction, id: string): Promise<boolean> =>
      (await plainRows(tx, `SELECT 1 FROM ${table} WHERE ${key} = ?`, [id])).length > 0;
    return {
      // A second worker waits here and then finds that the row is no longer due. The open alerts of a deleted row have to be resolved.
      claim: async (tx, { id }, now) => (await changeRows(tx, claim, [id, now])) === 1 || !(await exists(tx, id)),
      settle: async (tx, { id }, evaluateAt) => {
        await changeRows(tx, `UPDATE ${table} SET evaluate_at = ? WHERE ${key} = ?`, [evaluateAt, id]);
      },
    };
  }

  vote(session: Session, clusterId: string): Promise<VoteStateRow | null> {
    return rowWhere(session, VoteStateRow, { clusterId });
  }

  /** The state from which Umpire saw the cluster enter its present one, whatever the journals have shown since. */
  async stateBefore(session: Session, clusterId: string): Promise<State | null> {
    const sql = `SELECT from_state AS state FROM vote_transitions WHERE cluster_id = ? AND learned_at IS NULL
      AND from_state <> to_state ORDER BY at DESC, id DESC LIMIT 1`;
    const [change] = await plainRows<{ state: State }>(session, sql, [clusterId]);
    return change?.state ?? null;
  }

  /** Makes all rows of one customer, or of all, due now: a rule has changed. */
  async evaluateAgain(tx: Transaction, customerId: string | null, now: Instant): Promise<void> {
    const owner = customerId === null ? {} : { customerId };
    await tx.manager.update(VoteStateRow, { clusterId: Not(IsNull()), ...owner }, { evaluateAt: now });
    await tx.manager.update(ConformanceRow, { subjectId: Not(IsNull()), ...owner }, { evaluateAt: now });
    await tx.manager.update(GuestState, { clusterId: Not(IsNull()), ...owner }, { evaluateAt: now });
    if (customerId === null)
      await tx.manager.update(InstanceStateRow, { instanceId: Not(IsNull()) }, { evaluateAt: now });
  }

  /** Those of the subjects whose vote is no longer monitored. */
  async unwatched(session: Session, subjects: readonly AlertSubject[]): Promise<AlertSubject[]> {
    const withoutVote = await this.withoutRow(session, subjects, VoteStateRow, 'clusterId');
    return this.withoutRow(session, withoutVote, InstanceStateRow, 'instanceId');
  }

  /** Those of the subjects that have no row in this table. */
  async withoutRow<T extends Evaluated>(
    session: Session,
    subjects: readonly AlertSubject[],
    entity: EntityTarget<T>,
    key: keyof T & string,
  ): Promise<AlertSubject[]> {
    const existing = new Set<string>();
    for (const some of chunksOf(subjects, IDS_PER_QUERY)) {
      const ids = some.map(({ id }) => id);
      const query = session.manager.createQueryBuilder(entity, 'row').select(`row.${key}`, 'id');
      const rows = await query.where({ [key]: In(ids) }).getRawMany<{ id: string }>();
      for (const { id } of rows) existing.add(id);
    }
    return subjects.filter(({ id }) => !existing.has(id));
  }

  /** The clusters and arbiters with an installed certificate that ends before then. */
  async endingCertificates(session: Session, before: Instant): Promise<AlertSubject[]> {
    const rows = await session.manager.find(Certificate, {
      select: { purpose: true, clusterId: true, arbiterId: true },
      where: { state: indexed('installed'), notAfter: LessThanOrEqual(before) },
    });
    return rows.flatMap(({ purpose, clusterId, arbiterId }): AlertSubject[] => {
      if (purpose === 'server') return [{ kind: 'arbiter', id: arbiterId }];
      return clusterId === null ? [] : [{ kind: 'cluster', id: clusterId }];
    });
  }

  /** For an arbiter, the most urgent renewal among its qnetd instances. */
  async renewal(session: Session, { kind, id }: AlertSubject): Promise<Renewal | null> {
    if (kind !== 'arbiter') return session.manager.findOneBy(Renewal, { id });
    const all = await session.manager.findBy(Renewal, { kind: 'instance', arbiterId: id });
    const isDue = ({ state }: Renewal) => Number(state !== 'resting');
    return all.toSorted((a, b) => isDue(b) - isDue(a) || a.rank - b.rank)[0] ?? null;
  }

  async renewalsAwaitingSignature(session: Session): Promise<Renewal[]> {
    const due = await session.manager.findBy(Renewal, { state: 'due' });
    return due.filter(({ finding }) => finding?.code === 'signature_needed');
  }

  installedCertificates(session: Session, { kind, id }: AlertSubject): Promise<Certificate[]> {
    const owner: FindOptionsWhere<Certificate> =
      kind === 'arbiter' ? { arbiterId: id, purpose: 'server' } : { clusterId: id, purpose: 'client' };
    return session.manager.find(Certificate, { where: { state: 'installed', ...owner }, order: { id: 'ASC' } });
  }

  async frozenJobs(session: Session): Promise<AlertSubject[]> {
    const rows = await plainRows<{ id: string }>(session, `SELECT id FROM jobs WHERE state = 'frozen'`, []);
    return rows.map(({ id }) => ({ kind: 'job', id }));
  }

  /** On the cluster, or on its qnetd. Those of a reboot lock do not count. */
  async isJobRunningOn(
    session: Session,
    { jobId, instanceId }: Pick<Cluster, 'jobId' | 'instanceId'>,
  ): Promise<boolean> {
    const sql = `SELECT kind FROM jobs WHERE state = 'running' AND id IN (?, (SELECT job_id FROM qnetd_instances WHERE id = ?))`;
    return !(await plainRows<{ kind: string }>(session, sql, [jobId, instanceId])).every(isJobOfLock);
  }

  job(session: Session, id: string): Promise<Job | null> {
    return session.manager.findOneBy(Job, { id });
  }
}
