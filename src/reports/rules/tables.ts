import type { Cell, CellKind, Column, Figure, ReportFrame, Table } from './document.ts';
import type { Words } from './words/words.ts';

/** A column, and how to read its value from an item. */
export interface Field<T> extends Column {
  readonly valueOf: (item: T) => Cell;
}

type FieldOptions = Partial<Pick<Column, 'width' | 'names'>>;

/** Relative widths on a page. A name needs about 20. */
const WIDTHS: Readonly<Record<CellKind, number>> = {
  text: 22,
  word: 12,
  count: 9,
  share: 12,
  duration: 13,
  time: 17.5,
};

/** Defines a field whose title comes from the catalogue. */
type DefineField<T> = (
  key: keyof Words['columns'],
  kind: CellKind,
  valueOf: (item: T) => Cell,
  options?: FieldOptions,
) => Field<T>;

export const fieldsOf =
  <T>({ columns }: Words): DefineField<T> =>
  (key, kind, valueOf, options) => ({ key, kind, title: columns[key], width: WIDTHS[kind], valueOf, ...options });

/** A table with one row for each item. */
export const tableOf = <T>(
  head: Pick<Table, 'key' | 'title' | 'about' | 'empty'>,
  items: readonly T[],
  words: Words,
  define: (field: DefineField<T>) => readonly Field<NoInfer<T>>[],
): Table => {
  const fields = define(fieldsOf(words));
  return {
    ...head,
    // Without `valueOf`: the document is sent to the PDF thread, and functions cannot be.
    columns: fields.map(({ valueOf: _, ...column }) => column),
    rows: items.map((item) => fields.map(({ valueOf }) => valueOf(item))),
  };
};

/** Only for reports about all customers. */
export const customerField = (
  frame: Pick<ReportFrame, 'customer'>,
  words: Words,
): Field<{ readonly customer: string }>[] =>
  frame.customer === null
    ? [fieldsOf<{ readonly customer: string }>(words)('customer', 'text', (one) => one.customer)]
    : [];

export interface NamedCluster {
  readonly cluster: string;
  readonly customer: string;
}

/** The fields with which a table of clusters begins. */
export const clusterFields = (frame: Pick<ReportFrame, 'customer'>, words: Words): Field<NamedCluster>[] => [
  fieldsOf<NamedCluster>(words)('cluster', 'text', ({ cluster }) => cluster),
  ...customerField(frame, words),
];

/** Defines figures of the summary with these labels. */
export const figuresOf =
  <K extends string>(labels: Readonly<Record<K, string>>) =>
  (key: K, value: Cell, kind: CellKind = 'count'): Figure => ({ key, kind, label: labels[key], value });

/** Compares digits as numbers, and ignores accents and case. */
const keyOf = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/\d+/g, (digits) => digits.padStart(15, '0'));

/**
 * Sorts node2 before node10. Compares prepared keys, because a collator would block the thread for a quarter of a second with ten
 * thousand names.
 * @param namesOf what to compare, in this order
 */
export const sortedByName = <T>(items: readonly T[], namesOf: (item: T) => readonly string[]): T[] =>
  items
    .map((item) => ({ item, key: namesOf(item).map(keyOf).join('\u0000') }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map(({ item }) => item);
