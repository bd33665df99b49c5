import { once } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { ReportDocument, Row, Table } from '../rules/document.ts';
import { MAX_ROWS_DRAWN } from './draw-table.ts';

const WORKER = new URL(`./pdf-worker.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url);
/** Copying these to the thread takes less than a millisecond. */
const ROWS_PER_MESSAGE = 200;
/** Far more than the longest report takes. */
const TIMEOUT_MS = 300_000;
/** Long enough for the next of a series of reports. */
const WAIT_MS = 30_000;

/** First the report without its rows, then the rows, then `draw`. */
export type ToPdfThread =
  | { readonly kind: 'report'; readonly report: ReportDocument }
  | { readonly kind: 'rows'; readonly table: number; readonly rows: readonly Row[] }
  | { readonly kind: 'draw' };

/**
 * Draws a PDF in its own thread, because layout takes seconds and would block requests.
 * @param signal stops the thread
 */
export const drawInThread = async (report: ReportDocument, signal: AbortSignal): Promise<Uint8Array> => {
  const worker = takeWorker();
  try {
    const answer = answerOf(worker, AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]));
    // Awaited below. Without this, a failure while rows are being sent would be an unhandled rejection.
    answer.catch(() => undefined);
    await send(worker, report);
    const bytes = await answer;
    putBack(worker);
    return bytes;
  } catch (thrown) {
    await worker.terminate();
    throw thrown;
  }
};

/** Threads that wait for the next report, with the timers that end them. Starting one costs far more than drawing a page. */
const waiting = new Map<Worker, NodeJS.Timeout>();

const takeWorker = (): Worker => {
  const [worker = new Worker(WORKER)] = waiting.keys();
  clearTimeout(waiting.get(worker));
  waiting.delete(worker);
  worker.ref();
  return worker;
};

const putBack = (worker: Worker): void => {
  const end = (): void => {
    waiting.delete(worker);
    void worker.terminate();
  };
  worker.unref();
  waiting.set(worker, setTimeout(end, WAIT_MS).unref());
};

const send = async (worker: Worker, report: ReportDocument): Promise<void> => {
  const post = (message: ToPdfThread): void => worker.postMessage(message);
  const bare = report.tables.map((table): Table => ({ ...table, rows: [], rowCount: table.rows.length }));
  post({ kind: 'report', report: { ...report, tables: bare } });
  for (const [table, { rows }] of report.tables.entries())
    for (let from = 0; from < Math.min(rows.length, MAX_ROWS_DRAWN); from += ROWS_PER_MESSAGE) {
      post({ kind: 'rows', table, rows: rows.slice(from, Math.min(from + ROWS_PER_MESSAGE, MAX_ROWS_DRAWN)) });
      await turn();
    }
  post({ kind: 'draw' });
};

const answerOf = async (worker: Worker, signal: AbortSignal): Promise<Uint8Array> => {
  try {
    // It also rejects on the thread's `error` event.
    const [bytes] = (await once(worker, 'message', { signal })) as [Uint8Array];
    return bytes;
  } catch (thrown) {
    signal.throwIfAborted();
    throw thrown;
  }
};
