import type { QueryRunner } from 'typeorm';

type Row = Readonly<Record<string, string | number | null>>;

/** Some rows of a table. */
interface Rows {
  readonly table: string;
  /** The columns of its primary key. */
  readonly keys?: readonly string[];
  readonly where?: string;
}

const ROWS_AT_ONCE = 100;

/** @param values for each `:name` in the statement */
export const queryWith = <Result = Row>({ manager }: QueryRunner, sql: string, values: Row): Promise<Result[]> =>
  manager.query(...manager.dataSource.driver.escapeQueryWithParameters(sql, values));

const placeholders = (keys: readonly string[]): string => keys.map((key) => `:${key}`).join(', ');

/** Reads a few rows at a time, because a table may not fit into memory. */
async function* eachRow(runner: QueryRunner, { table, keys = ['id'], where = 'TRUE' }: Rows): AsyncGenerator<Row> {
  let last: Row | undefined;
  do {
    const after = last ? `AND (${keys.join()}) > (${placeholders(keys)})` : '';
    const sql = `SELECT * FROM ${table} WHERE (${where}) ${after} ORDER BY ${keys.join()} LIMIT ${ROWS_AT_ONCE}`;
    const rows = await queryWith(runner, sql, last ?? {});
    yield* rows;
    last = rows[ROWS_AT_ONCE - 1];
  } while (last);
}

/** Changes the JSON in one column, except where that is null. Not in SQL, because PostgreSQL does not read JSON that contains a NUL. */
export const rewriteJson = async <Value>(
  runner: QueryRunner,
  rows: Rows & { readonly column: string },
  change: (value: Value, row: Row) => unknown,
): Promise<void> => {
  const { table, column, keys = ['id'] } = rows;
  const update = `UPDATE ${table} SET ${column} = :changed WHERE (${keys.join()}) = (${placeholders(keys)})`;
  for await (const row of eachRow(runner, rows)) {
    const stored = row[column];
    if (typeof stored !== 'string') continue;
    const changed = JSON.stringify(change(JSON.parse(stored) as Value, row));
    if (changed !== stored) await queryWith(runner, update, { ...row, changed });
  }
};

/** Adds the missing fields after the others, so that the text of a complete value stays the same. */
export const filled = <Value extends object>(value: Value, defaults: object): Value => ({
  ...value,
  ...Object.fromEntries(Object.entries(defaults).filter(([name]) => !(name in value))),
});
