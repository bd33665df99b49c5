import { Between, LessThanOrEqual, MoreThanOrEqual, Raw, type FindOptionsWhere } from 'typeorm';
import { theJob } from '../kernel/actor.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { definedOnly, findPage, pageFrom, type Page, type PageRequest } from '../platform/database/page.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { AuditEventRow, byAJob, byAPerson, byAToken } from './audit-event.entity.ts';
import { canonicalJson } from './rules/leaf.ts';

export interface AuditFilter {
  readonly kind?: string | undefined;
  readonly customerId?: string | undefined;
  readonly tokenId?: string | undefined;
  readonly jobId?: string | undefined;
  readonly onlyPeople?: boolean;
  readonly from?: Instant | undefined;
  readonly to?: Instant | undefined;
}

type Where = FindOptionsWhere<AuditEventRow>;

const within = ({ from, to }: AuditFilter): Where => {
  if (from !== undefined && to !== undefined) return { at: Between(from, to) };
  if (from !== undefined) return { at: MoreThanOrEqual(from) };
  return to === undefined ? {} : { at: LessThanOrEqual(to) };
};

/** The `+ 0` keeps SQLite from preferring the index of times. */
const withinUnindexed = ({ from, to }: AuditFilter): Where => {
  if (from === undefined && to === undefined) return {};
  const bounds = { from: from ?? Number.MIN_SAFE_INTEGER, to: to ?? Number.MAX_SAFE_INTEGER };
  return { at: Raw((at) => `${at} + 0 BETWEEN :from AND :to`, bounds) };
};

const byActor = ({ tokenId, jobId, onlyPeople }: AuditFilter): Where => {
  const conditions = [
    ...(onlyPeople ? [byAPerson] : []),
    ...(tokenId === undefined ? [] : [byAToken, (actor: string) => `${actor} LIKE :token`]),
    ...(jobId === undefined ? [] : [byAJob, (actor: string) => `${actor} = :job`]),
  ];
  if (conditions.length === 0) return {};
  const values = { token: `%"tokenId":"${tokenId}"%`, job: jobId && canonicalJson(theJob(jobId)) };
  return { actor: Raw((actor) => conditions.map((condition) => condition(actor)).join(' AND '), values) };
};

/** In the order of the indexes of times and of kinds, so that a page of any period is found without reading the later events. */
const pageByTime = async (
  { manager }: Session,
  filter: AuditFilter,
  { after, limit }: PageRequest,
): Promise<Page<AuditEventRow>> => {
  const last = after === null ? undefined : await manager.findOneBy(AuditEventRow, { id: after });
  if (last === null) return { items: [], next: null };
  const to = last && last.at < (filter.to ?? Infinity) ? last.at : filter.to;
  const kind = filter.kind === undefined ? {} : { kind: indexed(filter.kind) };
  const query = manager.createQueryBuilder(AuditEventRow, 'row').where({ ...within({ ...filter, to }), ...kind });
  if (last) query.andWhere('NOT (row.at = :at AND row.id >= :id)', { at: last.at, id: last.id });
  query.orderBy({ 'row.at': 'DESC', 'row.id': 'DESC' }).limit(limit + 1);
  return pageFrom(await query.getMany(), limit);
};

/** One page of events, newest first. An actor or a customer has far fewer events than a period or a common kind, so its index is used. */
export const findEvents = (
  session: Session,
  scope: Scope,
  filter: AuditFilter,
  request: PageRequest,
): Promise<Page<AuditEventRow>> => {
  const { kind, from, to } = filter;
  const origin = { ...byActor(filter), ...ownedBy(scope) };
  if (Object.keys(origin).length === 0 && (kind ?? from ?? to) !== undefined)
    return pageByTime(session, filter, request);
  const where = { ...withinUnindexed(filter), ...definedOnly({ kind }), ...origin };
  return findPage(session.manager, AuditEventRow, where, request);
};
