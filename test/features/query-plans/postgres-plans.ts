import type { EntityManager } from 'typeorm';
import { HISTORY_TABLES } from './history-tables.ts';
import type { Statement } from './statements.ts';

interface Step {
  readonly 'Node Type': string;
  readonly 'Relation Name'?: string;
  readonly 'Index Name'?: string;
  readonly 'Index Cond'?: string;
  readonly Filter?: string;
  readonly Plans?: readonly Step[];
}

interface Index {
  readonly name: string;
  readonly table: string;
  readonly firstColumn: string;
  readonly condition: string | null;
}

const INDEXES = `SELECT c.relname AS name, indrelid::regclass::text AS "table",
  pg_get_indexdef(indexrelid, 1, true) AS "firstColumn", pg_get_expr(indpred, indrelid) AS condition
  FROM pg_index JOIN pg_class c ON c.oid = indexrelid`;

/**
 * With tables as small as those of a test, all plans cost the same. So this asks whether a good one exists: one that looks rows up, or
 * else one that reads them in the order of an index.
 */
const SETTINGS = [
  'SET LOCAL enable_seqscan = off; SET LOCAL enable_indexscan = off; SET LOCAL enable_sort = on',
  'SET LOCAL enable_seqscan = off; SET LOCAL enable_indexscan = on; SET LOCAL enable_sort = off',
];

const stepsOf = (step: Step): Step[] => [step, ...(step.Plans ?? []).flatMap(stepsOf)];

const isWide = (step: Step, { sql }: Statement, indexes: readonly Index[]): boolean => {
  if (step['Node Type'] === 'Seq Scan') return HISTORY_TABLES.includes(step['Relation Name'] ?? '');
  const index = indexes.find(({ name }) => name === step['Index Name']);
  if (!index || !HISTORY_TABLES.includes(index.table)) return false;
  if (new RegExp(`\\b${index.firstColumn}\\b`).test(step['Index Cond'] ?? '')) return false;
  if (index.condition !== null && !index.condition.includes(`<> ''`)) return false;
  const isFiltered = step.Filter?.split(' AND ').some((term) => !term.includes(`|| ''`)) ?? false;
  return step['Node Type'] === 'Bitmap Index Scan' || isFiltered || !/\b(LIMIT|MAX|MIN)\b/.test(sql);
};

/** The steps of the statement's best plan that read a whole table of the history. */
export const wideStepsOnPostgres = async (manager: EntityManager, statement: Statement): Promise<string[]> => {
  const { sql, values } = statement;
  if (!HISTORY_TABLES.some((table) => sql.includes(table))) return [];
  const indexes = await manager.query<Index[]>(INDEXES);
  let wide: Step[] = [];
  for (const settings of SETTINGS) {
    await manager.query(`SET LOCAL jit = off; ${settings}`);
    const [row] = await manager.query<{ 'QUERY PLAN': { Plan: Step }[] }[]>(`EXPLAIN (FORMAT JSON) ${sql}`, [
      ...values,
    ]);
    const steps = (row?.['QUERY PLAN'] ?? []).flatMap(({ Plan }) => stepsOf(Plan));
    wide = steps.filter((step) => isWide(step, statement, indexes));
    if (wide.length === 0) break;
  }
  return wide.map((step) => `${step['Node Type']} on ${step['Index Name'] ?? step['Relation Name']}`);
};
