import { wrongUsage } from '../exit.ts';
import { cellsOf, frameKindOf } from './frame-rows.ts';
import type { Sheet } from './read-sheet.ts';
import { textsOf, type SheetRow } from './table.ts';

const COMMENT = /^(#|\/\/|--+\s*[\p{L}\d]|```)/u;
/** These also begin names, or comment out the rows below as well. */
const PERHAPS_COMMENT = /^(\/\*|<!--|;\s*[\p{L}\d])/u;
const PERHAPS_COMMENTED_NAME = /^([!%*~<>-]+\s*["\p{L}\d]|#\d|rem\s|\(.*\)$|\[.*\]$)|\s(#|\/\/)\s*\p{L}/iu;

export const SPREADSHEET_ERROR =
  /^(#(N\/?[AV]|N\/[BD]|#+|REF|NAME|NOM|NOMBRE|WERT|VALUE|VALEUR|BEZUG|NULL|NUM|ZAHL|DIV\/0|SPILL|CALC|ERROR|GETTING_DATA|[¡¿]?[\p{L}_/0]+[!?])|Err:\d+)$/iu;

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

/** Formulas that were filled down further than the list that they refer to. */
const hasOnlyZeros = ({ cells }: SheetRow, { columns }: Sheet): boolean => {
  const imported = cells.filter(({ text }, at) => columns[at]?.field && text !== '');
  return imported.length > 0 && imported.every(({ isZero }) => isZero);
};

/** @returns why a row is not imported; undefined if it is */
export const whyLeftOut = (row: SheetRow, sheet: Sheet, invite: boolean): string | undefined => {
  if (row.isHidden) return 'hidden, or filtered out';
  if (isStruckThrough(row, sheet)) return 'struck through';
  const frameKind = frameKindOf(row, sheet, invite);
  if (frameKind) return frameKind;
  if (hasOnlyZeros(row, sheet)) return 'only formulas that give 0';
  return isCommentedOut(row, sheet) ? 'commented out' : undefined;
};

/** Refuses a row that may be a comment. */
export const requireMeant = (row: SheetRow, sheet: Sheet): void => {
  const first = textsOf(row).find(Boolean) ?? '';
  const customer = cellsOf('customer', row, sheet)[0]?.text ?? '';
  if (PERHAPS_COMMENT.test(first) || PERHAPS_COMMENT.test(customer) || PERHAPS_COMMENTED_NAME.test(customer))
    throw wrongUsage(
      `"${PERHAPS_COMMENT.test(first) ? first : customer}" may be a comment. To leave a row out, begin it with "# ". Otherwise remove the mark.`,
    );
};
