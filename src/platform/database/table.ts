import { EntitySchema } from 'typeorm';
import type { Column } from './columns.ts';

type Columns = Readonly<Record<string, Column<unknown>>>;

/** A property is optional where its column is. */
type RowOf<Of> = {
  -readonly [Name in keyof Of as undefined extends ValueOf<Of[Name]> ? never : Name]: ValueOf<Of[Name]>;
} & {
  -readonly [Name in keyof Of as undefined extends ValueOf<Of[Name]> ? Name : never]?: ValueOf<Of[Name]>;
};
type ValueOf<Of> = Of extends Column<infer Value> ? Value : never;

/** What an update writes: every column except those that are named. So a new column cannot be forgotten. */
export type ColumnsExcept<Values, Left extends keyof Values> = Omit<Values, 'id' | Left>;

/** The type of the rows of a table, or of some columns that several tables share. */
export type Row<Of> = Of extends Table<infer Values> ? Values : RowOf<Of>;

interface IndexOptions {
  readonly name?: string;
  readonly unique?: boolean;
  readonly where?: string;
}

const inSnakeCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** What TypeORM needs to know of a table. The migrations create it, and a test compares the two. */
export class Table<Values> extends EntitySchema<Values> {
  constructor(
    /** TypeORM's joins take this instead of the table itself. */
    readonly tableName: string,
    columns: Columns,
  ) {
    const all = Object.entries(columns);
    const named = all.map(([property, { options }]) => {
      // A computed column has no name in the table, and must not take that of a stored one.
      const name = options.virtualProperty ? property : inSnakeCase(property);
      return [property, { name, ...options }] as const;
    });
    super({
      name: tableName,
      tableName,
      columns: Object.fromEntries(named) as EntitySchema<Values>['options']['columns'],
      indices: all.flatMap(([property, { index }]) => (index ? [{ ...index, columns: [property] }] : [])),
      uniques: [],
      foreignKeys: [],
    });
  }

  index(columns: (keyof Values & string)[], options: IndexOptions = {}): this {
    this.options.indices?.push({ ...options, columns });
    return this;
  }

  unique(columns: (keyof Values & string)[]): this {
    this.options.uniques?.push({ columns });
    return this;
  }

  /** SQLite then stores the rows in the order of the primary key. */
  withoutRowid(): this {
    this.options.withoutRowid = true;
    return this;
  }

  /** A foreign key. It prevents the row that it refers to from being deleted. */
  references(column: keyof Values & string, other: { readonly tableName: string }): this {
    this.options.foreignKeys?.push({
      target: other.tableName,
      columnNames: [column],
      referencedColumnNames: ['id'],
      onDelete: 'RESTRICT',
    });
    return this;
  }
}

/** A column is called like its property, in snake case. */
export const table = <Of extends Columns>(name: string, columns: Of): Table<RowOf<Of>> => new Table(name, columns);
