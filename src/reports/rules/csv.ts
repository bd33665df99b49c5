import { withoutFormulas } from '../../audit/rules/export/formula.ts';
import { iso, type Instant } from '../../kernel/time.ts';
import type { Cell, CellKind, Figure, ReportDocument, Row, Table } from './document.ts';
import { roundedDown } from './formats.ts';
import { wordsIn } from './words/words.ts';

/** Without it, Excel does not recognise UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';
/** RFC 4180, 2. */
const END = '\r\n';

/** Control characters, except those that a quoted field may contain. */
const CONTROL = /[^\P{Cc}\t\n\r]/gu;

/** What spreadsheets would convert to numbers or dates: serial numbers, `00123`, `1e5`, `10-12`. */
const NUMBER = /^\s*\d+(?:[.,:/\- ]?\d+)*(?:e\d+)?\s*%?\s*$/i;
const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

const isNumber = (text: string): boolean => NUMBER.test(text) && !ADDRESS.test(text);

const quoted = (text: string): string => (/[",\r\n]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/** Puts `'` before text that a spreadsheet would treat as a formula or a number. */
export const csvText = (text: string): string => {
  const safe = withoutFormulas(text.replace(CONTROL, '\ufffd'));
  return quoted(isNumber(safe) ? `'${safe}` : safe);
};

const DECIMALS = 6;

/** Decimal points, durations in seconds and times in ISO 8601 suit both programs and spreadsheets. */
const csvCell = (value: Cell, { kind, names }: Pick<Table['columns'][number], 'kind' | 'names'>): string => {
  if (value === null) return '';
  if (typeof value === 'string') return csvText(kind === 'word' ? (names?.[value] ?? value) : value);
  return csvNumber(value, kind);
};

const csvNumber = (value: number, kind: CellKind): string => {
  if (kind === 'time') return iso(value as Instant);
  if (kind === 'duration') return String(value / 1000);
  return kind === 'share' ? String(roundedDown(value, DECIMALS) / 10 ** DECIMALS) : String(value);
};

const unitOf = (kind: CellKind): string => (kind === 'duration' ? ' (s)' : kind === 'time' ? ' (UTC)' : '');

/**
 * Yields the CSV file in pieces. The first column names the section of each line, a section begins with its column titles, and all
 * lines have the same number of fields.
 */
export function* csvOf(report: ReportDocument): Generator<string> {
  const width = 1 + Math.max(3, ...report.tables.map(({ columns }) => columns.length));
  const line = (...fields: readonly string[]): string =>
    [...fields, ...Array.from({ length: width - fields.length }, () => '')].join(',') + END;
  yield BYTE_ORDER_MARK;
  for (const fields of headOf(report)) yield line('report', ...fields);
  for (const figure of report.summary)
    yield line('summary', titleOf(figure, figure.label), csvCell(figure.value, figure));
  for (const table of report.tables) {
    yield line(table.key, ...table.columns.map((column) => titleOf(column, column.title)));
    for (const row of table.rows) yield line(table.key, ...fieldsOf(row, table));
  }
  const { headline, paragraphs = [] } = report.brief ?? {};
  for (const text of headline ? [headline, ...paragraphs.flatMap(({ lines }) => lines)] : [])
    yield line('brief', csvText(text));
  for (const note of [...report.notes, ...(report.caveat ? [report.caveat] : [])]) yield line('note', csvText(note));
  for (const fields of checkpointOf(report)) yield line('checkpoint', ...fields);
}

/** Yields one table as a plain CSV file: a line of titles, then the rows. */
export function* csvOfTable(table: Table): Generator<string> {
  yield BYTE_ORDER_MARK + table.columns.map((column) => titleOf(column, column.title)).join(',') + END;
  for (const row of table.rows) yield fieldsOf(row, table).join(',') + END;
}

const fieldsOf = (row: Row, { columns }: Table): string[] =>
  columns.map((column, index) => csvCell(row[index] ?? null, column));

const titleOf = ({ kind }: Pick<Figure, 'kind'>, title: string): string => csvText(`${title}${unitOf(kind)}`);

const headOf = ({ title, customer, period, madeAt, id, issuer, language }: ReportDocument): string[][] => {
  const words = wordsIn(language);
  return [
    [csvText(words.report), csvText(title)],
    [csvText(words.customer), csvText(customer?.name ?? words.everything)],
    [csvText(words.period), iso(period.from), iso(period.to)],
    [csvText(words.madeAt), iso(madeAt)],
    [csvText(words.reportId), csvText(id)],
    ...(issuer === null ? [] : [[csvText(words.provider), csvText(issuer)]]),
  ];
};

const checkpointOf = ({ checkpoint: { text, size, rootHash } }: ReportDocument): string[][] => [
  ['size', String(size)],
  ['rootHash', csvText(rootHash)],
  // Unchanged, so that its signature can be verified. It begins with the log's name, so spreadsheets do not run it as a formula.
  ['text', quoted(text)],
];
