import type { ObjectLiteral, SelectQueryBuilder } from 'typeorm';
import { DAY_MS, instant, type Period } from '../kernel/time.ts';
import type { Pace } from './report-source.ts';

/** Few enough not to block the thread. */
export const ROWS_PER_QUERY = 250;

const SLICE_MS = 4 * DAY_MS;

/** Short parts of the period, for a query that few of its many rows may match: a limit does not end that early. */
export const slicesOf = ({ from, to }: Period): Period[] =>
  Array.from({ length: Math.ceil((to - from) / SLICE_MS) }, (_, index) => ({
    from: instant(from + index * SLICE_MS),
    to: instant(Math.min(to, from + (index + 1) * SLICE_MS)),
  }));

/** Reads rows in pieces, in the order of time. */
export const walkByTime = <T extends ObjectLiteral & { readonly id: string }>(
  pace: Pace,
  moment: keyof T & string,
  { from, to }: Period,
  query: SelectQueryBuilder<T>,
): AsyncGenerator<T> =>
  pace.walk<T>((last) =>
    query
      .clone()
      // One lower bound only: of two, SQLite may begin at the earlier one.
      .andWhere(`row.${moment} >= :at AND row.${moment} < :to`, { at: last?.[moment] ?? from, to })
      .andWhere(`(row.${moment} > :at OR row.id > :id)`, { id: last?.id ?? '' })
      .orderBy(`row.${moment}`, 'ASC')
      .addOrderBy('row.id', 'ASC')
      .limit(ROWS_PER_QUERY)
      .getMany(),
  );

/** Reads rows in pieces, in the order of their key. */
export const walkByKey = <T extends ObjectLiteral>(
  pace: Pace,
  key: keyof T & string,
  query: SelectQueryBuilder<T>,
): AsyncGenerator<T> => {
  query.andWhere(`row.${key} > :after`).orderBy(`row.${key}`, 'ASC').limit(ROWS_PER_QUERY);
  return pace.walk<T>((last) => query.setParameter('after', last?.[key] ?? '').getMany());
};
