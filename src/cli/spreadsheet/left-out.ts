import { folded } from '../../kernel/folded.ts';
import { wrongUsage } from '../exit.ts';
import { score } from './columns.ts';
import { widthOf } from './data-rows.ts';
import { headingKey, meaningOf, wordsOf, type Field } from './headings.ts';
import type { Sheet } from './read-sheet.ts';
import { textsOf, type Cell, type SheetRow } from './table.ts';

/* Rows that are not imported: the headings, totals and footers of the list, and rows that the user has taken out. */

/** A formula without a stored result is shown as its text. */
const NUMBER_OR_FORMULA = /^(\d{0,5}|=(SUM|COUNTA?|SUBTOTAL)\(.*)$/i;
/** How many rows at the end of a list are looked at as a group. */
const LAST_ROWS = 5;

const cellsOf = (field: Field, { cells }: SheetRow, { columns }: Sheet): Cell[] =>
  cells.filter(({ text, isZero }, at) => columns[at]?.field === field && text !== '' && !isZero);

const firstTextOf = (row: SheetRow): string => textsOf(row).find(Boolean) ?? '';

const hasAddresses = ({ columns }: Sheet): boolean => columns.some(({ field }) => field === 'address');

const hasNoAddress = (row: SheetRow, sheet: Sheet): boolean =>
  cellsOf('address', row, sheet).every(
    ({ text }) => NUMBER_OR_FORMULA.test(text) || (beginsLikeTotal(text) && !/\w[.-]\w/.test(text)),
  );

/** Of headings in several rows, each row has only some, and groups in place of the others. */
const repeatsHeadings = (row: SheetRow, sheet: Sheet): boolean => {
  const filled = sheet.columns.flatMap((column, at) => {
    const key = headingKey(row.cells[at]?.text ?? '');
    return column.field && key !== '' ? [{ ...column, key }] : [];
  });
  return (
    filled.some(({ key, ownHeading }) => key === headingKey(ownHeading)) &&
    filled.every(({ key, heading }) => headingKey(heading).includes(key)) &&
    filled.some(({ field }) => field === (hasAddresses(sheet) ? 'address' : 'customer'))
  );
};

const rowsAbove = ({ line }: SheetRow, { rows }: Sheet): SheetRow[] => rows.filter((one) => one.line < line);

const countsRowsAbove = (row: SheetRow, sheet: Sheet): boolean =>
  wordsOf(textsOf(row).join(' ')).includes(String(rowsAbove(row, sheet).length));

/** Beside "Total", a number may be a count or a sum instead. */
const hasOwnNumber = (row: SheetRow, sheet: Sheet): boolean => {
  const numberIn = (one: SheetRow): number => Number(cellsOf('reference', one, sheet)[0]?.text ?? 0);
  const isNamed = cellsOf('customer', row, sheet).length > 0 && !isFooter(firstTextOf(row));
  const isDated = [textsOf(row).join(' '), cellsOf('reference', row, sheet)[0]?.text ?? ''].every(mayBeFooter);
  if (!isNamed || isDated || numberIn(row) === 0) return false;
  if (!saysOnlyTotal(firstTextOf(row))) return true;
  const above = rowsAbove(row, sheet);
  return !(numberIn(row) <= above.length || numberIn(row) === above.reduce((sum, one) => sum + numberIn(one), 0));
};

/** The rows from this one to the end of its list; null if there are many. */
const restFrom = (row: SheetRow, sheet: Sheet): SheetRow[] | null => {
  const at = sheet.rows.findIndex(({ line }) => line === row.line);
  const next = sheet.rows.slice(at, at + LAST_ROWS + 1);
  const end = next.findIndex((one) => repeatsHeadings(one, sheet));
  return end < 0 ? (next.length > LAST_ROWS ? null : next) : next.slice(0, end);
};

/** @param needsAddress whether a row without an address cannot be a customer, which could be called "Total" or "Soma" */
const isTotal = (row: SheetRow, sheet: Sheet, needsAddress: boolean): boolean => {
  const first = firstTextOf(row);
  if (!hasNoAddress(row, sheet)) return false;
  if (row.sumsUp) return true;
  if (!saysOnlyTotal(first) || hasOwnNumber(row, sheet)) return false;
  const isLast = restFrom(row, sheet)?.every((next) => hasNoAddress(next, sheet)) ?? false;
  return isLast && (needsAddress || first.includes(':') || countsRowsAbove(row, sheet));
};

/** @returns what the row is, if it is certainly about the list */
const frameKindOf = (row: SheetRow, sheet: Sheet, invite: boolean): string | undefined => {
  if (repeatsHeadings(row, sheet)) return 'the headings again';
  if (isTotal(row, sheet, hasAddresses(sheet) && !invite)) return 'a total';
  return hasNoAddress(row, sheet) && isFooter(firstTextOf(row)) ? 'a footer' : undefined;
};

/** Whether a row without an address or a number stands out at the end of its list. */
const isOddAtEnd = (row: SheetRow, sheet: Sheet): boolean => {
  const isOdd = (one: SheetRow): boolean =>
    [beginsLikeTotal, mayBeFooter].some((test) => test(firstTextOf(one))) && !hasOwnNumber(one, sheet);
  const hasNumbers = sheet.columns.some(({ field }) => field === 'reference');
  const rest = hasNumbers || isOdd(row) ? restFrom(row, sheet) : null;
  if (!rest?.every((one) => hasNoAddress(one, sheet) && (isOdd(one) || widthOf(one) === 1))) return false;
  if (rest.every(isOdd)) return true;
  const above = rowsAbove(row, sheet);
  return above.length > 1 && above.every((one) => hasOwnNumber(one, sheet));
};

/** Refuses a row that may be about the list, and may be a customer. */
export const requireNoFrame = (row: SheetRow, sheet: Sheet): void => {
  if (cellsOf('address', row, sheet).some(({ text }) => /\w[.:]\w/.test(text))) return;
  const customer = cellsOf('customer', row, sheet)[0]?.text ?? '';
  const meanings = textsOf(row).flatMap((text) => meaningOf(text) ?? []);
  if (score(meanings) > 1 || (hasNoAddress(row, sheet) && meaningOf(customer)?.field === 'customer'))
    throw wrongUsage('It has the headings of another table. Give each table a file or a worksheet of its own.');
  if (customer === '' || !hasNoAddress(row, sheet) || hasOwnNumber(row, sheet)) return;
  const isOddAnywhere = saysOnlyTotal(customer) || [customer, textsOf(row).join(' ')].some(mayBeFooter);
  if (!isOddAnywhere && !isOddAtEnd(row, sheet)) return;
  const cure = isOddAnywhere ? 'add it with "umpire invite"' : 'give it a Customer ID, or move it up';
  throw wrongUsage(
    `"${customer}" may be a total, a footer or a heading. To leave a row out, begin it with "# ". If it is a customer, ${cure}.`,
  );
};

/** What spreadsheets and people call the last row of a list. */
const TOTAL = new RegExp(
  `^(?:${[
    '(?:grand |sub-?|sous-)?tota(?:l|ls|le|les|li|al|lt)|sum|count|result|exported',
    '(?:gesamt|zwischen|end|teil)?(?:summe|ergebnis|anzahl)|gesamt|insgesamt|stand|exportiert',
    'nombre|somme|resultat|exporte|suma|soma|somma|summa|eindtotaal|i alt|yhteensa|kokku',
    'razem|celkem|celkom|spolu|soucet|osszeg|osszesen|vegosszeg|(?:genel )?toplam|ukupno|skupaj',
    'итого?|всего|общии итог|разом|усього|підсумок|общо|συνολο|集計|合計|総計|汇总|合计|总计',
    folded('요약|합계'),
  ].join('|')})(?![\\p{L}\\d])`,
  'u',
);

const ROWS =
  '(?:records?|rows?|items?|entries|results?|customers?|clients?|clusters?|nodes?|kunden|knoten|zeilen|eintrage|datensatze|lignes?|enregistrements?|resultats?)';
/** What may follow the word for a total. */
const FILLER = new RegExp(`^(?:\\d+|${ROWS}|of|on|at|am|vom|der|le|de|des|general|generale?|geral|complessivo)$`);
const PAGE = '(?:page|seite|pagina) \\d+(?:(?: (?:of|von|sur|de|di|van) | ?/ ?)\\d+)?';
const FOOTER = new RegExp(`^\\W*(?:${PAGE}|\\d+ ${ROWS}(?: (?:found|gefunden|trouvee?s?|exported|in total))?)\\W*$`);
const PERHAPS_FOOTER = new RegExp(
  `^\\W*(?:${[
    PAGE,
    `(?:showing |displaying )?[\\d\\s,.-]+(?:(?:of|to|von|bis|sur|a) \\d+ )*${ROWS}`,
    '\\d{1,4}[./-]\\d{1,2}[./-]\\d{1,4}',
    '(?:printed|generated|created|last updated|gedruckt|erstellt|imprime|genere)(?::| (?:on|at|by|am|von|le|par|\\d+))',
    'confidential|vertraulich|confidentiel|copyright|end of|number of|ende de[rs]|fin d[eu]',
  ].join('|')})(?![\\p{L}\\d])|^©|:$`,
  'u',
);

/** Also "Total Fitness Ltd". */
const beginsLikeTotal = (text: string): boolean => TOTAL.test(folded(text));

/** "Total", "Summe: 12" or "Exported on 2027-01-04". */
const saysOnlyTotal = (text: string): boolean =>
  beginsLikeTotal(text) &&
  wordsOf(folded(text).replace(TOTAL, '')).every((word) => FILLER.test(word) || TOTAL.test(word));

/** "Page 1 of 2" or "2 records found". */
const isFooter = (text: string): boolean => FOOTER.test(folded(text));

const mayBeFooter = (text: string): boolean => PERHAPS_FOOTER.test(folded(text));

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
  const first = firstTextOf(row);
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
  const first = firstTextOf(row);
  const customer = cellsOf('customer', row, sheet)[0]?.text ?? '';
  if (PERHAPS_COMMENT.test(first) || PERHAPS_COMMENT.test(customer) || PERHAPS_COMMENTED_NAME.test(customer))
    throw wrongUsage(
      `"${PERHAPS_COMMENT.test(first) ? first : customer}" may be a comment. To leave a row out, begin it with "# ". Otherwise remove the mark.`,
    );
};
