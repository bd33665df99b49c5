import { Between, LessThanOrEqual, MoreThanOrEqual, Raw, type FindOptionsWhere } from 'typeorm';
import { theJob } from '../kernel/actor.ts';
import { customerOf, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { definedOnly, findPage, mergedPage, pageFrom, type Page, type PageRequest } from '../platform/database/page.ts';
import { plainRows } from '../platform/database/rows.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { AuditEventRow, byAJob, byAPerson, byAToken } from './audit-event.entity.ts';
import type { InTurn } from './audit-tree.store.ts';
import { canonicalJson } from './rules/leaf.ts';
import type { LeafRange } from './rules/merkle.ts';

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

/** The provider's events that concern this customer. */
export const sharedWith = (customerId: string): Where => ({
  seq: Raw((seq) => `${seq} IN (SELECT seq FROM audit_shared_events WHERE customer_id = :customerId)`, { customerId }),
});

/** One page of events, newest first. An actor or a customer has far fewer events than a period or a common kind, so its index is used. */
export const findEvents = async (
  session: Session,
  scope: Scope,
  filter: AuditFilter,
  request: PageRequest,
): Promise<Page<AuditEventRow>> => {
  const { kind, from, to } = filter;
  const customerId = customerOf(scope);
  const matching = { ...withinUnindexed(filter), ...definedOnly({ kind }), ...byActor(filter) };
  const pageOf = (whose: Where): Promise<Page<AuditEventRow>> =>
    findPage(session.manager, AuditEventRow, { ...matching, ...whose }, request);
  if (customerId !== null)
    return mergedPage(await pageOf({ customerId }), await pageOf(sharedWith(customerId)), request);
  const isByTime = matching.actor === undefined && (kind ?? from ?? to) !== undefined;
  return isByTime ? pageByTime(session, filter, request) : pageOf({});
};

const END_OF_PIECE = 'SELECT at FROM audit_events WHERE at >= ? AND at <= ? ORDER BY at LIMIT 1 OFFSET 5000';
const POSITIONS = 'SELECT MIN(seq) AS first, MAX(seq) AS last FROM audit_events WHERE at >= ? AND at <= ?';

/**
 * The part of the log that has all events of a period. It may have others too, because the clock may have been set back.
 * @returns null if there are none
 */
export const positionsBetween = async (
  session: Session,
  from: number | undefined,
  to: number | undefined,
  inTurn: InTurn,
): Promise<LeafRange | null> => {
  const end = to ?? Number.MAX_SAFE_INTEGER;
  let range: LeafRange | null = null;
  for (let start = from ?? Number.MIN_SAFE_INTEGER; start <= end;) {
    const [edge] = await inTurn(() => plainRows<{ at: number | string }>(session, END_OF_PIECE, [start, end]));
    const piece = [start, Number(edge?.at ?? end)] as const;
    const [found] = await plainRows<Record<'first' | 'last', number | string | null>>(session, POSITIONS, [...piece]);
    if (found && found.first !== null) range = including(range, Number(found.first), Number(found.last));
    start = piece[1] + 1;
  }
  return range;
};

const including = (range: LeafRange | null, first: number, last: number): LeafRange => ({
  from: Math.min(first, range?.from ?? first),
  to: Math.max(last + 1, range?.to ?? 0),
});
