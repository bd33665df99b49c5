import { parentPort, workerData } from 'node:worker_threads';
import { Stop } from '../exit.ts';
import type { Wanted } from '../onboarding/survey.ts';
import type { SheetColumn } from './columns.ts';
import { readSheet, type SheetFlags } from './read-sheet.ts';
import { wantedClusters } from './wanted-clusters.ts';
import type { Defaults } from './wanted-in-row.ts';

export interface Task {
  readonly bytes: Uint8Array;
  readonly flags: SheetFlags & Defaults;
}

/** Any number of notes for the user, and then the clusters or a refusal. */
export type Message = { readonly note: string } | { readonly wanted: readonly Wanted[] } | { readonly refusal: string };

const send = (message: Message): void => parentPort?.postMessage(message);

const meaningText = ({ heading, field, doubt }: SheetColumn): string =>
  `"${heading}" ${field ? `${doubt ? 'may be' : 'is'} the ${field}` : 'is ignored'}`;

/** What the thread of `readClusters` does. */
export const readInThread = async (): Promise<void> => {
  const { bytes, flags } = workerData as Task;
  try {
    const sheet = await readSheet(bytes, flags);
    const named = sheet.columns.filter(({ heading }) => heading !== '');
    for (const note of [...sheet.notes, `Columns: ${named.map(meaningText).join(', ')}.`]) send({ note });
    const { wanted, remarks } = wantedClusters(sheet, flags);
    for (const note of remarks) send({ note });
    send({ wanted });
  } catch (thrown) {
    if (!(thrown instanceof Stop)) throw thrown;
    send({ refusal: thrown.message });
  }
};
