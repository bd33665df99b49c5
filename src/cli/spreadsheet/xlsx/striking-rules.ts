import { keyOf, truthOf, UNKNOWN } from './formula-values.ts';
import { calculationOf, valueOf, type Calculation, type FormulaContext } from './formula.ts';
import { isIn, rangeIn, type CellPosition, type Range } from './places.ts';
import { cellsIn, type StoredSheet } from './stored-sheet.ts';
import { strikeOf, type Styles } from './styles.ts';
import { childOf, childrenOf, isSet, numberIn, type Element } from './xml.ts';

interface Rule {
  /** How the user finds it. */
  readonly name: string;
  readonly ranges: readonly Range[];
  readonly priority: number;
  /** false for one that keeps the rules after it from striking. */
  readonly strikes: boolean;
  /** undefined if Umpire cannot tell. */
  readonly holds: (at: CellPosition) => boolean | undefined;
}

/** Whether a cell is struck through, or the name of the rule that leaves it in doubt. */
export type Striking = (at: CellPosition) => boolean | string;

const SIGNS = new Map([
  ['equal', '='],
  ['notEqual', '<>'],
  ['lessThan', '<'],
  ['lessThanOrEqual', '<='],
  ['greaterThan', '>'],
  ['greaterThanOrEqual', '>='],
]);

const formulasOf = ({ children }: Element): string[] =>
  children.filter(({ name }) => name === 'formula' || name === 'f').map(({ text }) => text);

const comparisonOf = (cell: string, operator: string, [a, b]: readonly string[]): string | undefined => {
  const between = `OR(AND(${cell}>=(${a}),${cell}<=(${b})),AND(${cell}>=(${b}),${cell}<=(${a})))`;
  if (operator === 'between') return between;
  if (operator === 'notBetween') return `NOT(${between})`;
  return SIGNS.has(operator) ? `${cell}${SIGNS.get(operator)}(${a})` : undefined;
};

/** As a formula about `cell`. Excel also stores one for the types that need none, but libraries may not. */
const conditionOf = (rule: Element, cell: string): string | undefined => {
  const { attributes } = rule;
  const type = attributes.get('type') ?? '';
  const formulas = formulasOf(rule);
  if (type === 'cellIs') return comparisonOf(cell, attributes.get('operator') ?? '', formulas);
  const text = attributes.has('text') ? `"${attributes.get('text')?.replaceAll('"', '""')}"` : '?';
  const implied = new Map([
    ['containsText', `ISNUMBER(SEARCH(${text},${cell}))`],
    ['notContainsText', `ISERROR(SEARCH(${text},${cell}))`],
    ['beginsWith', `LEFT(${cell},LEN(${text}))=${text}`],
    ['endsWith', `RIGHT(${cell},LEN(${text}))=${text}`],
    ['containsBlanks', `LEN(TRIM(${cell}))=0`],
    ['notContainsBlanks', `LEN(TRIM(${cell}))>0`],
    ['containsErrors', `ISERROR(${cell})`],
    ['notContainsErrors', `NOT(ISERROR(${cell}))`],
  ]);
  return type === 'expression' || implied.has(type) ? (formulas[0] ?? implied.get(type)) : undefined;
};

const lettersOf = (column: number): string =>
  column < 0 ? '' : lettersOf(Math.floor(column / 26) - 1) + String.fromCharCode(65 + (column % 26));

const byCondition = (rule: Element, ranges: readonly Range[], around: FormulaContext): Rule['holds'] => {
  const corners = ranges.map(({ first }) => first);
  const least = (key: keyof CellPosition): number =>
    corners.reduce((min, corner) => Math.min(min, corner[key]), Infinity);
  // Programs differ in which cell the formula of several ranges is written for. Only a result that both give counts.
  const calculations = [
    ...corners.slice(0, 1),
    ...(corners.length > 1 ? [{ row: least('row'), column: least('column') }] : []),
  ].map((origin): Calculation =>
    calculationOf({ text: conditionOf(rule, `${lettersOf(origin.column)}${origin.row + 1}`) ?? '', origin }, around),
  );
  return (at) => {
    const results = calculations.map((calculate) => truthOf(calculate(at)));
    const answers = new Set(results.map((result) => result === true));
    return results.includes(UNKNOWN) || answers.size > 1 ? undefined : answers.has(true);
  };
};

const byRepetition = (wantsRepeated: boolean, ranges: readonly Range[], sheet: StoredSheet): Rule['holds'] => {
  const places = new Map<string | undefined, Set<string>>();
  for (const range of ranges)
    for (const [cell, { row, column }] of cellsIn(sheet, range)) {
      const key = keyOf(valueOf(cell));
      places.set(key, (places.get(key) ?? new Set<string>()).add(`${row} ${column}`));
    }
  return ({ row, column }) => {
    const key = keyOf(valueOf(sheet.cells[row]?.[column]));
    return key === undefined ? undefined : (places.get(key)?.size ?? 0) > 1 === wantsRepeated;
  };
};

const rulesIn = (format: Element, sheet: StoredSheet, styles: Styles, around: FormulaContext): Rule[] =>
  childrenOf(format, 'cfRule').flatMap((rule) => {
    // A rule in an extension has its format with it.
    const own = childOf(rule, 'dxf');
    const set = own ? strikeOf(childOf(own, 'font')) : styles.added[numberIn(rule, 'dxfId')];
    const strikes = set ?? (isSet(rule, 'stopIfTrue') ? false : undefined);
    const where = (format.attributes.get('sqref') ?? childOf(format, 'sqref')?.text ?? '').trim();
    if (strikes === undefined || where === '') return [];
    const ranges = where.split(/[\s,]+/).map(rangeIn);
    const type = rule.attributes.get('type');
    const isRepetition = type === 'duplicateValues' || type === 'uniqueValues';
    let holds: Rule['holds'] | undefined;
    const prepare = (): Rule['holds'] =>
      isRepetition ? byRepetition(type === 'duplicateValues', ranges, sheet) : byCondition(rule, ranges, around);
    const name = `the conditional format of ${where.slice(0, 40)}`;
    return [
      { name, ranges, priority: numberIn(rule, 'priority', 0), strikes, holds: (at) => (holds ??= prepare())(at) },
    ];
  });

const rulesOfTable = (table: Element, { strikingTables }: Styles): Rule[] => {
  const style = childOf(table, 'tableStyleInfo')?.attributes.get('name');
  if (style === undefined || !strikingTables.has(style)) return [];
  const ranges = [rangeIn(table.attributes.get('ref'))];
  return [{ name: `the table style "${style}"`, ranges, priority: Infinity, strikes: true, holds: () => undefined }];
};

/** Follows the conditional formats and table styles of a worksheet, as far as they strike cells through. */
export const strikingOf = (
  sheet: StoredSheet,
  tables: readonly Element[],
  styles: Styles,
  around: FormulaContext,
): Striking => {
  const rules = [
    ...sheet.conditionalFormats.flatMap((format) => rulesIn(format, sheet, styles, around)),
    ...tables.flatMap((table) => rulesOfTable(table, styles)),
  ].toSorted((a, b) => a.priority - b.priority);
  const deciding = rules.slice(0, rules.findLastIndex(({ strikes }) => strikes) + 1);
  return (at) => {
    const unknown: Rule[] = [];
    const decided = deciding.find((rule) => {
      const holds = rule.ranges.some((range) => isIn(range, at)) && rule.holds(at);
      if (holds === undefined) unknown.push(rule);
      return holds;
    });
    const isStruck = decided?.strikes ?? false;
    return unknown.find(({ strikes }) => strikes !== isStruck)?.name ?? isStruck;
  };
};
