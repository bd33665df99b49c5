import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { EntitySchema, type EntitySchemaColumnOptions } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';

/**
 * The column types of the schema. Ids and times compare and sort the same on SQLite and PostgreSQL. PostgreSQL's driver returns 64-bit
 * integers as text, so they pass through a transformer.
 */
const asNumber = {
  to: (value: number | null | undefined) => value,
  from: (value: string | number | null) => (value === null ? null : Number(value)),
};

const asJson = {
  to: (value: unknown) => (value === undefined ? undefined : value === null ? null : JSON.stringify(value)),
  from: (text: string | null): unknown => (text === null ? null : JSON.parse(text)),
};

/** The default, 11, saves another tenth, and takes fifty times as long. */
const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

const asCompressedJson = {
  to: (value: unknown) => {
    const text = asJson.to(value);
    return text && brotliCompressSync(text, BROTLI).toString('base64');
  },
  from: (text: string | null): unknown =>
    asJson.from(text && brotliDecompressSync(Buffer.from(text, 'base64')).toString()),
};

type ColumnIndex = { readonly name?: string; readonly unique?: boolean };
type IndexOptions = ColumnIndex & { readonly where?: string };

/** A column of a table. Each method returns a changed copy. */
class Column<Value> {
  /** Only carries the type. */
  declare readonly value: Value;

  constructor(
    readonly options: EntitySchemaColumnOptions,
    readonly index?: ColumnIndex,
  ) {}

  /** Several columns can form the primary key together. */
  primary(): Column<Value> {
    return this.with({ primary: true });
  }

  nullable(): Column<Value | null> {
    return this.with({ nullable: true });
  }

  /** An insert may leave it out. */
  optional(): Column<Value | undefined> {
    return this;
  }

  /** @param stored as it is in the database: JSON as text */
  default(stored: string | number | boolean): Column<Value> {
    return this.with({ default: stored });
  }

  /** If its name in the database does not follow from that of its property. */
  named(name: string): Column<Value> {
    return this.with({ name });
  }

  indexed(index: ColumnIndex = {}): Column<Value> {
    return new Column(this.options, index);
  }

  private with(options: Partial<EntitySchemaColumnOptions>): Column<Value> {
    return new Column({ ...this.options, ...options }, this.index);
  }
}

/** Its own transformer marks the columns that hold a time. */
const asInstant = { ...asNumber };

/** A UUIDv7, which sorts by creation time. */
export const id = (): Column<string> => new Column({ type: 'varchar', length: 36 });
/** Milliseconds since 1970. Each such column needs an entry in `src/timekeeping/stored-times.ts`. */
export const instant = (): Column<Instant> => new Column({ type: 'bigint', transformer: asInstant });
export const count = <Value extends number = number>(): Column<NoInfer<Value>> =>
  new Column({ type: 'bigint', transformer: asNumber });
export const text = <Value extends string = string>(): Column<NoInfer<Value>> => new Column({ type: 'text' });
export const word = <Value extends string = string>(): Column<NoInfer<Value>> =>
  new Column({ type: 'varchar', length: 255 });
/** A value kept as JSON text. */
export const json = <Value>(): Column<Value> => new Column({ type: 'text', transformer: asJson });
/** A large value that no query looks into. */
export const compressedJson = <Value>(): Column<Value> => new Column({ type: 'text', transformer: asCompressedJson });
export const flag = (): Column<boolean> => new Column({ type: 'boolean' });

/** A time that is not stored, but computed whenever its row is read. */
export const computedInstant = (query: (alias: string) => string): Column<Instant | null> =>
  new Column({ type: 'bigint', transformer: asNumber, virtualProperty: true, query });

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
