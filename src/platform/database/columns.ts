import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { ColumnOptions } from 'typeorm';
import type { VirtualColumnOptions } from 'typeorm/decorator/options/VirtualColumnOptions.js';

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

/** A column type. `nullable` is part of the result's type only where it was given, as primary keys demand. */
interface Kind {
  (options?: ColumnOptions & { nullable?: false }): ColumnOptions & { nullable?: false };
  (options: ColumnOptions): ColumnOptions;
}

const kind = (fixed: ColumnOptions): Kind => ((options: ColumnOptions = {}) => ({ ...fixed, ...options })) as Kind;

/** A UUIDv7, which sorts by creation time. */
export const id = kind({ type: 'varchar', length: 36 });
/** Milliseconds since 1970. Its own transformer marks such columns: each needs an entry in `src/timekeeping/stored-times.ts`. */
export const instant = kind({ type: 'bigint', transformer: { ...asNumber } });
export const count = kind({ type: 'bigint', transformer: asNumber });
export const text = kind({ type: 'text' });
export const word = kind({ type: 'varchar', length: 255 });
/** A value kept as JSON text. */
export const json = kind({ type: 'text', transformer: asJson });
/** A large value that no query looks into. */
export const compressedJson = kind({ type: 'text', transformer: asCompressedJson });
export const flag = kind({ type: 'boolean' });

/** A time that is not stored, but computed whenever its row is read. */
export const computedInstant = (query: (alias: string) => string): VirtualColumnOptions => ({
  type: 'bigint',
  transformer: asNumber,
  query,
});
