import { meaningOf, withoutBrackets } from './headings.ts';
import { hasIpAddress, textsOf, type SheetRow } from './table.ts';

/* Headings are printed, and data can hold passwords. So a row that may be data must never count as the headings. */

/** "pve1", "Server" and "SSH" are headings of addresses, but also the name, the type and the protocol of a host. */
const SINGLE_WORD = /^(?!ip|.*(ip\d*$|add?r|name|fqdn|url))[\w-]+$/i;
const LOGIN = /\broot\b|\w@\w|\b[a-z][\w-]+\.[a-z]{2,}\b/;
const HOST = /^root@|^(\w+@)?[a-z][\w-]*(\d|(\.[\w-]+)+)(:\d+)?$/i;
/** A web site, or a mail address. */
const NO_HOST = /^www\.|^(?!root@)\w+@/i;
const SECRET = /passw|kennwort|mot de passe|secret|^pwd?$/i;

export const widthOf = ({ cells }: SheetRow): number =>
  cells.filter(({ text, isContinued }) => text && !isContinued).length;

export const hasLogin = (row: SheetRow): boolean => textsOf(row).some((text) => LOGIN.test(text) && !meaningOf(text));

/** A heading may give an example in brackets. */
const hasOwnIpAddress = (row: SheetRow): boolean =>
  hasIpAddress({ ...row, cells: row.cells.map(({ text }) => ({ text: withoutBrackets(text) })) });

const isClearHeading = (text: string): boolean => {
  const field = meaningOf(text)?.field;
  return field === 'customer' || (field === 'address' && !SINGLE_WORD.test(text));
};

/** @returns `perhaps` if nothing in the row tells, but a row above it is wide enough to be its headings */
export const isData = (
  row: SheetRow,
  rows: readonly SheetRow[],
  isChosen: (at: number) => boolean = () => false,
): 'yes' | 'perhaps' | 'no' => {
  if (hasOwnIpAddress(row)) return 'yes';
  if (textsOf(row).some((text, at) => isClearHeading(text) || (text !== '' && isChosen(at)))) return 'no';
  const above = rows.filter(({ line }) => line < row.line);
  const hasSecret = (upper: SheetRow): boolean =>
    textsOf(upper).some((text, at) => SECRET.test(text) && row.cells[at]?.text);
  if (hasLogin(row) || above.some(hasSecret)) return 'yes';
  return above.some((upper) => widthOf(upper) >= Math.max(2, widthOf(row))) ? 'perhaps' : 'no';
};

/** Whether a column that is not imported may have addresses, under a heading that is not understood. */
export const mayHaveAddresses = (rows: readonly SheetRow[], isImported: (at: number) => boolean): boolean =>
  rows.some(
    (row) =>
      hasIpAddress(row) || textsOf(row).some((text, at) => !isImported(at) && HOST.test(text) && !NO_HOST.test(text)),
  );

/** For a list without a heading for addresses: its first row that is no title, if data follows and it has no name such as "pve1". */
export const unknownHeadingsOf = (rows: readonly SheetRow[]): string[] => {
  const first = rows.find((row) => widthOf(row) > 1);
  if (!first || isData(first, rows) !== 'no' || !rows.some((row) => isData(row, rows) === 'yes')) return [];
  return textsOf(first).some((text) => /^\S+\d$/.test(text)) ? [] : textsOf(first).filter(Boolean);
};
