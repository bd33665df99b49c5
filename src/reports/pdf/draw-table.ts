import { setImmediate as turn } from 'node:timers/promises';
import type { Cell, Column, Row, Table } from '../rules/document.ts';
import { writtenCell, writtenCount, writtenDuration } from '../rules/formats.ts';
import type { ReportLanguage } from '../rules/report-kind.ts';
import type { Words } from '../rules/words/words.ts';
import { HAIRLINE, INK, QUIET_INK, SHADE, type Sheet } from './sheet.ts';
import type { Line, TextStyle } from './type-setter.ts';

/** These fill some hundred pages. Nobody reads more. */
export const MAX_ROWS_DRAWN = 5_000;

/** After these, other work gets a turn, such as writing finished pages. */
const ROWS_PER_TURN = 50;

const TITLE: TextStyle = { face: 'bold', size: 7.6, color: QUIET_INK };
const BODY: TextStyle = { face: 'regular', size: 8.2, color: INK };
const QUIET: TextStyle = { face: 'regular', size: 8.2, color: QUIET_INK };
const GAP = 12;
const PADDING = 3.4;
/** Enough for the instructions of a check, the longest text in a report. Longer text is cut off here, but complete in CSV and JSON. */
const MAX_LINES = 10;

interface Placed {
  readonly column: Column;
  readonly x: number;
  readonly width: number;
  readonly align: 'left' | 'right';
}

export const drawTable = async (
  sheet: Sheet,
  table: Table,
  { language, words }: { language: ReportLanguage; words: Words },
): Promise<void> => {
  const columns = placed(sheet, table, language);
  const titles = columns.map(({ column, width }) => sheet.type.lines(column.title, TITLE, width));
  const titleHeight = Math.max(...titles.map((lines) => lines.length)) * sheet.type.lineHeight(TITLE) + 2 * PADDING;
  const firstLines = columns.map(
    (column, index) => cellOf(sheet, table.rows[0]?.[index] ?? null, column, language).lines.length,
  );
  sheet.section(
    table.title,
    table.about,
    titleHeight + Math.max(3, ...firstLines) * sheet.type.lineHeight(BODY) + 6 * PADDING,
  );
  if (table.rows.length === 0) {
    sheet.paragraph(table.empty, QUIET);
    return;
  }
  const drawTitles = (): void => {
    for (const [index, { x, width, align }] of columns.entries()) {
      const lines = titles[index] ?? [];
      const y = sheet.y + titleHeight - PADDING - lines.length * sheet.type.lineHeight(TITLE);
      sheet.type.draw(lines, TITLE, { x, y, width, align });
    }
    sheet.y += titleHeight;
    sheet.rule(sheet.y, sheet.accent, 0.9);
  };
  drawTitles();
  const shown = table.rows.slice(0, MAX_ROWS_DRAWN);
  for (const [index, row] of shown.entries()) {
    drawRow(sheet, row, { columns, language, isShaded: index % 2 === 1, drawTitles });
    if (index % ROWS_PER_TURN === 0) await turn();
  }
  const all = table.rowCount ?? table.rows.length;
  if (shown.length < all) {
    sheet.y += 6;
    sheet.paragraph(words.rowsLeftOut(writtenCount(shown.length, language), writtenCount(all, language)), QUIET);
  }
};

const isNumber = ({ kind }: Column): boolean => kind === 'count' || kind === 'share' || kind === 'duration';

/** Of the title and the translated codes, which must not be broken in the middle. */
const longestWord = ({ type }: Sheet, { title, names = {} }: Column): number => {
  const widthsIn = (text: string, style: TextStyle): number[] =>
    text.split(/[ -]/).map((word) => (type.lines(word, style, Infinity)[0]?.width ?? 0) + 1);
  return Math.max(...widthsIn(title, TITLE), ...Object.values(names).flatMap((name) => widthsIn(name, BODY)));
};

/** Shares the room by the relative widths. A column that would be too narrow gets its least width, at the cost of the others. */
const widthsOf = (columns: readonly Column[], least: readonly number[], room: number): number[] => {
  const widthsAt = (scale: number): number[] =>
    columns.map(({ width }, index) => Math.max(width * scale, least[index] ?? 0));
  let scale = room / columns.reduce((sum, { width }) => sum + width, 0);
  for (let round = 0; round < 8; round += 1) scale *= room / widthsAt(scale).reduce((sum, width) => sum + width, 0);
  return widthsAt(scale);
};

/** A duration must not be broken either. */
const longestDuration = ({ type }: Sheet, values: readonly Cell[], language: ReportLanguage): number => {
  const longest = values.reduce<number>((most, value) => Math.max(most, Number(value)), 0);
  return (type.lines(writtenDuration(longest, language), BODY, Infinity)[0]?.width ?? 0) + 1;
};

const placed = (sheet: Sheet, { columns, rows }: Table, language: ReportLanguage): Placed[] => {
  const least = columns.map((column, index) => {
    const values = column.kind === 'duration' ? rows.map((row) => row[index] ?? null) : [];
    return Math.max(longestWord(sheet, column), longestDuration(sheet, values, language));
  });
  const widths = widthsOf(columns, least, sheet.width - GAP * (columns.length - 1));
  let x = sheet.left;
  return columns.map((column, index): Placed => {
    const width = widths[index] ?? 0;
    const at = x;
    x += width + GAP;
    return { column, x: at, width, align: isNumber(column) ? 'right' : 'left' };
  });
};

interface RowStyle {
  readonly columns: readonly Placed[];
  readonly language: ReportLanguage;
  readonly isShaded: boolean;
  readonly drawTitles: () => void;
}

const drawRow = (sheet: Sheet, row: Row, { columns, language, isShaded, drawTitles }: RowStyle): void => {
  const cells = columns.map((column, index) => cellOf(sheet, row[index] ?? null, column, language));
  const height = Math.max(...cells.map(({ lines }) => lines.length)) * sheet.type.lineHeight(BODY) + 2 * PADDING;
  if (sheet.y + height > sheet.bottom) {
    sheet.addPage();
    drawTitles();
  }
  if (isShaded) sheet.doc.rect(sheet.left - 4, sheet.y, sheet.width + 8, height).fill(SHADE);
  for (const [index, { x, width, align }] of columns.entries()) {
    const cell = cells[index];
    if (cell) sheet.type.draw(cell.lines, cell.style, { x, y: sheet.y + PADDING, width, align });
  }
  sheet.y += height;
  sheet.rule(sheet.y, HAIRLINE, 0.35);
};

const cellOf = (
  sheet: Sheet,
  value: Cell,
  { column, width }: Placed,
  language: ReportLanguage,
): { readonly lines: readonly Line[]; readonly style: TextStyle } => {
  const isNothing = value === null || value === '' || value === 0;
  const style = isNothing ? QUIET : BODY;
  return { lines: sheet.type.lines(writtenCell(value, column, language), style, width, MAX_LINES), style };
};
