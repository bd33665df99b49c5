import { wrongUsage } from '../../exit.ts';
import { clean } from '../table.ts';
import { isIn, placeIn, rangeIn, type CellPosition, type Range } from './places.ts';
import { plainText, richTextOf, type RichText } from './styles.ts';
import { childOf, childrenOf, damaged, elementsIn, isSet, numberIn, type Element } from './xml.ts';

const MAX_ROWS = 20_000;
const MAX_COLUMNS = 256;
/** A workbook stores a text once for all its cells, so a small file can have any number of characters. */
const MAX_CHARACTERS = 32_000_000;

interface Formula {
  readonly text: string;
  /** Where it was written. Other cells can share it. */
  readonly origin: CellPosition;
}

export interface StoredCell {
  /** null for a formula that was never calculated. */
  readonly value: string | number | boolean | null;
  readonly type: string;
  readonly style: number;
  readonly strikes?: RichText['strikes'];
  readonly formula?: Formula;
}

/** A worksheet as its file has it, without the empty cells. */
export interface StoredSheet {
  /** By row and column, with gaps. */
  readonly cells: ((StoredCell | undefined)[] | undefined)[];
  readonly hiddenRows: Set<number>;
  readonly hiddenColumns: Set<number>;
  readonly merges: Range[];
  readonly links: Element[];
  readonly conditionalFormats: Element[];
  /** It has values to the right of `MAX_COLUMNS`. */
  isTooWide: boolean;
}

const contentOf = (cell: Element, type: string, texts: readonly RichText[]): Pick<StoredCell, 'value' | 'strikes'> => {
  const inline = childOf(cell, 'is');
  const stored = childOf(cell, 'v');
  const given = stored?.text.trim() ?? '';
  if (inline || (type === 's' && given !== '')) {
    const rich = inline ? richTextOf(inline) : texts[/^\d+$/.test(given) ? Number(given) : -1];
    if (!rich) throw damaged();
    return { value: rich.text, strikes: rich.strikes };
  }
  if (stored && (type === 'str' || type === 'inlineStr')) return { value: plainText(stored) };
  if (given === '') return { value: null };
  if (type === 'b') return { value: given === '1' || given === 'true' };
  return { value: type === 'n' && Number.isFinite(Number(given)) ? Number(given) : given };
};

/** Only the first cell has the text of a formula that was filled down, or whose result takes several cells. */
class Formulas {
  private readonly shared = new Map<string, Formula>();
  private arrays: { range: Range; formula: Formula }[] = [];

  of(cell: Element, origin: CellPosition): Formula | undefined {
    const element = childOf(cell, 'f');
    if (this.arrays.length > 0) this.arrays = this.arrays.filter(({ range }) => range.last.row >= origin.row);
    if (!element) return this.arrays.find(({ range }) => isIn(range, origin))?.formula;
    const { text, attributes } = element;
    const formula = { text, origin };
    const [type, id = '', ref] = ['t', 'si', 'ref'].map((name) => attributes.get(name));
    if (type === 'array' && ref) this.arrays.push({ range: rangeIn(ref), formula });
    if (type !== 'shared') return formula;
    if (text !== '') this.shared.set(id, formula);
    return this.shared.get(id) ?? formula;
  }
}

const PARTS = [
  'sheetData/row',
  'cols/col',
  'mergeCells/mergeCell',
  'hyperlinks/hyperlink',
  'worksheet/conditionalFormatting',
  'conditionalFormattings/conditionalFormatting',
];

/** @throws Stop if it is too long, or has too much text */
export const storedSheetIn = (xml: string, name: string, texts: readonly RichText[]): StoredSheet => {
  const refuse = (what: string): never => {
    throw wrongUsage(`The worksheet "${name}" has more than ${what}. Split it, or choose another with --sheet.`);
  };
  const sheet: StoredSheet = {
    cells: [],
    hiddenRows: new Set(),
    hiddenColumns: new Set(),
    merges: [],
    links: [],
    conditionalFormats: [],
    isTooWide: false,
  };
  const formulas = new Formulas();
  let characters = 0;
  let row = -1;

  const addCell = (cell: Element, place: CellPosition): void => {
    const type = cell.attributes.get('t') ?? 'n';
    const { value, strikes } = contentOf(cell, type, texts);
    const formula = formulas.of(cell, place);
    if (value === null && !childOf(cell, 'f')) return;
    if (typeof value === 'string' && (characters += value.length) > MAX_CHARACTERS) refuse('32 million characters');
    if (row >= MAX_ROWS || place.column >= MAX_COLUMNS) {
      if (clean(String(value ?? '')) === '') return;
      if (row >= MAX_ROWS) refuse('20,000 rows');
      sheet.isTooWide = true;
      return;
    }
    const cells = (sheet.cells[row] ??= []);
    if (place.row !== row || cells[place.column]) throw damaged();
    cells[place.column] = { value, type, style: numberIn(cell, 's', 0), strikes, formula };
  };

  const addRow = (element: Element): void => {
    row = numberIn(element, 'r', row + 2) - 1;
    if (!Number.isInteger(row) || row < 0) throw damaged();
    const isHidden = isSet(element, 'hidden') || (isSet(element, 'customHeight') && numberIn(element, 'ht') === 0);
    if (row < MAX_ROWS && isHidden) sheet.hiddenRows.add(row);
    let place = { row, column: -1 };
    for (const cell of childrenOf(element, 'c')) {
      const reference = cell.attributes.get('r');
      place = reference === undefined ? { row, column: place.column + 1 } : placeIn(reference);
      if (cell.children.length > 0) addCell(cell, place);
    }
  };

  const addColumns = (element: Element): void => {
    if (!isSet(element, 'hidden') && !(isSet(element, 'customWidth') && numberIn(element, 'width') === 0)) return;
    const last = Math.min(numberIn(element, 'max'), MAX_COLUMNS);
    for (let at = Math.max(numberIn(element, 'min'), 1); at <= last; at++) sheet.hiddenColumns.add(at - 1);
  };

  for (const element of elementsIn(xml, ...PARTS)) {
    if (element.name === 'row') addRow(element);
    else if (element.name === 'col') addColumns(element);
    else if (element.name === 'mergeCell') sheet.merges.push(rangeIn(element.attributes.get('ref')));
    else if (element.name === 'hyperlink') sheet.links.push(element);
    else sheet.conditionalFormats.push(element);
  }
  return sheet;
};

export function* cellsIn({ cells }: StoredSheet, { first, last }: Range): Generator<[StoredCell, CellPosition]> {
  for (let row = first.row; row <= last.row && row < cells.length; row++) {
    const inRow = cells[row] ?? [];
    for (let column = first.column; column <= last.column && column < inRow.length; column++) {
      const cell = inRow[column];
      if (cell) yield [cell, { row, column }];
    }
  }
}
