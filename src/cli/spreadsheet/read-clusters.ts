import { statSync } from 'node:fs';
import type { Wanted } from '../onboarding/survey.ts';
import { readInput } from '../read-input.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { oneLine } from '../terminal/text.ts';
import type { Column } from './columns.ts';
import { requireSmallFile } from './file-kinds.ts';
import { readSheet, type SheetFlags } from './read-sheet.ts';
import { wantedClusters } from './wanted-clusters.ts';
import type { Defaults } from './wanted-in-row.ts';

const meaningText = ({ heading, field, doubt }: Column): string =>
  `"${heading}" ${field ? `${doubt ? 'may be' : 'is'} the ${field}` : 'is ignored'}`;

/** Reads the clusters in a file, and tells the user all that was decided on the way. */
export const readClusters = async (
  terminal: Terminal,
  file: string,
  flags: SheetFlags & Defaults,
): Promise<readonly Wanted[]> => {
  if (file !== '-') requireSmallFile(statSync(file).size);
  const sheet = await readSheet(readInput(file), flags);
  const named = sheet.columns.filter(({ heading }) => heading !== '');
  for (const note of [...sheet.notes, `Columns: ${named.map(meaningText).join(', ')}.`]) terminal.say(oneLine(note));
  const { wanted, remarks } = wantedClusters(sheet, flags);
  for (const remark of remarks) terminal.say(oneLine(remark));
  return wanted;
};
