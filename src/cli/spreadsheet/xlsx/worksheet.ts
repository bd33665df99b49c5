import { formatValue } from 'hucre';
import { DAY_MS } from '../../../kernel/time.ts';
import { wrongUsage } from '../../exit.ts';
import { clean, isFilled, type Cell, type SheetTable } from '../table.ts';
import { columnNumber, isIn, rangeIn, type CellPosition, type Range } from './places.ts';
import { cellsIn, type StoredCell, type StoredSheet } from './stored-sheet.ts';
import { strikeOf, type CellStyle, type Styles } from './styles.ts';
import { childOf, childrenOf, numberIn, type Element } from './xml.ts';

/** A worksheet, with all else that decides what it shows. */
interface Worksheet {
  readonly sheet: StoredSheet;
  readonly styles: Styles;
  readonly tables: readonly Element[];
  /** Where its links lead, by their id. */
  readonly targets: ReadonlyMap<string, string>;
  /** The workbook asks to be calculated when it is opened. */
  readonly isStale: boolean;
  /** When day 0 of the workbook begins. */
  readonly epoch: number;
}

const MAX_MERGED_CELLS = 10_000_000;
/** Formats that add something to a number which belongs to it: 00000 or "K-"0. */
const ADDS_TEXT = /^[^.;]*00|"[^"]*\w[^"]*"|\\\w/;
const SUM_OF_A_COLUMN = /^(?:SUBTOTAL\(\d+, ?|SUM\(|COUNTA?\()\$?([A-Z]+)\$?\d+:\$?\1\$?(\d+)\)$/i;
const EMPTY: Cell = { text: '' };
const IS_A_DATE = 'is a date. Format the column as text, and type it again';

const numberText = (value: number, format = ''): string => {
  // Excel keeps 15 digits, and replaces the others with zeros.
  if (Math.abs(value) >= 1e15) return value.toExponential();
  return Number.isInteger(value) && ADDS_TEXT.test(format) ? formatValue(value, format) : String(value);
};

/**
 * A format such as @".example" adds to a text. It applies if its last section has an @ (ECMA-376, part 1, 18.8.31). Colours, fills and
 * spacing add nothing.
 */
const shownText = (value: string, format = ''): string => {
  const parts: string[] = format.match(/"[^"]*"|\[[^\]]*\]|[\\_*].|./gsu) ?? [];
  const section = parts.slice(parts.lastIndexOf(';') + 1);
  if (value.trim() === '' || !section.includes('@')) return value;
  const literalOf = (part: string): string => (/^[[_*]/.test(part) ? '' : part.replace(/^"(.*)"$|^\\(.)$/su, '$1$2'));
  return section.map((part) => (part === '@' ? value : literalOf(part))).join('');
};

/** Some libraries store 0 for every formula, and leave the calculation to the program that opens the file. */
const hasOnlyPlaceholders = ({ sheet, isStale }: Worksheet): boolean =>
  isStale && sheet.cells.every((cells = []) => cells.every((cell) => !cell?.formula || cell.value === 0));

const contentOf = ({ value, type, formula }: StoredCell, style: CellStyle | undefined, epoch: number): Cell => {
  if (value === null)
    return { text: `=${formula?.text}`, flaw: 'is a formula without a result. Open the workbook, and save it again' };
  if (formula && value === 0) return { text: '0', isZero: true };
  if (typeof value === 'boolean')
    return { text: String(value).toUpperCase(), flaw: 'is a truth value. Write text instead' };
  if (type === 'd') return { text: String(value).slice(0, 10), flaw: IS_A_DATE };
  if (type === 'e') return { text: String(value), flaw: 'is an error of the spreadsheet' };
  if (typeof value === 'string') return { text: clean(shownText(value, style?.format)) };
  if (style?.isDate) return { text: new Date(epoch + value * DAY_MS).toJSON()?.slice(0, 10) ?? '?', flaw: IS_A_DATE };
  return { text: clean(numberText(value, style?.format)) };
};

const withStrike = (cell: Cell, struck: readonly boolean[], perhapsStruckBy: string | undefined): Cell => {
  if (struck.every(Boolean)) return { ...cell, isStruck: true };
  if (struck.includes(true)) return { ...cell, flaw: 'is partly struck through. Delete what no longer holds' };
  return perhapsStruckBy ? { ...cell, perhapsStruckBy } : cell;
};

const shownCells = (worksheet: Worksheet): Cell[][] => {
  const { sheet, styles, tables, epoch } = worksheet;
  const rules = [
    ...sheet.conditionalFormats.flatMap((format) => ruleOfFormat(format, styles) ?? []),
    ...tables.flatMap((table) => ruleOfTable(table, styles) ?? []),
  ];
  const isUncalculated = hasOnlyPlaceholders(worksheet);
  const cellOf = (stored: StoredCell | undefined, at: CellPosition): Cell => {
    if (!stored) return EMPTY;
    const { formula, strikes = [undefined] } = stored;
    const style = styles.ofCells[stored.style];
    const content = contentOf(formula && isUncalculated ? { ...stored, value: null } : stored, style, epoch);
    if (content.text === '') return EMPTY;
    const struck = strikes.map((strike) => strike ?? style?.isStruck ?? false);
    const rule = rules.find(({ ranges }) => ranges.some((range) => isIn(range, at)));
    const cell = withStrike(content, struck, rule?.name);
    return formula && /\bHYPERLINK\(/i.test(formula.text) ? { ...cell, link: '' } : cell;
  };
  return Array.from(sheet.cells, (stored = [], row) => {
    const cells = Array.from(stored, (cell, column) => cellOf(cell, { row, column }));
    cells.length = cells.findLastIndex((cell) => cell !== EMPTY) + 1;
    return cells;
  });
};

const addLinks = (grid: Cell[][], { sheet, targets }: Worksheet): void => {
  for (const { attributes } of sheet.links)
    for (const [, { row, column }] of cellsIn(sheet, rangeIn(attributes.get('ref')))) {
      const cells = grid[row];
      const cell = cells?.[column];
      const link = targets.get(attributes.get('id') ?? '') ?? attributes.get('location');
      if (cells && cell?.text && link) cells[column] = { ...cell, link };
    }
};

/** A merged cell counts in each of its rows and columns, as far as the list goes. */
const fillMerged = (grid: Cell[][], { merges }: StoredSheet): void => {
  const width = grid.reduce((most, cells) => Math.max(most, cells.length), 0);
  let filled = 0;
  for (const { first, last } of merges) {
    const cell = grid[first.row]?.[first.column] ?? EMPTY;
    const continued = { ...cell, isContinued: true };
    for (const cells of grid.slice(first.row, last.row + 1)) {
      if ((filled += width) > MAX_MERGED_CELLS) throw wrongUsage('The worksheet has too many merged cells.');
      // A row that has nothing else only makes the merged cell higher.
      if (cells.length === 0) continue;
      for (let at = cells.length; at < first.column && at < width; at++) cells[at] = EMPTY;
      for (let at = first.column; at <= last.column && at < width; at++)
        cells[at] = at === first.column ? cell : continued;
    }
  }
};

/** Not the sum of a row, or a running number, which a cluster can have too. */
const sumsRowsAbove = (cell: StoredCell | undefined, column: number): boolean => {
  if (!cell?.formula) return false;
  const [, letters = '', lastRow] = SUM_OF_A_COLUMN.exec(cell.formula.text) ?? [];
  return columnNumber(letters) === column && Number(lastRow) <= cell.formula.origin.row;
};

export const worksheetTable = (worksheet: Worksheet): SheetTable => {
  const { sheet, tables } = worksheet;
  const grid = shownCells(worksheet);
  addLinks(grid, worksheet);
  fillMerged(grid, sheet);
  const totals = tables
    .filter((table) => numberIn(table, 'totalsRowCount') > 0)
    .map(({ attributes }) => rangeIn(attributes.get('ref')).last.row);
  const rows = grid.map((cells, row) => ({
    line: row + 1,
    cells,
    isHidden: sheet.hiddenRows.has(row),
    sumsUp: totals.includes(row) || sheet.cells[row]?.some(sumsRowsAbove),
  }));
  return { unit: 'row', rows: rows.filter(isFilled), hiddenColumns: sheet.hiddenColumns, isTooWide: sheet.isTooWide };
};

/** It strikes some of its cells through. A workbook does not store which ones. */
interface StrikingRule {
  /** How the user finds it. */
  readonly name: string;
  readonly ranges: readonly Range[];
}

const ruleOfFormat = (format: Element, { added }: Styles): StrikingRule | undefined => {
  const strikes = (rule: Element): boolean => {
    // A rule in an extension has its format with it.
    const own = childOf(rule, 'dxf');
    return own ? strikeOf(childOf(own, 'font')) : added[numberIn(rule, 'dxfId')] === true;
  };
  const where = (format.attributes.get('sqref') ?? childOf(format, 'sqref')?.text ?? '').trim();
  if (where === '' || !childrenOf(format, 'cfRule').some(strikes)) return undefined;
  return { name: `the conditional format of ${where.slice(0, 40)}`, ranges: where.split(/[\s,]+/).map(rangeIn) };
};

const ruleOfTable = (table: Element, { strikingTables }: Styles): StrikingRule | undefined => {
  const style = childOf(table, 'tableStyleInfo')?.attributes.get('name');
  if (style === undefined || !strikingTables.has(style)) return undefined;
  return { name: `the table style "${style}"`, ranges: [rangeIn(table.attributes.get('ref'))] };
};
