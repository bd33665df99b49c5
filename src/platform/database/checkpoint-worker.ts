import { parentPort, workerData } from 'node:worker_threads';
import Sqlite from 'better-sqlite3';
import { END } from './end-thread.ts';

/* Runs in its own thread, with its own connection. */
const { file } = workerData as { readonly file: string };
/** Nobody can write while the log is restarted. If a reader blocks that for longer, the next check tries again. */
const HOLD_UP_MS = 50;
const database = new Sqlite(file, { fileMustExist: true, timeout: HOLD_UP_MS });
database.pragma('synchronous = FULL');

interface Progress {
  readonly log: number;
  readonly checkpointed: number;
}

/** Each pass copies what was written during the one before, and so is shorter. */
const PASSES = 3;
/** Under constant writes the log never restarts by itself. From this many pages on, the writer is blocked for some milliseconds to restart it. */
const LARGE_PAGES = 8_000;

parentPort?.on('message', (order: 'checkpoint' | typeof END) => {
  if (order === END) {
    database.close();
    parentPort?.close();
    return;
  }
  let done: Progress | undefined;
  for (let pass = 1; pass <= PASSES; pass += 1) {
    [done] = database.pragma('wal_checkpoint(PASSIVE)') as readonly Progress[];
    if (!done || done.log === done.checkpointed) break;
  }
  if (done && done.log >= LARGE_PAGES) database.pragma('wal_checkpoint(RESTART)');
  parentPort?.postMessage('done');
});
