import { decode, encode, encodingExists } from 'iconv-lite';
import { chardet } from 'jschardet';
import { nameKey } from '../../kernel/folded.ts';
import { wrongUsage, type Stop } from '../exit.ts';
import {
  customerHeadingsOf,
  fieldsIn,
  headingsOf,
  requireChosenColumns,
  TITLE_ROWS,
  type Chosen,
  type SheetColumn,
  type Headings,
} from './columns.ts';
import { csvTable, delimitersIn, linesOf } from './csv.ts';
import { mayHaveAddresses, unknownHeadingsOf } from './data-rows.ts';
import { isZip, requireReadableKind, requireSmallFile } from './file-kinds.ts';
import { Remarks } from './remarks.ts';
import { hasIpAddress, type SheetRow, type SheetTable } from './table.ts';
import type { Tab } from './xlsx/workbook.ts';

export interface Sheet {
  readonly unit: SheetTable['unit'];
  readonly columns: readonly SheetColumn[];
  /** Those below the headings. */
  readonly rows: readonly SheetRow[];
  /** What was decided while reading, for the user to see. */
  readonly notes: readonly string[];
}

/** What the user has said about the file. */
export interface SheetFlags {
  /** Customers without an address are meant to be invited. */
  readonly invite?: boolean;
  readonly column?: Chosen;
  readonly sheet?: string;
  readonly encoding?: string;
}

/** Each is read by itself, which takes a while. */
const MAX_TABS = 100;

/** @param found for each separator or worksheet, the headings that were not understood */
const noHeadings = (found: readonly string[][], { invite }: SheetFlags): Stop => {
  if (invite)
    return wrongUsage(
      'No row has a heading for the customers, such as "Customer". Add one, or name the column with --column customer=HEADING. A name with a comma needs quotes.',
    );
  const [headings = []] = found.toSorted((a, b) => b.length - a.length);
  const list = headings.length > 0 ? ` The headings are: ${headings.join(', ')}` : '';
  return wrongUsage(
    `No row has a heading for the addresses of the nodes, such as "Address", "IP" or "Node 1". Add one, or name the column with --column address=HEADING. For customers whose nodes are to connect through a tunnel, add --invite.${list}`,
  );
};

const sheetOf = ({ unit, rows }: SheetTable, headings: Headings, chosen: Chosen, notes: readonly string[]): Sheet => {
  requireChosenColumns(headings, chosen);
  // A title needs no remark, but the rows of another list do.
  const leftOut = new Remarks(unit);
  for (const row of rows)
    if (row.line < headings.row.line && hasIpAddress(row)) leftOut.add(row.line, 'left out (above the headings).');
  const below = rows.filter(({ line }) => line > headings.row.line);
  return { unit, columns: headings.columns, rows: below, notes: [...notes, ...leftOut.sentences] };
};

/** The headings, and all that is imported. Another column may hold passwords. */
const usedCells = ({ rows }: SheetTable, { row: headingRow, columns }: Headings): { line: number; raw: string }[] =>
  rows
    .filter(({ line }) => line >= headingRow.line)
    .flatMap(({ line, cells }) =>
      cells.filter((_, at) => line === headingRow.line || columns[at]?.field).map(({ raw = '' }) => ({ line, raw })),
    );

const rowsSplit = ({ rows }: SheetTable): number => rows.filter(({ cells }) => cells.length > 1).length;

/** Finds the headings in a table, if it is a list of one kind. */
type FindHeadings = (table: SheetTable) => Headings | undefined;

/** A list with addresses comes first. Without `--invite`, one of customers must have nothing that may be an address. */
const findersFor = ({ column: chosen = new Map(), invite }: SheetFlags): FindHeadings[] => [
  (table) => headingsOf(table, chosen),
  (table) => {
    const headings = customerHeadingsOf(table, chosen);
    const below = table.rows.filter(({ line }) => line > (headings?.row.line ?? 0));
    return invite || !mayHaveAddresses(below, (at) => Boolean(headings?.columns[at]?.field)) ? headings : undefined;
  },
];

const readText = (bytes: Uint8Array, flags: SheetFlags): Sheet => {
  const { column: chosen = new Map(), sheet, encoding } = flags;
  if (sheet !== undefined) throw wrongUsage('--sheet is for workbooks, but this is a text file.');
  const { text, guess } = decoded(bytes, encoding);
  const lines = linesOf(text);
  const beginning = lines.slice(0, TITLE_ROWS);
  const previews = delimitersIn(beginning).map((delimiter) => ({
    delimiter,
    table: csvTable(beginning, delimiter, { isPreview: true }),
  }));
  const [best] = findersFor(flags).flatMap((find) =>
    previews
      .flatMap(({ delimiter, table }) => {
        const headings = find(table);
        return headings ? [{ ...headings, delimiter }] : [];
      })
      .toSorted(
        (a, b) =>
          fieldsIn(b.columns) - fieldsIn(a.columns) || a.row.line - b.row.line || b.columns.length - a.columns.length,
      ),
  );
  if (!best) {
    // With a wrong separator, the first row that has several cells may be any row.
    const [nearest] = previews.toSorted((a, b) => rowsSplit(b.table) - rowsSplit(a.table));
    throw noHeadings(nearest ? [unknownHeadingsOf(nearest.table.rows)] : [], flags);
  }
  const table = csvTable(lines, best.delimiter);
  return sheetOf(table, best, chosen, guess ? confirmGuess(guess, usedCells(table, best)) : []);
};

const namesOf = (tabs: readonly Tab[]): string => tabs.map(({ name }) => `"${name}"`).join(', ');

const tabsToSearch = (tabs: readonly Tab[], sheet: string | undefined): Tab[] => {
  const found = tabs.filter(({ name, isHidden }) =>
    sheet === undefined ? !isHidden : nameKey(name) === nameKey(sheet),
  );
  if (sheet !== undefined && found.length === 0)
    throw wrongUsage(`No worksheet is called "${sheet}". There are ${namesOf(tabs)}.`);
  if (found.length > MAX_TABS) throw wrongUsage('The workbook has more than 100 worksheets. Choose one with --sheet.');
  return found;
};

const readWorkbook = async (bytes: Uint8Array, flags: SheetFlags): Promise<Sheet> => {
  const { column: chosen = new Map(), sheet } = flags;
  // No other command should pay for loading the reader.
  const { Workbook } = await import('./xlsx/workbook.ts');
  const workbook = new Workbook(bytes);
  const lists: Tab[] = [];
  const unknown: string[][] = [];
  let first: { table: SheetTable; headings: Headings; tab: Tab } | undefined;
  for (const [round, find] of findersFor(flags).entries()) {
    if (first) break;
    for (const tab of tabsToSearch(workbook.tabs, sheet)) {
      const table = workbook.tableOf(tab);
      const headings = find(table);
      if (!headings && round === 0) unknown.push(unknownHeadingsOf(table.rows.slice(0, TITLE_ROWS)));
      if (!headings) continue;
      lists.push(tab);
      first ??= { table, headings, tab };
    }
  }
  if (!first) throw noHeadings(unknown, flags);
  if (lists.length > 1)
    throw wrongUsage(`The worksheets ${namesOf(lists)} could each be the list. Choose one with --sheet NAME.`);
  if (first.table.isTooWide)
    throw wrongUsage(`The worksheet "${first.tab.name}" has more than 256 columns. Delete those to the right of IV.`);
  const others = workbook.tabs.filter((tab) => !lists.includes(tab));
  const notes = others.length > 0 ? [`Worksheet: "${first.tab.name}". Not read: ${namesOf(others)}.`] : [];
  return sheetOf(first.table, first.headings, chosen, notes);
};

/** Finds the kind of file, its encoding and separator or its worksheet, and the row with the headings. */
export const readSheet = async (bytes: Uint8Array, flags: SheetFlags = {}): Promise<Sheet> => {
  requireSmallFile(bytes.length);
  requireReadableKind(bytes);
  return isZip(bytes) ? readWorkbook(bytes, flags) : readText(bytes, flags);
};

const UNICODE = ['ascii', 'utf-8', 'utf-16-le', 'utf-16-be'];
/** That of Excel's ordinary CSV. */
const WINDOWS = 'cp1252';
/** Each further one would make the library mistake more of Excel's ordinary files. */
const GUESSED = [WINDOWS, 'mac-roman', 'cp850', 'cp1250', 'cp1254'];
const OFFERED = [...GUESSED, 'cp1251'];

/** @returns with `guess` if the file is not Unicode, and the user has not said what it is */
const decoded = (bytes: Uint8Array, given: string | undefined): { text: string; guess?: string } => {
  const options = { includeEncodings: [...UNICODE, ...GUESSED], compatNames: false, maxBytes: bytes.length + 1 };
  const encoding = given ?? chardet.detect(bytes, options).encoding;
  if (encoding === null) throw wrongUsage('This does not look like text. If it is, add --encoding, such as utf-8.');
  if (!encodingExists(encoding))
    throw wrongUsage(`"${given}" is not a known encoding. Usual ones are utf-8, ${OFFERED.join(', ')}.`);
  return {
    text: decode(bytes, encoding),
    guess: given !== undefined || UNICODE.includes(encoding) ? undefined : encoding,
  };
};

/**
 * A few names are too little text to be sure of an encoding. So a guess counts only where Excel's ordinary CSV would say the same.
 * @returns a note with an example
 */
const confirmGuess = (guess: string, cells: readonly { line: number; raw: string }[]): string[] => {
  const readAs = (encoding: string, raw: string): string => decode(encode(raw, guess), encoding);
  const doubtful = cells.filter(({ raw }) => /[^\0-\x7f]/.test(raw));
  const odd = doubtful.find(({ raw }) => readAs(WINDOWS, raw) !== raw);
  if (odd)
    throw wrongUsage(
      [
        `line ${odd.line}: The file is not UTF-8, and its letters may be garbled. Save it as "CSV UTF-8", or add the option that reads right:`,
        ...OFFERED.map((one) => `  --encoding ${one.padEnd(9)}  ${readAs(one, odd.raw.slice(0, 60))}`),
        'Nothing was imported.',
      ].join('\n'),
    );
  return doubtful
    .slice(-1)
    .map(
      ({ raw }) =>
        `The file is not UTF-8. It is read as Windows-1252: "${raw.trim()}". If that is wrong, add --encoding.`,
    );
};
