import { FAILED, FUNCTIONS, keyOf, negated, OPERATORS, UNKNOWN, type Value } from './formula-values.ts';
import { ALL_COLUMNS, ALL_ROWS, columnNumber, type CellPosition, type Range } from './places.ts';
import { cellsIn, MAX_COLUMNS, type Formula, type StoredCell, type StoredSheet } from './stored-sheet.ts';

/** What a formula can refer to. */
export interface FormulaContext {
  /** Without a name, the formula's own. */
  readonly sheet: (name?: string) => StoredSheet | undefined;
  /** The local time, in days as the workbook counts them. */
  readonly now: number;
}

/** Gives the result of a formula in a cell. */
export type Calculation = (at: CellPosition) => Value;

interface Term {
  readonly calculate: Calculation;
  /** If it is a reference. */
  readonly area?: (at: CellPosition) => { readonly sheet: StoredSheet; readonly range: Range } | undefined;
}

const MAX_LENGTH = 1_000;
const CELL = String.raw`\$?[A-Z]{1,3}\$?\d+`;
const REFERENCE = String.raw`(?:('(?:[^']|'')+'|[\p{L}\d_.]+)!)?(${CELL}(?::${CELL})?|\$?[A-Z]{1,3}:\$?[A-Z]{1,3})`;
const TOKEN = new RegExp(
  String.raw`"(?:[^"]|"")*"|${REFERENCE}(?![\p{L}\d_.(])|\d+(?:\.\d+)?|[\p{L}_][\p{L}\d_.]*\(?|<>|<=|>=|\S`,
  'giu',
);
const ONLY_REFERENCE = new RegExp(`^${REFERENCE}$`, 'iu');

const constant = (value: Value): Term => ({ calculate: () => value });

export const valueOf = (cell: StoredCell | undefined): Value => {
  if (!cell) return null;
  if (cell.value === null || cell.type === 'd') return UNKNOWN;
  return cell.type === 'e' ? FAILED : cell.value;
};

/** A reference moves with its formula, except for what follows a $. */
const cornerOf = (text: string, origin: CellPosition, openRow: number): ((at: CellPosition) => CellPosition) => {
  const [, fixedColumn, letters = '', fixedRow, digits] = /^(\$?)([A-Z]+)(\$?)(\d*)$/i.exec(text) ?? [];
  const column = columnNumber(letters);
  return (at) => ({
    row: digits ? (Number(digits) - 1 + (fixedRow ? 0 : at.row - origin.row) + ALL_ROWS) % ALL_ROWS : openRow,
    column: (column + (fixedColumn ? 0 : at.column - origin.column) + ALL_COLUMNS) % ALL_COLUMNS,
  });
};

const referenceTo = (name: string | undefined, cells: string, origin: CellPosition, around: FormulaContext): Term => {
  const [from = '', to = from] = cells.split(':');
  const [firstAt, lastAt] = [cornerOf(from, origin, 0), cornerOf(to, origin, ALL_ROWS - 1)];
  const sheetName = name?.replace(/^'|'$/g, '').replaceAll("''", "'");
  const area: Term['area'] = (at) => {
    const [sheet, first, last] = [around.sheet(sheetName), firstAt(at), lastAt(at)];
    const isRead = first.row <= last.row && first.column <= last.column && last.column < MAX_COLUMNS;
    return sheet && isRead ? { sheet, range: { first, last } } : undefined;
  };
  const calculate: Calculation = (at) => {
    const found = from === to && /\d/.test(from) ? area(at) : undefined;
    return found ? valueOf(found.sheet.cells[found.range.first.row]?.[found.range.first.column]) : UNKNOWN;
  };
  return { calculate, area };
};

/** Only for a plain value, not for a pattern or a comparison. */
const countIf =
  ([cells, wanted]: readonly Term[]): Calculation =>
  (at) => {
    const area = cells?.area?.(at);
    const key = keyOf(wanted?.calculate(at) ?? null);
    if (!area || !key || /^[<>=]|[*?~]/.test(key)) return UNKNOWN;
    const values = Array.from(cellsIn(area.sheet, area.range), ([cell]) => valueOf(cell));
    return values.includes(UNKNOWN) ? UNKNOWN : values.filter((value) => keyOf(value) === key).length;
  };

const callOf = (name: string, terms: readonly Term[], { now }: FormulaContext): Calculation => {
  const signature = `${name} ${terms.length}`;
  if (signature === 'TODAY 0') return () => Math.floor(now);
  if (signature === 'NOW 0') return () => now;
  if (signature === 'ROW 0') return ({ row }) => row + 1;
  if (signature === 'COUNTIF 2') return countIf(terms);
  // What it shows is stored in the cell. Only where it leads has to be calculated.
  if (name === 'HYPERLINK' && terms[0]) return terms[0].calculate;
  const calculate = FUNCTIONS[signature] ?? FUNCTIONS[name];
  return calculate && (terms.length > 0 || signature in FUNCTIONS)
    ? (at) => calculate(...terms.map((term) => term.calculate(at)))
    : () => UNKNOWN;
};

/** Understands what people write into the rules of a list. The result of anything else is `UNKNOWN`. */
export const calculationOf = ({ text, origin }: Formula, around: FormulaContext): Calculation => {
  if (text.length > MAX_LENGTH) return () => UNKNOWN;
  const tokens = (text.replace(/^=/, '').match(TOKEN) ?? []).toReversed();
  let isUnderstood = true;
  const take = (token: string): boolean => tokens.at(-1) === token && tokens.pop() !== undefined;

  const untilClosed = (): Term[] => {
    const terms: Term[] = [];
    if (take(')')) return terms;
    do terms.push(operation(0));
    while (take(','));
    isUnderstood &&= take(')');
    return terms;
  };

  const operand = (): Term => {
    const token = tokens.pop() ?? '';
    const [, sheet, cells] = ONLY_REFERENCE.exec(token) ?? [];
    if (cells) return referenceTo(sheet, cells, origin, around);
    if (/^".*"$/s.test(token)) return constant(token.slice(1, -1).replaceAll('""', '"'));
    if (/^\d/.test(token)) return constant(Number(token));
    if (/^(true|false)$/i.test(token)) return constant(/^t/i.test(token));
    if (token === '-') {
      const { calculate } = operand();
      return { calculate: (at) => negated(calculate(at)) };
    }
    if (token.endsWith('(')) {
      const terms = untilClosed();
      if (token !== '(') return { calculate: callOf(token.slice(0, -1).toUpperCase(), terms, around) };
      if (terms.length === 1 && terms[0]) return terms[0];
    }
    isUnderstood = false;
    return constant(UNKNOWN);
  };

  const operation = (level: number): Term => {
    const operators = OPERATORS[level];
    if (!operators) return operand();
    let term = operation(level + 1);
    for (let apply; (apply = Object.entries(operators).find(([sign]) => take(sign))?.[1]);) {
      const [left, right, calculate] = [term, operation(level + 1), apply];
      term = { calculate: (at) => calculate(left.calculate(at), right.calculate(at)) };
    }
    return term;
  };

  const { calculate } = operation(0);
  return isUnderstood && tokens.length === 0 ? calculate : () => UNKNOWN;
};
