import { And, Equal, FindOperator, Raw } from 'typeorm';

/*
 * SQLite has no statistics here, so it takes a column with five values for as selective as one with thousands. These conditions choose
 * the index instead. They do not change which rows match.
 */

/**
 * The condition of an optional index: true for every row, but SQLite uses the index only for a query that repeats it. For columns with
 * few values, whose index would otherwise be preferred to a better one.
 */
export const optional = (column: string): string => `${column} <> ''`;

/** A condition that may use the optional index of its column. */
export const indexed = <T extends string>(condition: T | FindOperator<T>): FindOperator<T> =>
  And(condition instanceof FindOperator ? condition : Equal(condition), Raw(optional) as FindOperator<T>);

const unindexed = (name: string, value: string): FindOperator<string> =>
  Raw((column) => `${column} || '' = :${name}`, { [name]: value }) as FindOperator<string>;

interface Choice {
  /** Whether another condition selects few rows by its index, such as those of one customer. */
  readonly isNarrowed: boolean;
  /** Values that most rows have. Without an index, a page of them is found at once. */
  readonly common: readonly string[];
}

/**
 * The conditions for filters on columns with few values, of which at most one uses its index.
 * @param filters the most selective first
 */
export const broadFilters = <Column extends string>(
  filters: Readonly<Record<Column, string | undefined>>,
  { isNarrowed, common }: Choice,
): Partial<Record<Column, FindOperator<never>>> => {
  const given = Object.entries<string | undefined>(filters).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value }],
  );
  const chosen = isNarrowed ? undefined : given.find(({ value }) => !common.includes(value));
  return Object.fromEntries(
    given.map(({ name, value }) => [name, name === chosen?.name ? indexed(value) : unindexed(name, value)]),
  ) as Partial<Record<Column, FindOperator<never>>>;
};
