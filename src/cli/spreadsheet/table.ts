export interface Cell {
  readonly text: string;
  /** As a text file has it, where even a blank can be a letter of another encoding. */
  readonly raw?: string;
  /** Why the text cannot be used, as the end of a sentence about the cell. */
  readonly flaw?: string;
  readonly isStruck?: boolean;
  /** The rule that may strike it through. Umpire cannot tell whether it does. */
  readonly perhapsStruckBy?: string;
  /** A formula gives 0, as it does when it refers to an empty cell. */
  readonly isZero?: boolean;
  /** Where it leads, if it is a link. Empty if a formula decides that. */
  readonly link?: string;
  /** It only repeats the cell to its left, with which it is merged. */
  readonly isContinued?: boolean;
}

export interface SheetRow {
  readonly line: number;
  readonly cells: readonly Cell[];
  readonly isHidden?: boolean;
  /** It is the total row of a table, or has a formula that adds up the rows above it. */
  readonly sumsUp?: boolean;
}

/** The cells of a text file or of a worksheet, before they have a meaning. */
export interface SheetTable {
  /** What the user's editor counts. */
  readonly unit: 'line' | 'row';
  /** Without the empty ones. */
  readonly rows: readonly SheetRow[];
  readonly hiddenColumns?: ReadonlySet<number>;
  /** It has further columns, which were not read. */
  readonly isTooWide?: boolean;
}

/** Without the invisible characters and the no-break spaces that come with pasted text. */
export const clean = (text: string): string =>
  text
    .normalize('NFC')
    .replace(/[\u00ad\u200b\u200e\u200f\u2060\ufeff]/g, '')
    .replace(/[^\S\n]+/g, ' ')
    .trim();

export const textsOf = ({ cells }: SheetRow): string[] => cells.map(({ text }) => text);

const IP_ADDRESS = /\b\d{1,3}(\.\d{1,3}){3}\b|\b[\da-f]{4}(:[\da-f]{1,4}){0,6}::|\b([\da-f]{1,4}:){7}[\da-f]/i;

export const hasIpAddress = ({ cells }: Pick<SheetRow, 'cells'>): boolean =>
  cells.some(({ text }) => IP_ADDRESS.test(text));

export const isFilled = ({ cells }: SheetRow): boolean => cells.some(({ text }) => text !== '');
