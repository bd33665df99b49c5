/** The result is an error of the spreadsheet, such as #N/A. */
export const FAILED = Symbol('failed');
/** Umpire cannot tell what the spreadsheet would calculate. */
export const UNKNOWN = Symbol('unknown');

/** null is an empty cell. */
export type Plain = string | number | boolean | null;
export type Value = Plain | typeof FAILED | typeof UNKNOWN;

const isPlain = (value: Value): value is Plain => typeof value !== 'symbol';

/** Calculates only if every argument has a value. */
export const strictly =
  (calculate: (...values: Plain[]) => Value) =>
  (...values: Value[]): Value =>
    values.every(isPlain) ? calculate(...values) : values.includes(UNKNOWN) ? UNKNOWN : FAILED;

const textOf = (value: Plain = null): string =>
  typeof value === 'boolean' ? String(value).toUpperCase() : String(value ?? '');

/** Whether a text counts as a number or a date depends on the language of the spreadsheet. */
const numeric = (calculate: (...numbers: number[]) => Value): ((...values: Value[]) => Value) =>
  strictly((...values) => {
    const texts = values.filter((value) => typeof value === 'string');
    if (texts.length === 0) return calculate(...values.map(Number));
    return texts.some((text) => !/\d/.test(text)) ? FAILED : UNKNOWN;
  });

export const truthOf = strictly((value) =>
  typeof value !== 'string' ? Boolean(value) : /^(true|false)$/i.test(value) ? UNKNOWN : FAILED,
);

const TYPES = ['number', 'string', 'boolean'];

/** Numbers come before texts, and those before truth values. An empty cell equals 0, "" and FALSE. */
const order = (left: Plain, right: Plain): number => {
  const blankLike = (other: Plain): string | number | boolean =>
    typeof other === 'string' ? '' : typeof other === 'boolean' ? false : 0;
  const [a, b] = [left ?? blankLike(right), right ?? blankLike(left)];
  if (typeof a !== typeof b) return TYPES.indexOf(typeof a) - TYPES.indexOf(typeof b);
  return typeof a === 'string' ? a.toLowerCase().localeCompare(textOf(b).toLowerCase(), 'en') : Number(a) - Number(b);
};

const comparing = (holds: (sign: number) => boolean): ((...values: Value[]) => Value) =>
  strictly((a = null, b = null) => holds(order(a, b)));

/** From the loosest to the tightest. */
export const OPERATORS: readonly Readonly<Record<string, (a: Value, b: Value) => Value>>[] = [
  {
    '=': comparing((sign) => sign === 0),
    '<>': comparing((sign) => sign !== 0),
    '<': comparing((sign) => sign < 0),
    '<=': comparing((sign) => sign <= 0),
    '>': comparing((sign) => sign > 0),
    '>=': comparing((sign) => sign >= 0),
  },
  { '&': strictly((a, b) => (textOf(a).length + textOf(b).length > 32_767 ? FAILED : textOf(a) + textOf(b))) },
  { '+': numeric((a = 0, b = 0) => a + b), '-': numeric((a = 0, b = 0) => a - b) },
  { '*': numeric((a = 0, b = 0) => a * b), '/': numeric((a = 0, b = 0) => (b === 0 ? FAILED : a / b)) },
];

export const negated = numeric((value = 0) => -value);

/** AND and OR pass over a text in a cell, but not one in the formula. Here the two look the same. */
const logical = (combine: (all: boolean[]) => boolean): ((...values: Value[]) => Value) =>
  strictly((...values) =>
    values.some((value) => value === null || typeof value === 'string') ? UNKNOWN : combine(values.map(Boolean)),
  );

const testing =
  (test: (value: Value) => boolean) =>
  (value: Value): Value =>
    value === UNKNOWN ? UNKNOWN : test(value);

const position = (part: string, text: string): Value => text.indexOf(part) + 1 || FAILED;

const cutting = (cut: (text: string, count: number) => string): ((...values: Value[]) => Value) =>
  strictly((text, count = 1) => (typeof count === 'number' && count >= 0 ? cut(textOf(text), count) : UNKNOWN));

/** By their name and the number of their arguments, if that is fixed. */
export const FUNCTIONS: Readonly<Record<string, (...values: Value[]) => Value>> = {
  AND: logical((all) => all.every(Boolean)),
  OR: logical((all) => all.some(Boolean)),
  'TRUE 0': () => true,
  'FALSE 0': () => false,
  'NOT 1': (value) => strictly((truth) => !truth)(truthOf(value)),
  IF: (condition, then = UNKNOWN, otherwise = false) =>
    strictly((truth) => (truth ? then : otherwise))(truthOf(condition ?? null)),
  'IFERROR 2': (value, otherwise) => (value === FAILED ? otherwise : value),
  'ISBLANK 1': testing((value) => value === null),
  'ISNUMBER 1': testing((value) => typeof value === 'number'),
  'ISTEXT 1': testing((value) => typeof value === 'string'),
  'ISERROR 1': testing((value) => value === FAILED),
  'ISEVEN 1': numeric((value = 0) => Math.trunc(value) % 2 === 0),
  'ISODD 1': numeric((value = 0) => Math.trunc(value) % 2 !== 0),
  'MOD 2': numeric((a = 0, b = 0) => (b === 0 ? FAILED : a - b * Math.floor(a / b))),
  'LEN 1': strictly((text) => textOf(text).length),
  'TRIM 1': strictly((text) => textOf(text).split(' ').filter(Boolean).join(' ')),
  'LOWER 1': strictly((text) => textOf(text).toLowerCase()),
  'UPPER 1': strictly((text) => textOf(text).toUpperCase()),
  'EXACT 2': strictly((a, b) => textOf(a) === textOf(b)),
  LEFT: cutting((text, count) => text.slice(0, count)),
  RIGHT: cutting((text, count) => text.slice(Math.max(0, text.length - count))),
  'FIND 2': strictly((part, text) => position(textOf(part), textOf(text))),
  'SEARCH 2': strictly((part, text) =>
    /[*?~]/.test(textOf(part)) ? UNKNOWN : position(textOf(part).toLowerCase(), textOf(text).toLowerCase()),
  ),
};

/** What COUNTIF and the search for duplicates take to be the same: 7 and "7", "a" and "A". */
export const keyOf = (value: Value): string | undefined => (isPlain(value) ? textOf(value).toLowerCase() : undefined);
