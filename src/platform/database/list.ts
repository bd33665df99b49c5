import { And, Equal, FindOperator, Raw, type FindOptionsWhere } from 'typeorm';
import { matching, type ListFilter } from '../../kernel/list-filter.ts';
import { customerOf, narrowed, type Scope } from '../../kernel/scope.ts';
import type { Session } from './database.ts';
import { broadFilters } from './index-choice.ts';
import { definedOnly, findPage, findPageByTime, pageFrom, type Page, type PageRequest } from './page.ts';
import type { Table } from './table.ts';

/* The one place that turns a `ListFilter` into conditions. */

/** A table that is listed. */
export interface List<T> {
  readonly table: Table<T>;
  /** When a row happened or began. In a table of the history it needs an index, unless every query is narrow. */
  readonly begin?: keyof T & string;
  /** When a row that lasts was over; null until then. It needs an index too. */
  readonly end?: keyof T & string;
  /** The values of its broad columns that most rows have. */
  readonly common?: readonly string[];
}

/** The conditions that only one list has. Those that are undefined match every row. */
interface OwnConditions<T> {
  /** Each selects few rows by an index. */
  readonly narrow?: FindOptionsWhere<T>;
  /** Columns with few values, the most selective first. */
  readonly broad?: { readonly [Column in keyof T]?: string };
  readonly other?: FindOptionsWhere<T>;
}

/** Unlike a spread, it keeps both conditions on the same column. */
const allOf = <T>(...parts: object[]): FindOptionsWhere<T> => {
  const where: Record<string, FindOperator<unknown>> = {};
  for (const [column, given] of parts.flatMap((part) => Object.entries(definedOnly(part) as Record<string, unknown>))) {
    const condition = given instanceof FindOperator ? given : Equal(given);
    where[column] = where[column] ? And(where[column], condition) : condition;
  }
  return where as FindOptionsWhere<T>;
};

/**
 * The rows whose time is in the period, or which lasted into it.
 * @param isIndexed false keeps SQLite from preferring an index of times to a better one
 */
export const inPeriod = <T>(
  { begin, end }: List<T>,
  { from, to }: ListFilter,
  isIndexed = true,
): FindOptionsWhere<T> => {
  const where = (column: string | undefined, sql: (time: string) => string): object =>
    column ? { [column]: Raw((time) => sql(isIndexed ? time : `${time} + 0`), { from, to }) } : {};
  return allOf(
    from === undefined
      ? {}
      : where(end ?? begin, (time) => (end ? `(${time} IS NULL OR ${time} > :from)` : `${time} >= :from`)),
    to === undefined ? {} : where(begin, (time) => (end ? `${time} < :to` : `${time} <= :to`)),
  );
};

/** Without this, the last page of a period would go through the whole history, in search of a row that has lasted for years. */
export const notEndedBy = <T>({ table, end }: List<T>, { from }: ListFilter): FindOptionsWhere<T> => {
  if (end === undefined || from === undefined) return {};
  const column = table.options.columns[end];
  const ends = `SELECT id FROM ${table.tableName} WHERE ${column?.name}`;
  const lasting = column?.nullable ? `UNION ALL ${ends} IS NULL` : '';
  return allOf({ id: Raw((id) => `${id} IN (${ends} > :from ${lasting})`, { from }) });
};

const READ_AT_ONCE = 200;

/** A full page of the items whose `state` or `name` no query can compare. It reads on until it has one, so few may be left out. */
export const pageMatching = async <T extends { id: string }>(
  filter: Pick<ListFilter, 'state' | 'name'>,
  request: PageRequest,
  read: (request: PageRequest) => Promise<Page<T>>,
): Promise<Page<T>> => {
  if ((filter.state ?? filter.name) === undefined) return read(request);
  const isWanted = matching({ state: filter.state, name: filter.name });
  const found: T[] = [];
  let { after } = request;
  do {
    const { items, next } = await read({ limit: READ_AT_ONCE, after });
    found.push(...items.filter((item) => isWanted(item as object)));
    after = next;
  } while (after !== null && found.length <= request.limit);
  return pageFrom(found, request.limit);
};

/** One page of the rows in the scope that match the filter, newest first. A filter for a customer outside the scope matches nothing. */
export const listPage = async <T extends { id: string }>(
  { manager }: Session,
  list: List<T>,
  scope: Scope,
  filter: ListFilter,
  request: PageRequest,
  own: NoInfer<OwnConditions<T>> = {},
): Promise<Page<T>> => {
  const { table, begin, common = [] } = list;
  const { clusterId, state, name, from, to } = filter;
  const visible = narrowed(scope, filter.customerId);
  if (visible === null) return { items: [], next: null };
  const narrow = allOf({ customerId: customerOf(visible) ?? undefined, clusterId }, own.narrow ?? {});
  const isNarrowed = Object.keys(narrow).length > 0;
  // The index of times is the best only if nothing else selects few rows.
  const isByTime =
    begin !== undefined && (from ?? to) !== undefined && !isNarrowed && (state === undefined || common.includes(state));
  const where = allOf<T>(
    narrow,
    broadFilters<string>({ state, ...own.broad }, { isNarrowed: isNarrowed || isByTime, common }),
    own.other ?? {},
    inPeriod(list, filter, isByTime),
    isByTime ? notEndedBy(list, filter) : {},
  );
  // The two databases disagree on the letter case of names.
  return pageMatching({ name }, request, (part) =>
    isByTime ? findPageByTime(manager, table, begin, where, part) : findPage(manager, table, where, part),
  );
};
