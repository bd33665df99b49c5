import { chunksOf } from '../../kernel/chunks.ts';
import type { Transaction } from './database.ts';
import { marks, type PlainRow } from './rows.ts';
import { numbered, preparedFor, type Bound } from './prepared.ts';

export type { Bound };

/**
 * Runs one statement once within a unit of work, for the same reason as `eachRow`.
 * @returns how many rows it changed
 */
export const changeRows = async (tx: Transaction, sql: string, values: readonly Bound[]): Promise<number> => {
  const statement = preparedFor(tx.manager, sql);
  if (statement) return statement.run(...values).changes;
  const result = await tx.manager.queryRunner?.query(numbered(sql), [...values], true);
  return result?.affected ?? 0;
};

/**
 * Runs one `UPDATE … RETURNING` within a unit of work.
 * @returns the rows as they are now
 */
export const updatedRows = async <Row extends PlainRow>(
  tx: Transaction,
  sql: string,
  values: readonly Bound[],
): Promise<Row[]> => {
  const statement = preparedFor(tx.manager, sql);
  if (statement) return statement.all(...values) as Row[];
  const result = await tx.manager.queryRunner?.query(numbered(sql), [...values], true);
  return (result?.records ?? []) as Row[];
};

/**
 * Runs one statement for many rows within a unit of work. TypeORM's overhead is several times the cost of the query
 * itself on SQLite, which matters where hundreds of rows arrive per second.
 * @param sql valid on SQLite and PostgreSQL, with `?` for each value; a fixed text, never built from data
 * @param rows the values of each run
 */
export const eachRow = async (tx: Transaction, sql: string, rows: readonly (readonly Bound[])[]): Promise<void> => {
  if (rows.length === 0) return;
  const statement = preparedFor(tx.manager, sql);
  if (statement) {
    for (const row of rows) statement.run(...row);
    return;
  }
  const text = numbered(sql);
  for (const row of rows) await tx.manager.queryRunner?.query(text, [...row]);
};

/** PostgreSQL accepts at most 65,535 values in one statement. */
const ROWS_AT_ONCE = 200;

/**
 * Inserts many rows: one by one on SQLite, for the same reason as `eachRow`, and in batches on PostgreSQL, where each statement is a
 * round trip.
 * @param into `INSERT INTO table (column, …)`, a fixed text
 * @param rows the values of each row, as many as there are columns
 */
export const insertMany = async (tx: Transaction, into: string, rows: readonly (readonly Bound[])[]): Promise<void> => {
  const [first] = rows;
  if (first === undefined) return;
  const insertOne = `${into} VALUES (${marks(first)})`;
  if (preparedFor(tx.manager, insertOne)) return eachRow(tx, insertOne, rows);
  for (const some of chunksOf(rows, ROWS_AT_ONCE))
    await changeRows(tx, `${into} VALUES ${some.map((row) => `(${marks(row)})`).join(', ')}`, some.flat());
};
