import { statSync } from 'node:fs';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { Stop, wrongUsage } from '../exit.ts';
import { readInput } from '../read-input.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { oneLine } from '../terminal/text.ts';
import type { SheetColumn } from './columns.ts';
import { requireSmallFile } from './file-kinds.ts';
import { readSheet, type SheetFlags } from './read-sheet.ts';
import { wantedClusters } from './wanted-clusters.ts';
import type { Defaults } from './wanted-in-row.ts';
import type { Wanted } from '../onboarding/records.ts';

const MAX_MIB = 400;
/** Of processor time, so that a busy machine refuses no more than an idle one. */
const MAX_SECONDS = 10;
const CHECK_EVERY_MS = 20;

const tooCostly = (limit: string): Stop =>
  wrongUsage(`Reading the file takes more than ${limit}. Copy the values of the list into a new file.`);

const exceededLimit = (since: NodeJS.CpuUsage): string | null => {
  if (process.memoryUsage.rss() > MAX_MIB * 2 ** 20) return `${MAX_MIB} MiB of memory`;
  const { user, system } = process.cpuUsage(since);
  return user + system > MAX_SECONDS * 1e6 ? `${MAX_SECONDS} s of processor time` : null;
};

/**
 * Reads the clusters in a file, and tells the user all that was decided on the way. The parts of a workbook can refer to each other any
 * number of times, so its size does not limit the work. That is therefore done by a thread that can be ended; see `main.ts`.
 */
export const readClusters = async (
  terminal: Terminal,
  file: string,
  flags: Task['flags'],
): Promise<readonly Wanted[]> => {
  if (file !== '-') requireSmallFile(statSync(file).size);
  const workerData: Task = { bytes: readInput(file), flags };
  const since = process.cpuUsage();
  // With a limit of its own, V8 collects garbage earlier.
  const thread = new Worker(process.argv[1] ?? '', { workerData, resourceLimits: { maxOldGenerationSizeMb: MAX_MIB } });
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise((resolve, reject) => {
      timer = setInterval(() => {
        const limit = exceededLimit(since);
        if (limit !== null) reject(tooCostly(limit));
      }, CHECK_EVERY_MS);
      thread.on('message', (message: Message) => {
        if ('note' in message) terminal.say(oneLine(message.note));
        else if ('wanted' in message) resolve(message.wanted);
        else reject(wrongUsage(message.refusal));
      });
      thread.once('error', (thrown: NodeJS.ErrnoException) =>
        reject(thrown.code === 'ERR_WORKER_OUT_OF_MEMORY' ? tooCostly(`${MAX_MIB} MiB of memory`) : thrown),
      );
    });
  } finally {
    clearInterval(timer);
    await thread.terminate();
  }
};

interface Task {
  readonly bytes: Uint8Array;
  readonly flags: SheetFlags & Defaults;
}

/** Any number of notes for the user, and then the clusters or a refusal. */
type Message = { readonly note: string } | { readonly wanted: readonly Wanted[] } | { readonly refusal: string };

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
