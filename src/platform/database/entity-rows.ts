import type { EntityTarget, ObjectLiteral } from 'typeorm';
import type { ColumnMetadata } from 'typeorm/metadata/ColumnMetadata.js';
import type { Session } from './database.ts';
import { plainRows, type PlainRow } from './plain-rows.ts';
import type { Bound } from './prepared.ts';

/** Statements that read whole rows of an entity, by the text after the table's name. */
const statements = new WeakMap<readonly ColumnMetadata[], Map<string, string>>();

const statementOf = (tableName: string, columns: readonly ColumnMetadata[], tail: string): string => {
  const known = statements.get(columns) ?? new Map<string, string>();
  statements.set(columns, known);
  const selected = ({ databaseName, query }: ColumnMetadata): string =>
    query ? `${query(tableName)} AS "${databaseName}"` : databaseName;
  const made = known.get(tail) ?? `SELECT ${columns.map(selected).join(', ')} FROM ${tableName} ${tail}`;
  known.set(tail, made);
  return made;
};

/**
 * Reads whole rows of an entity many times a second: TypeORM needs several times as long to build the query as to run it. Values are
 * converted by TypeORM, so the rows are the same as those of `find`.
 * @param tail the text after the table's name, valid on SQLite and PostgreSQL, with `?` for each value; never built from data
 */
export const entityRows = async <T extends ObjectLiteral>(
  session: Session,
  entity: EntityTarget<T>,
  tail: string,
  values: readonly Bound[],
): Promise<T[]> => {
  const { tableName, columns, connection } = session.manager.connection.getMetadata(entity);
  const rows = await plainRows<PlainRow>(session, statementOf(tableName, columns, tail), values);
  return rows.map((row) => {
    const made: Record<string, unknown> = {};
    for (const column of columns)
      made[column.propertyName] = connection.driver.prepareHydratedValue(row[column.databaseName], column);
    return made as T;
  });
};

/** What some columns must equal, or be one of. */
type Where<T> = { readonly [Column in keyof T]?: (NonNullable<T[Column]> & Bound) | readonly string[] };

/** Like TypeORM's `findBy`, but as fast as `entityRows`. */
export const rowsWhere = <T extends ObjectLiteral>(
  session: Session,
  entity: EntityTarget<T>,
  where: NoInfer<Where<T>>,
  tail = '',
): Promise<T[]> => {
  const metadata = session.manager.connection.getMetadata(entity);
  const terms = Object.entries(where).map(([property, value]) => ({
    column: metadata.findColumnWithPropertyPath(property)?.databaseName,
    values: [value].flat() as Bound[],
  }));
  const conditions = terms.map(({ column, values }) => `${column} IN (${marks(values) || 'NULL'})`);
  return entityRows(
    session,
    entity,
    `WHERE ${conditions.join(' AND ')} ${tail}`,
    terms.flatMap(({ values }) => values),
  );
};

/** The same for a unique key. */
export const rowWhere = async <T extends ObjectLiteral>(
  session: Session,
  entity: EntityTarget<T>,
  where: NoInfer<Where<T>>,
): Promise<T | null> => (await rowsWhere(session, entity, where))[0] ?? null;

/** One `?` for each value, for `IN (…)`. */
export const marks = (values: readonly unknown[]): string => values.map(() => '?').join(', ');
