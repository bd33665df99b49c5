import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { EntitySchemaColumnOptions } from 'typeorm';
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

/** A column of a table. Each method returns a changed copy. */
export class Column<Value> {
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
