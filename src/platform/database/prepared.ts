import type { Database as Connection, Statement } from 'better-sqlite3';
import type { EntityManager } from 'typeorm';

/** A value that both databases accept. JSON columns are passed as text. */
export type Bound = string | number | null;

type Prepared = Statement<Bound[]>;

/** The prepared statements of each connection, by their text. */
const prepared = new WeakMap<Connection, Map<string, Prepared>>();

/** A prepared statement on SQLite, which avoids TypeORM's overhead; null on PostgreSQL. */
export const preparedFor = ({ connection }: EntityManager, sql: string): Prepared | null => {
  if (connection.options.type !== 'better-sqlite3') return null;
  const { databaseConnection } = connection.driver as unknown as { readonly databaseConnection: Connection };
  const known = prepared.getOrInsertComputed(databaseConnection, () => new Map<string, Prepared>());
  return known.getOrInsertComputed(sql, () => databaseConnection.prepare<Bound[]>(sql));
};

/** Replaces each `?` with PostgreSQL's `$1`, `$2`, … */
export const numbered = (sql: string): string => {
  let count = 0;
  return sql.replace(/\?/g, () => `$${++count}`);
};
