import { parentPort } from 'node:worker_threads';
import type { ReportDocument, Row } from '../rules/document.ts';
import { drawReport } from './draw-report.ts';
import type { ToPdfThread } from './pdf-thread.ts';

let report: ReportDocument | null = null;
const rows: Row[][] = [];

/** A rejection ends this thread, and reaches the main thread as the worker's `error` event. */
const draw = async (): Promise<void> => {
  if (report === null) throw new Error('there is no report to draw');
  const tables = report.tables.map((table, index) => ({ ...table, rows: rows[index] ?? [] }));
  rows.length = 0;
  // A copy, because a small Buffer shares its memory with others and cannot be transferred.
  const bytes = Uint8Array.from(await drawReport({ ...report, tables }));
  parentPort?.postMessage(bytes, [bytes.buffer]);
};

parentPort?.on('message', (message: ToPdfThread) => {
  if (message.kind === 'report') report = message.report;
  else if (message.kind === 'rows') (rows[message.table] ??= []).push(...message.rows);
  else void draw();
});
