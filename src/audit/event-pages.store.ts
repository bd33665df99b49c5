import { Raw, type FindOptionsWhere } from 'typeorm';
import { theJob } from '../kernel/actor.ts';
import { customerOf, covers, type Scope } from '../kernel/scope.ts';
import type { Session } from '../platform/database/database.ts';
import { definedOnly, findPage, mergedPage, pageFrom, type Page, type PageRequest } from '../platform/database/page.ts';
import { plainRows } from '../platform/database/rows.ts';
import { indexed, optional } from '../platform/database/index-choice.ts';
import { AuditEventRow, byAJob, byAPerson, byAToken } from './audit-event.entity.ts';
import type { InTurn } from './audit-tree.store.ts';
import { canonicalJson } from './rules/leaf.ts';
import type { LeafRange } from './rules/merkle.ts';
import { inPeriod, type List } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

export interface AuditFilter extends ListFilter {
  readonly kind?: string | undefined;
  readonly tokenId?: string | undefined;
  readonly jobId?: string | undefined;
  readonly onlyPeople?: boolean;
}

type Where = FindOptionsWhere<AuditEventRow>;

const EVENTS: List<AuditEventRow> = { table: AuditEventRow, begin: 'at' };

/** The log outlives the record of a cluster. */
const OWNER = `SELECT customer_id FROM clusters WHERE id = ? UNION ALL SELECT customer_id FROM audit_events
  WHERE kind IN ('cluster.deleted', 'cluster.forgotten') AND ${optional('kind')} AND data LIKE ?`;

const naming = (clusterId: string): string => `%"clusterId":"${clusterId}"%`;

const ITS_JOBS = 'FROM jobs WHERE cluster_id = :clusterId';
const ITS_THINGS = `SELECT id ${ITS_JOBS} UNION ALL SELECT id FROM alerts WHERE cluster_id = :clusterId
  UNION ALL SELECT id FROM incidents WHERE cluster_id = :clusterId`;

/** Many events name only their job, alert or incident. Most are by jobs, and are spared the slow comparison. */
const about = (clusterId: string): Where => ({
  data: Raw(
    (data) => `(CASE WHEN ${data} LIKE :naming THEN TRUE
      WHEN ${byAJob('actor')} THEN actor IN (SELECT :beforeJob || id || :afterJob ${ITS_JOBS})
      ELSE EXISTS (SELECT 1 FROM (${ITS_THINGS}) AS things WHERE ${data} LIKE '%' || things.id || '%') END)`,
    { clusterId, naming: naming(clusterId), beforeJob: '{"jobId":"', afterJob: '","kind":"job"}' },
  ),
});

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
  const query = manager
    .createQueryBuilder(AuditEventRow, 'row')
    .where({ ...inPeriod(EVENTS, { ...filter, to }), ...kind });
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
  const { kind, clusterId, from, to } = filter;
  const customerId = customerOf(scope);
  const matching = { ...inPeriod(EVENTS, filter, false), ...definedOnly({ kind }), ...byActor(filter) };
  const pageOf = (whose: Where): Promise<Page<AuditEventRow>> =>
    findPage(session.manager, AuditEventRow, { ...matching, ...whose }, request);
  if (clusterId !== undefined) {
    const [owner] = await plainRows<{ customer_id: string }>(session, OWNER, [clusterId, naming(clusterId)]);
    if (!owner || !covers(scope, owner.customer_id)) return { items: [], next: null };
    return pageOf({ customerId: owner.customer_id, ...about(clusterId) });
  }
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
