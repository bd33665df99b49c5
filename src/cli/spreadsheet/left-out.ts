import { wrongUsage } from '../exit.ts';
import { score } from './columns.ts';
import { headingKey, meaningOf, type Field } from './headings.ts';
import type { Sheet } from './read-sheet.ts';
import { textsOf, type Cell, type SheetRow } from './table.ts';
import { namesTotal } from './totals.ts';

const COMMENT = /^(#|\/\/|--+\s*[\p{L}\d]|```)/u;
/** These also begin names, or comment out the rows below as well. */
const PERHAPS_COMMENT = /^(\/\*|<!--|;\s*[\p{L}\d])/u;
const PERHAPS_COMMENTED_NAME = /^([!%*~<>-]+\s*["\p{L}\d]|#\d|rem\s|\(.*\)$|\[.*\]$)|\s(#|\/\/)\s*\p{L}/iu;

export const SPREADSHEET_ERROR =
  /^(#(N\/?[AV]|N\/[BD]|#+|REF|NAME|NOM|NOMBRE|WERT|VALUE|VALEUR|BEZUG|NULL|NUM|ZAHL|DIV\/0|SPILL|CALC|ERROR|GETTING_DATA|[¡¿]?[\p{L}_/0]+[!?])|Err:\d+)$/iu;

const cellsOf = (field: Field, { cells }: SheetRow, { columns }: Sheet): Cell[] =>
  cells.filter(({ text, isZero }, at) => columns[at]?.field === field && text !== '' && !isZero);

const isComment = (text: string): boolean => COMMENT.test(text) && !SPREADSHEET_ERROR.test(text);

/** "#1", "#2" and so on in every row of the first column. */
const isNumbering = (text: string, { rows }: Sheet): boolean =>
  /^#\d+$/.test(text) && rows.slice(0, 100).every(({ cells }) => !/^\d/.test(cells[0]?.text ?? ''));

const isCommentedOut = (row: SheetRow, sheet: Sheet): boolean => {
  const first = textsOf(row).find(Boolean) ?? '';
  const customer = cellsOf('customer', row, sheet)[0]?.text ?? '';
  const addresses = cellsOf('address', row, sheet);
  if (/^#\d/.test(customer)) return false;
  return (
    (isComment(first) && !isNumbering(first, sheet)) ||
    isComment(customer) ||
    (addresses.length > 0 && addresses.every(({ text }) => isComment(text)))
  );
};

const isStruckThrough = (row: SheetRow, sheet: Sheet): boolean => {
  const addresses = cellsOf('address', row, sheet);
  const telling = addresses.length > 0 ? addresses : row.cells.filter(({ text }) => text !== '');
  return telling.every(({ isStruck }) => isStruck);
};

/** A formula without a stored result is shown as its text. */
const NUMBER_OR_FORMULA = /^(\d{0,5}|=(SUM|COUNTA?|SUBTOTAL)\(.*)$/i;

/** A customer can be called "Total", but then it has an address. */
const isTotal = (row: SheetRow, sheet: Sheet): boolean => {
  const hasNoAddress = cellsOf('address', row, sheet).every(
    ({ text }) => NUMBER_OR_FORMULA.test(text) || (namesTotal(text) && !/\w[.-]\w/.test(text)),
  );
  if (!hasNoAddress) return false;
  const first = textsOf(row).find(Boolean) ?? '';
  return (
    row.sumsUp === true ||
    (sheet.rows.slice(-3).includes(row) &&
      namesTotal(first) &&
      sheet.rows.slice(sheet.rows.lastIndexOf(row) + 1).every((next) => isTotal(next, sheet)))
  );
};

/** Formulas that were filled down further than the list that they refer to. */
const hasOnlyZeros = ({ cells }: SheetRow, { columns }: Sheet): boolean => {
  const imported = cells.filter(({ text }, at) => columns[at]?.field && text !== '');
  return imported.length > 0 && imported.every(({ isZero }) => isZero);
};

/** Of headings in several rows, each row has only some, and groups in place of the others. */
const repeatsHeadings = (row: SheetRow, { columns }: Sheet): boolean => {
  const filled = columns.flatMap((column, at) => {
    const key = headingKey(row.cells[at]?.text ?? '');
    return column.field && key !== '' ? [{ ...column, key }] : [];
  });
  return (
    filled.some(({ key, ownHeading }) => key === headingKey(ownHeading)) &&
    filled.every(({ key, heading }) => headingKey(heading).includes(key)) &&
    filled.some(({ field }) => field === 'address')
  );
};

/** @returns why a row is not imported; undefined if it is */
export const whyLeftOut = (row: SheetRow, sheet: Sheet): string | undefined => {
  if (row.isHidden) return 'hidden, or filtered out';
  if (isStruckThrough(row, sheet)) return 'struck through';
  if (repeatsHeadings(row, sheet)) return 'the headings again';
  if (isTotal(row, sheet)) return 'a total';
  if (hasOnlyZeros(row, sheet)) return 'only formulas that give 0';
  return isCommentedOut(row, sheet) ? 'commented out' : undefined;
};

/** Refuses a row that may not be meant as a cluster. */
export const requireMeant = (row: SheetRow, sheet: Sheet): void => {
  const first = textsOf(row).find(Boolean) ?? '';
  const customer = cellsOf('customer', row, sheet)[0]?.text ?? '';
  if (PERHAPS_COMMENT.test(first) || PERHAPS_COMMENT.test(customer) || PERHAPS_COMMENTED_NAME.test(customer))
    throw wrongUsage(
      `"${PERHAPS_COMMENT.test(first) ? first : customer}" may be a comment. To leave a row out, begin it with "# ". Otherwise remove the mark.`,
    );

  const hasAddress = cellsOf('address', row, sheet).some(({ text }) => /\w[.:]\w/.test(text));
  if (!hasAddress && score(textsOf(row).flatMap((text) => meaningOf(text) ?? [])) > 1)
    throw wrongUsage('It has the headings of another table. Give each table a file or a worksheet of its own.');
};
