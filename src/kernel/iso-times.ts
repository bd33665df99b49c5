import { type Instant, iso } from './time.ts';

type WithIsoTimes<T, K extends keyof T> = Omit<T, K> & { [Field in K]: null extends T[Field] ? string | null : string };

/** A copy of the row with these times in ISO 8601. */
export const withIsoTimes = <K extends string, T extends Record<K, Instant | null>>(
  row: T,
  ...fields: readonly K[]
): WithIsoTimes<T, K> => {
  const times = fields.map((field) => [field, row[field] === null ? null : iso(row[field])]);
  return { ...row, ...Object.fromEntries(times) } as WithIsoTimes<T, K>;
};
