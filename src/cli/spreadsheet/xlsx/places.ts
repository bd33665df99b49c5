import { damaged } from './xml.ts';

/** Both count from 0. */
export interface CellPosition {
  readonly row: number;
  readonly column: number;
}

export interface Range {
  readonly first: CellPosition;
  readonly last: CellPosition;
}

const ALL_ROWS = 1_048_576;
const ALL_COLUMNS = 16_384;

export const columnNumber = (letters: string): number =>
  Array.from(letters.toUpperCase()).reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** @param open for what "A" or "1" leaves open, as the end of a range */
export const placeIn = (text: string, open?: CellPosition): CellPosition => {
  const [, letters, digits] = /^\$?([A-Z]{1,3})?\$?([1-9]\d{0,6})?$/i.exec(text) ?? [];
  const row = digits ? Number(digits) - 1 : open?.row;
  const column = letters ? columnNumber(letters) : open?.column;
  if (row === undefined || column === undefined || !(letters || digits)) throw damaged();
  return { row, column };
};

/** "A1", "A1:C3", "A:C" or "1:3". */
export const rangeIn = (text = ''): Range => {
  const [from = '', to = from] = text.split(':');
  const [a, b] = [placeIn(from, { row: 0, column: 0 }), placeIn(to, { row: ALL_ROWS - 1, column: ALL_COLUMNS - 1 })];
  return {
    first: { row: Math.min(a.row, b.row), column: Math.min(a.column, b.column) },
    last: { row: Math.max(a.row, b.row), column: Math.max(a.column, b.column) },
  };
};

export const isIn = ({ first, last }: Range, { row, column }: CellPosition): boolean =>
  row >= first.row && row <= last.row && column >= first.column && column <= last.column;
