import type { EntityManager } from 'typeorm';
import { COMMON_VALUES, HISTORY_TABLES } from './history-tables.ts';
import type { Statement } from './statements.ts';

/** For example `SEARCH jobs USING INDEX jobs_by_arbiter (arbiter_id=? AND id<?)`. */
const ACCESS = /^(?:SCAN|SEARCH) (\w+)(?: USING (?:COVERING )?INDEX (\w+))?[^(]*(?:\((.*)\))?/;

/** Whether this term of an index, such as `cluster_id=?`, selects a small part of the history. */
const isNarrow = (term: string, { sql, values }: Statement): boolean => {
  const [column = ''] = term.split(/[=<>]/);
  if (term.includes('<') || term === 'id>?') return false;
  // Only the windows of an arbiter itself name it.
  if (column === 'arbiter_id') return sql.includes('maintenance_windows');
  if (column === 'customer_id') return /customer_id"? (=|IN) /.test(sql);
  if (column !== 'state' && column !== 'kind') return true;
  const pattern = new RegExp(`${column}"? = (?:\\?|'([\\w-]+)')`, 'g');
  return [...sql.matchAll(pattern)].every(({ 1: literal, index }) => {
    const position = sql.slice(0, index).split('?').length - 1;
    return !COMMON_VALUES.includes(literal ?? values[position]);
  });
};

/** Whether it reads few more rows than it returns: they come in the order of the index, and no column outside it excludes many. */
const stopsEarly = ({ sql }: Statement, terms: readonly string[], plan: readonly string[]): boolean => {
  const conditions = sql
    .split(/\bWHERE\b/)
    .slice(1)
    .join(' ');
  const columns = [...conditions.matchAll(/(\w+)"? (?:[=<>]|IN\b|IS\b|LIKE\b|NOT\b|BETWEEN\b)/g)];
  const isIndexed = columns.every(([, column]) => terms.some((term) => term.split(/[=<>]/)[0] === column));
  const takesOldest = terms.some((term) => term.endsWith('at<?')) && !/\bDESC\b/.test(sql);
  return /\bLIMIT\b/.test(sql) && (isIndexed || takesOldest) && !plan.includes('USE TEMP B-TREE FOR ORDER BY');
};

const tableOf = (alias: string, sql: string): string | undefined =>
  HISTORY_TABLES.find((table) => table === alias || new RegExp(`\\b${table}"? "?${alias}\\b`).test(sql));

/** The steps of the statement's plan that may read a whole table of the history. */
export const wideStepsOnSqlite = async (manager: EntityManager, statement: Statement): Promise<string[]> => {
  const { sql, values } = statement;
  const rows = await manager.query<{ detail: string }[]>(`EXPLAIN QUERY PLAN ${sql}`, [...values]);
  const plan = rows.map(({ detail }) => detail);
  // The condition of an optional index excludes no row.
  const partial = await manager.query<{ name: string }[]>(
    `SELECT name FROM sqlite_master WHERE type = 'index' AND sql LIKE '% WHERE %' AND sql NOT LIKE '% <> '''''`,
  );
  return plan.filter((step) => {
    const [, alias, index, constraint] = ACCESS.exec(step) ?? [];
    if (alias === undefined || !tableOf(alias, sql) || partial.some(({ name }) => name === index)) return false;
    const terms = constraint?.split(' AND ') ?? [];
    return !terms.some((term) => isNarrow(term, statement)) && !stopsEarly(statement, terms, plan);
  });
};
