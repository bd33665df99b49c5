import { Stop, wrongUsage } from '../exit.ts';
import { hostLabel } from '../hosts/login.ts';
import { nameKey, type Wanted } from '../onboarding/records.ts';
import { requireClearColumns, type SheetColumn } from './columns.ts';
import { requireMeant, requireNoFrame, whyLeftOut } from './left-out.ts';
import type { Sheet } from './read-sheet.ts';
import { Remarks, type Remark } from './remarks.ts';
import type { SheetRow } from './table.ts';
import { wantedInRow, type Defaults } from './wanted-in-row.ts';

export interface Understood {
  /** One entry for each row that is not left out. */
  readonly wanted: readonly Wanted[];
  /** What was left out, or not taken literally. */
  readonly remarks: readonly string[];
}

const MOST_PROBLEMS = 20;

/** Something that two rows say differently. */
const contradictions = (all: readonly Wanted[]): string[] => {
  const said = new Map<string, { value: string; where: string }>();
  return all.flatMap(({ where, customer, reference, via, nodes }) => {
    const ref = reference && `${reference.system}:${reference.id}`;
    // Each customer has its own jump hosts, and the same private addresses behind them.
    const claims = (via ? [] : nodes).map((node) => [`${hostLabel(node)} belongs to`, customer]);
    if (ref) claims.push([`${ref} belongs to`, customer], [`the reference of "${nameKey(customer)}" is`, ref]);
    return claims.flatMap(([claim = '', value = '']) => {
      const earlier = said.getOrInsert(claim, { value, where });
      return nameKey(earlier.value) === nameKey(value)
        ? []
        : [`${where}: ${claim} "${value}" here, but "${earlier.value}" in ${earlier.where}.`];
    });
  });
};

const refusal = (problems: readonly string[]): Stop => {
  const more = problems.length > MOST_PROBLEMS ? [`… and ${problems.length - MOST_PROBLEMS} more.`] : [];
  return wrongUsage([...problems.slice(0, MOST_PROBLEMS), ...more, 'Nothing was imported.'].join('\n'));
};

/** @throws Stop with the problems of all rows, because a file is understood completely or not at all */
export const wantedClusters = (sheet: Sheet, defaults: Defaults): Understood => {
  requireClearColumns(sheet.columns, defaults.customer !== undefined);
  const wanted: Wanted[] = [];
  const remarks = new Remarks(sheet.unit);
  const problems = new Remarks(sheet.unit);
  let above: SheetRow | undefined;
  for (const row of sheet.rows) {
    const remark: Remark = (text) => remarks.add(row.line, text);
    const reason = whyLeftOut(row, sheet, defaults.invite ?? false);
    if (reason) {
      remark(`left out (${reason}).`);
      above = undefined;
      continue;
    }
    try {
      above = withoutDitto(row, above, sheet.columns, remark);
      requireMeant(above, sheet);
      requireNoFrame(above, sheet);
      wanted.push(wantedInRow(above, sheet, defaults, remark));
    } catch (thrown) {
      if (!(thrown instanceof Stop)) throw thrown;
      problems.add(row.line, thrown.message);
    }
  }
  const all = [...problems.sentences, ...contradictions(wanted)];
  if (all.length > 0) throw refusal(all);
  if (wanted.length === 0)
    throw wrongUsage([...remarks.sentences, 'The file has headings, but no rows to import.'].join('\n'));
  return { wanted, remarks: remarks.sentences };
};

const MARKS =
  /^[-–— ]{0,6}(["“”„‟″〃«»'‘’´`^↑⬆]( ?["“”„'‘’´`^])*|,,|\/\/(?= ?[-–—])|(?<=[-–—] ?)(\|\||II))[-–— ]{0,6}$/;
const WORDS =
  /^\(?(ditt?o|dto|do(?=\.)|idem|id(?=\.)|ibid|ebd|desgl|dgl|s\. ?o|w\. ?o|(siehe|wie) oben|same|(same as|as|see) above|(voir|comme) ci-dessus)\.?\)?$/i;

const isDitto = (text: string): boolean => text.length < 20 && (MARKS.test(text) || WORDS.test(text));

/**
 * Replaces ditto marks with what they stand for.
 * @param above the row before it, unless that is left out: then nobody can tell whether it is meant or the one before
 */
const withoutDitto = (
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
