import { CsvError, parse } from 'csv-parse/sync';
import { wrongUsage } from '../exit.ts';
import { clean, isFilled, type Cell, type SheetRow, type SheetTable } from './table.ts';

const DELIMITERS = [',', ';', '\t', '|'];
/** The parser takes seconds for more. */
const MAX_LINES = 100_000;
const MAX_LINE_LENGTH = 20_000;

const OPEN_QUOTE =
  'A cell begins with a quote that is never closed. If it is a ditto mark, write the value instead. Or save the file again from the spreadsheet.';

export const linesOf = (text: string): string[] => {
  const lines = text.replace(/\x1a[\r\n]*$/, '').split(/\r\n?|\n/);
  // Excel writes a line of separators for each row that was ever formatted.
  const filled = lines.slice(0, lines.findLastIndex((line) => /[^\s,;|]/.test(line)) + 1);
  if (filled.length > MAX_LINES || filled.some((line) => line.length > MAX_LINE_LENGTH))
    throw wrongUsage('The file has more than 100,000 lines, or a line of more than 20,000 characters. Split it.');
  return filled;
};

/** Those worth trying. A file with a single column has none. */
export const delimitersIn = (lines: readonly string[]): string[] => {
  const used = DELIMITERS.filter((delimiter) => lines.some((line) => line.includes(delimiter)));
  return used.length > 0 ? used : [','];
};

/** Whether each quote is a cell by itself: a ditto mark that was typed in an editor. */
const hasOnlyLoneQuotes = (lines: readonly string[], delimiter: string): boolean =>
  lines.every((line) => line.split(delimiter).every((cell) => !/^\s*"|"\s*$/.test(cell) || cell.trim() === '"'));

/** Two ditto marks, taken for the quotes around all that is between them. */
const hasSwallowedRows = (text: string, delimiter: string): boolean =>
  text.includes('\n') &&
  text.includes(delimiter) &&
  [text.replaceAll(' ', '').at(0), text.replaceAll(' ', '').at(-1)].every((end) => end === delimiter || end === '\n');

/** @param isPreview only the first lines are given, to try a separator: they may end in the middle of a cell */
export const csvTable = (lines: readonly string[], delimiter: string, { isPreview = false } = {}): SheetTable => {
  const rows: SheetRow[] = [];
  let end = 0;
  const addRow = (texts: string[], { lines: lastLine }: { lines: number }): null => {
    if (!isPreview && texts.some((text) => hasSwallowedRows(text, delimiter)))
      throw wrongUsage(`line ${end + 1}: ${OPEN_QUOTE}`);
    rows.push({ line: end + 1, cells: texts.map((text): Cell => ({ text: clean(text), raw: text })) });
    end = lastLine;
    return null;
  };
  try {
    parse(lines.join('\n'), {
      delimiter,
      record_delimiter: '\n',
      quote: hasOnlyLoneQuotes(lines, delimiter) ? false : '"',
      relax_column_count: true,
      // A quote inside a cell is text. One at its beginning has to be closed.
      relax_quotes: true,
      ltrim: delimiter !== '\t',
      skip_records_with_error: isPreview,
      on_record: addRow,
    });
  } catch (thrown) {
    throw thrown instanceof CsvError ? wrongUsage(`line ${end + 1}: ${OPEN_QUOTE}`) : thrown;
  }
  return { unit: 'line', rows: rows.filter(isFilled) };
};
