import { Injectable } from '@nestjs/common';
import { And, Equal, In, MoreThan, type ObjectLiteral, type SelectQueryBuilder } from 'typeorm';
import { Token } from '../access/token.entity.ts';
import { Alert } from '../alerts/alert.entity.ts';
import { Approval } from '../access/approvals/approval.entity.ts';
import { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { AuditEventRow, byAPerson } from '../audit/audit-event.entity.ts';
import { Certificate, wasDelivered } from '../certificates/certificate.entity.ts';
import { Cluster, Node } from '../inventory/clusters/cluster.entity.ts';
import { ConformanceRow } from '../conformance/conformance.store.ts';
import { Incident } from '../incidents/incident.entity.ts';
import type { Actor } from '../kernel/actor.ts';
import type { AuditEvent } from '../audit/rules/event.ts';
import type { Period } from '../kernel/time.ts';
import { Customer } from '../customers/customer.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import type { Session } from '../platform/database/database.ts';
import { plainRows, type PlainRow } from '../platform/database/rows.ts';
import { indexed, optional } from '../platform/database/index-choice.ts';
import { customerOf, ownedBy, type Scope } from '../kernel/scope.ts';
import type { ReportQuestion } from './report-source.ts';
import { ROWS_PER_QUERY, slicesOf, walkByKey, walkByTime } from './walk-rows.store.ts';

const A_PIECE = { order: { id: 'ASC' }, take: ROWS_PER_QUERY } as const;

export type JobHead = Pick<Job, (typeof JOB_COLUMNS)[number]>;
export type ClusterHead = Pick<Cluster, 'id' | 'name' | 'customerId' | 'arbiterId' | 'state'>;

export type TokenCreated = Pick<AuditEventRow, 'at' | 'customerId'> &
  Pick<Extract<AuditEvent, { kind: 'token.created' }>, 'data'>;

export type ClusterDeleted = Pick<AuditEventRow, 'at'> & Pick<Extract<AuditEvent, { kind: 'cluster.deleted' }>, 'data'>;

export interface ServedClusterRow extends PlainRow {
  readonly id: string;
  readonly customerId: string;
  readonly arbiterId: string;
}

/** Clusters that had a device in the period, from their jobs, which outlive the cluster and its customer. */
const SERVED = `SELECT DISTINCT cluster_id AS "id", customer_id AS "customerId", arbiter_id AS "arbiterId" FROM jobs onboarding
  WHERE kind = 'onboard' AND ${optional('kind')} AND state || '' = 'done'
  AND cluster_id > ? AND ended_at < ? AND (CAST(? AS varchar) IS NULL OR customer_id = ?)
  AND NOT EXISTS (SELECT 1 FROM jobs WHERE cluster_id = onboarding.cluster_id AND kind = 'offboard' AND state || '' = 'done'
    AND ended_at > onboarding.ended_at AND ended_at <= ?)
  ORDER BY cluster_id LIMIT ${ROWS_PER_QUERY}`;

/** The data for reports, read in pieces. */
@Injectable()
export class ReportSourcesStore {
  /** @param kinds all if not given */
  jobs(question: ReportQuestion, kinds?: readonly string[]): AsyncGenerator<JobHead> {
    const query = jobHeads(question.session);
    if (kinds) query.andWhere('row.kind IN (:...kinds)', { kinds });
    return walkOwned(question, 'createdAt', question.frame.period, query);
  }

  /** Those that ended by themselves in the period, before anybody was told. */
  countSilentIncidents({ session, scope, frame }: ReportQuestion): Promise<number> {
    const query = session.manager
      .createQueryBuilder(Incident, 'row')
      .where('row.resolvedAt >= :from AND row.resolvedAt < :to', frame.period)
      .andWhere("row.notified IS NULL AND row.resolution = 'healthy'");
    if (scope.kind === 'customer')
      query.andWhere(
        '(row.customerId = :customerId OR row.id IN (SELECT incident_id FROM alerts WHERE customer_id = :customerId))',
        { customerId: scope.customerId },
      );
    return query.getCount();
  }

  events(
    question: ReportQuestion,
    kinds: readonly string[],
    period = question.frame.period,
  ): AsyncGenerator<AuditEventRow> {
    const query = question.session.manager.createQueryBuilder(AuditEventRow, 'row');
    return walkOwned(question, 'at', period, query.where('row.kind IN (:...kinds)', { kinds }));
  }

  actionsOfTokens(question: ReportQuestion): AsyncGenerator<AuditEventRow> {
    // Not at the start: keys are sorted, so for a person `issuer` comes first.
    return this.concerning(question, 'row.actor LIKE :tokens', { tokens: '%"kind":"token"%' });
  }

  /** All events but those of these kinds that no person did. */
  changes(question: ReportQuestion, leftOut: readonly string[]): AsyncGenerator<AuditEventRow> {
    return this.concerning(question, `(row.kind NOT IN (:...leftOut) OR ${byAPerson('row.actor')})`, { leftOut });
  }

  /** For a customer, the provider's events that concern it come last. */
  private async *concerning(question: ReportQuestion, where: string, values: object): AsyncGenerator<AuditEventRow> {
    const query = question.session.manager.createQueryBuilder(AuditEventRow, 'row').where(where, values);
    yield* walkOwned(question, 'at', question.frame.period, query.clone());
    const { scope, pace, frame } = question;
    if (scope.kind === 'all') return;
    // The `+ 0` keeps SQLite from preferring the index of times.
    query
      .andWhere(
        'row.seq IN (SELECT seq FROM audit_shared_events WHERE customer_id = :customerId AND seq > :after)',
        scope,
      )
      .andWhere('row.at + 0 >= :from AND row.at + 0 < :to', frame.period)
      .orderBy('row.seq')
      .limit(ROWS_PER_QUERY);
    yield* pace.walk<AuditEventRow>((last) => query.setParameter('after', last?.seq ?? -1).getMany());
  }

  certificates({ session, scope, frame, pace }: ReportQuestion): AsyncGenerator<Certificate> {
    const query = session.manager.createQueryBuilder(Certificate, 'row').where(wasDelivered('row.state'));
    return walkByTime(pace, 'createdAt', frame.period, owned(query, scope));
  }

  /** Jobs that were in progress at any time of the period. */
  async *jobsUnderWay(question: ReportQuestion, period: Period): AsyncGenerator<JobHead> {
    const { session, scope } = question;
    // The `+ 0` makes SQLite use the index of ends, which also holds the times of creation.
    const older = jobHeads(session)
      .andWhere('row.createdAt + 0 < :from AND (row.endedAt IS NULL OR row.endedAt >= :from)', period)
      .orderBy('row.createdAt + 0');
    yield* await owned(older, scope).getMany();
    yield* walkOwned(question, 'createdAt', period, jobHeads(session));
  }

  /** @param after the last id read, or an empty string */
  customers(session: Session, scope: Scope, after: string): Promise<Pick<Customer, 'id' | 'name'>[]> {
    const where = { id: scope.kind === 'customer' ? And(Equal(scope.customerId), MoreThan(after)) : MoreThan(after) };
    return session.manager.find(Customer, { select: { id: true, name: true }, where, ...A_PIECE });
  }

  clusters(session: Session, scope: Scope, after: string): Promise<ClusterHead[]> {
    const select = { id: true, name: true, customerId: true, arbiterId: true, state: true } as const;
    return session.manager.find(Cluster, { select, where: { id: MoreThan(after), ...ownedBy(scope) }, ...A_PIECE });
  }

  /** Clusters that had a device at any time of the period, including deleted ones. */
  served(session: Session, scope: Scope, { from, to }: Period, after: string): Promise<ServedClusterRow[]> {
    const customerId = customerOf(scope);
    return plainRows(session, SERVED, [after, to, customerId, customerId, from]);
  }

  /** Searches backwards, because the deletion of a cluster is among the last events of its customer. */
  deletionOf(session: Session, { id, customerId }: ServedClusterRow): Promise<ClusterDeleted | null> {
    return session.manager
      .createQueryBuilder(AuditEventRow, 'row')
      .where("row.customerId = :customerId AND row.kind = 'cluster.deleted'", { customerId })
      .andWhere('row.data LIKE :pattern', { pattern: `%"clusterId":"${id}"%` })
      .orderBy('row.seq', 'DESC')
      .limit(1)
      .getOne() as Promise<ClusterDeleted | null>;
  }

  nodes(
    session: Session,
    scope: Scope,
    after: string,
  ): Promise<Pick<Node, 'id' | 'clusterId' | 'address' | 'name' | 'via'>[]> {
    const select = { id: true, clusterId: true, address: true, name: true, via: true } as const;
    return session.manager.find(Node, { select, where: { id: MoreThan(after), ...ownedBy(scope) }, ...A_PIECE });
  }

  /** Customers may see these names: their jobs and certificates contain them. */
  arbiters(session: Session): Promise<Pick<Arbiter, 'id' | 'name'>[]> {
    return session.manager.find(Arbiter, { select: { id: true, name: true } });
  }

  conformance({ session, scope, pace }: ReportQuestion): AsyncGenerator<ConformanceRow> {
    return walkByKey(pace, 'subjectId', owned(session.manager.createQueryBuilder(ConformanceRow, 'row'), scope));
  }

  /** Conformance alerts whose problem existed at any time of the period. */
  deviations({ session, scope, frame, pace }: ReportQuestion): AsyncGenerator<Alert> {
    const { from, to } = frame.period;
    const query = session.manager
      .createQueryBuilder(Alert, 'row')
      .where(`row.rule = 'not_conformant' AND ${optional('row.rule')} AND row.since < :to`, { to })
      .andWhere('COALESCE(row.clearedAt, row.resolvedAt, :to) >= :from', { from, to });
    return walkByKey(pace, 'id', owned(query, scope));
  }

  /** @param ids of jobs and campaigns */
  async approvers(session: Session, ids: readonly string[]): Promise<ReadonlyMap<string, Actor>> {
    const select = { id: true, decidedBy: true } as const;
    const approved = await session.manager.find(Approval, { select, where: { id: In(ids), state: 'approved' } });
    return new Map(approved.flatMap(({ id, decidedBy }) => (decidedBy ? [[id, decidedBy.actor]] : [])));
  }

  /** Tokens within the scope, and those with these ids. */
  async tokens(session: Session, scope: Scope, actingIds: readonly string[]): Promise<Token[]> {
    const own = await session.manager.findBy(Token, ownedBy(scope));
    const missing = actingIds.filter((id) => !own.some((token) => token.id === id));
    const acting = missing.length === 0 ? [] : await session.manager.findBy(Token, { id: In(missing) });
    return [...own, ...acting];
  }

  creationOfToken(session: Session, id: string): Promise<TokenCreated | null> {
    return session.manager
      .createQueryBuilder(AuditEventRow, 'row')
      .where({ kind: indexed('token.created') })
      .andWhere('row.data LIKE :pattern', { pattern: `%"tokenId":"${id}"%` })
      .orderBy('row.at', 'ASC')
      .limit(1)
      .getOne() as Promise<TokenCreated | null>;
  }
}

/** Scheduled tests that passed are only counted. */
const jobHeads = (session: Session) =>
  session.manager
    .createQueryBuilder(Job, 'row')
    .select(JOB_COLUMNS.map((column) => `row.${column}`))
    .where(`NOT (row.isScheduledTest AND row.state = 'done')`);

const JOB_COLUMNS = [
  ...(['id', 'kind', 'customerId', 'clusterId', 'arbiterId', 'state', 'finding'] as const),
  ...(['createdAt', 'startedAt', 'endedAt'] as const),
];

const owned = <T extends ObjectLiteral>(query: SelectQueryBuilder<T>, scope: Scope): SelectQueryBuilder<T> =>
  scope.kind === 'customer' ? query.andWhere('row.customerId = :customerId', { customerId: scope.customerId }) : query;

/** The rows of one customer are few, and have their own index. */
async function* walkOwned<T extends ObjectLiteral & { readonly id: string }>(
  { scope, pace }: ReportQuestion,
  moment: keyof T & string,
  period: Period,
  query: SelectQueryBuilder<T>,
): AsyncGenerator<T> {
  const visible = owned(query, scope);
  for (const part of scope.kind === 'all' ? slicesOf(period) : [period]) yield* walkByTime(pace, moment, part, visible);
}
