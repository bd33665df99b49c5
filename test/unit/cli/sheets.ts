import { readSheet, type SheetFlags } from '../../../src/cli/spreadsheet/read-sheet.ts';
import { wantedClusters, type Understood } from '../../../src/cli/spreadsheet/wanted-clusters.ts';
import type { Defaults } from '../../../src/cli/spreadsheet/wanted-in-row.ts';

type Flags = SheetFlags & Partial<Defaults>;

/** Its remarks are all that the user is told besides the columns. */
export const understood = async (file: string | Uint8Array, flags: Flags = {}): Promise<Understood> => {
  const sheet = await readSheet(typeof file === 'string' ? Buffer.from(file) : file, flags);
  const { wanted, remarks } = wantedClusters(sheet, { refSystem: 'psa', ...flags });
  return { wanted, remarks: [...sheet.notes, ...remarks] };
};

export const linesOf = ({ wanted }: Understood): string[] =>
  wanted.map(({ customer, reference, name, nodes }) =>
    [customer, reference?.id, name, ...nodes.map(({ user, address, sshPort }) => `${user ?? ''}@${address}:${sshPort}`)]
      .filter(Boolean)
      .join(' | '),
  );

export const read = async (file: string | Uint8Array, flags?: Flags): Promise<string[]> =>
  linesOf(await understood(file, flags));
