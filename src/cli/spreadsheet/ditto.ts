import { wrongUsage } from '../exit.ts';
import type { SheetColumn } from './columns.ts';
import type { Remark } from './remarks.ts';
import type { SheetRow } from './table.ts';

const MARKS =
  /^[-–— ]{0,6}(["“”„‟″〃«»'‘’´`^↑⬆]( ?["“”„'‘’´`^])*|,,|\/\/(?= ?[-–—])|(?<=[-–—] ?)(\|\||II))[-–— ]{0,6}$/;
const WORDS =
  /^\(?(ditt?o|dto|do(?=\.)|idem|id(?=\.)|ibid|ebd|desgl|dgl|s\. ?o|w\. ?o|(siehe|wie) oben|same|(same as|as|see) above|(voir|comme) ci-dessus)\.?\)?$/i;

const isDitto = (text: string): boolean => text.length < 20 && (MARKS.test(text) || WORDS.test(text));

/**
 * Replaces ditto marks with what they stand for.
 * @param above the row before it, unless that is left out: then nobody can tell whether it is meant or the one before
 */
export const withoutDitto = (
  row: SheetRow,
  above: SheetRow | undefined,
  columns: readonly SheetColumn[],
  remark: Remark,
): SheetRow => ({
  ...row,
  cells: row.cells.map((cell, at) => {
    const { field, heading = '' } = columns[at] ?? {};
    if (!field || !isDitto(cell.text)) return cell;
    const meant = above?.cells[at];
    if (!meant?.text)
      throw wrongUsage(
        `"${heading}" has a ditto mark (${cell.text}), but nothing is imported directly above it. Write the value.`,
      );
    remark(`the ditto mark in "${heading}" stands for the cell above.`);
    return meant;
  }),
});
