import { CsvError, parse } from 'csv-parse/sync';
import { savedText } from '../../kernel/saved-text.ts';
import { wrongUsage } from '../exit.ts';
import { fieldOf, headingKey, type Field } from './headings.ts';

export interface Column {
  readonly heading: string;
  /** undefined if the column is ignored. */
  readonly field: Field | undefined;
}

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

export interface Sheet {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

/** By their heading, the columns whose meaning the user has given. null ignores one. */
export type Chosen = ReadonlyMap<string, Field | null>;

export const MAX_BYTES = 5 * 1024 * 1024;
const DELIMITERS = [',', ';', '\t', '|'];
/** How far down the headings are looked for. */
const TITLE_ROWS = 50;

/** Without the invisible characters and the no-break spaces that come with pasted text. */
const clean = (cell: string): string =>
  cell
    .normalize('NFC')
    .replace(/[\u200b\u200e\u200f\u2060\ufeff]/g, '')
    .replace(/[^\S\n]+/g, ' ')
    .trim();

const rowsIn = (text: string, delimiter: string, to?: number): Row[] => {
  const rows: Row[] = [];
  let end = 0;
  const keep = (cells: string[], { lines }: { lines: number }): null => {
    rows.push({ line: end + 1, cells: cells.map(clean) });
    end = lines;
    return null;
  };
  // A quote inside a cell is text. One at its beginning has to be closed.
  const options = {
    delimiter,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: true,
    ltrim: delimiter !== '\t',
  };
  parse(text, { ...options, on_record: keep, to_line: to, skip_records_with_error: to !== undefined });
  return rows.filter(({ cells }) => cells.some(Boolean));
};

const columnsOf = ({ cells }: Row, chosen: Chosen): Column[] =>
  cells.map((heading) => {
    const field = chosen.get(headingKey(heading));
    const isReplaced = (guess: Field | undefined): boolean =>
      [...chosen.values()].includes(guess ?? null) && guess !== undefined;
    return {
      heading,
      field: field === undefined ? [fieldOf(heading)].find((guess) => !isReplaced(guess)) : (field ?? undefined),
    };
  });

const score = (columns: readonly Column[]): number =>
  columns.some(({ field }) => field === 'address') ? new Set(columns.flatMap(({ field }) => field ?? [])).size : 0;

/** Finds the encoding, the separator and the row with the headings. */
export const readSheet = (bytes: Uint8Array, chosen: Chosen = new Map()): Sheet => {
  if (bytes.length > MAX_BYTES) throw wrongUsage('The file is larger than 5 MiB. Split it.');
  if (/^(PK\x03\x04|\xd0\xcf\x11\xe0)/.test(String.fromCharCode(...bytes.subarray(0, 4))))
    throw wrongUsage('This is a workbook. Open it, and save the sheet as "CSV UTF-8".');
  const text = savedText(bytes)
    .replace(/\r\n?/g, '\n')
    .replace(/\x1a\s*$/, '');
  const candidates = DELIMITERS.flatMap((delimiter) =>
    rowsIn(text, delimiter, TITLE_ROWS).map((row) => ({ delimiter, row, columns: columnsOf(row, chosen) })),
  );
  const [best] = candidates.toSorted(
    (a, b) => score(b.columns) - score(a.columns) || a.row.line - b.row.line || b.columns.length - a.columns.length,
  );
  if (!best || score(best.columns) === 0)
    throw wrongUsage(
      'No row has a heading for the addresses of the nodes, such as "Address", "IP" or "Node 1". Add one, or name the column with --column address=HEADING.',
    );
  const missing = [...chosen.keys()].find((key) => !best.columns.some(({ heading }) => headingKey(heading) === key));
  if (missing !== undefined)
    throw wrongUsage(`--column names "${missing}", but the headings are: ${best.row.cells.join(', ')}`);
  try {
    const isHeadings = ({ cells }: Row): boolean => cells.join() === best.row.cells.join();
    return {
      columns: best.columns,
      rows: rowsIn(text, best.delimiter).filter((row) => row.line > best.row.line && !isHeadings(row)),
    };
  } catch (thrown) {
    if (thrown instanceof CsvError)
      throw wrongUsage('A cell begins with a quote that is never closed. Save the file again from the spreadsheet.');
    throw thrown;
  }
};
