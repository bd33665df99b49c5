import { openStored } from '../fleet-load/seed.ts';

const BY_TABLE = `
  SELECT tbl_name, sum(pgsize) FROM dbstat JOIN sqlite_schema USING (name)
  WHERE aggregate = TRUE GROUP BY tbl_name ORDER BY 2 DESC`;

export interface StoredSize {
  readonly bytes: number;
  readonly rows: number;
  /** With their indexes, the largest first. */
  readonly bytesByTable: Readonly<Record<string, number>>;
}

export const storedSizeOf = (dataDirectory: string): StoredSize => {
  using file = openStored(dataDirectory);
  const tables = file.prepare<[], [string, number]>(BY_TABLE).raw().all();
  const numberOf = (sql: string): number => file.prepare(sql).pluck().get() as number;
  return {
    bytes: numberOf('SELECT page_count * page_size FROM pragma_page_count, pragma_page_size'),
    rows: tables.reduce((sum, [table]) => sum + numberOf(`SELECT count(*) FROM "${table}"`), 0),
    bytesByTable: Object.fromEntries(tables),
  };
};
