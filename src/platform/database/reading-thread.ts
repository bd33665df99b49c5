import { parentPort, workerData } from 'node:worker_threads';
import Sqlite from 'better-sqlite3';
import { END } from './end-thread.ts';
import type { Bound } from './prepared.ts';

/** A statement with its values, and a number to match the answer. */
export interface Question {
  readonly number: number;
  readonly sql: string;
  readonly values: readonly Bound[];
}
export interface Result {
  readonly rows: unknown[];
  /** How long the statement took. */
  readonly ms: number;
}
export type Answer = { readonly number: number } & (Result | { readonly failure: string });

/* Runs in its own thread, with its own connection. */
const { file } = workerData as { readonly file: string };
const database = new Sqlite(file, { fileMustExist: true, readonly: true });
const statements = new Map<string, Sqlite.Statement<Bound[]>>();

const answer = ({ number, sql, values }: Question): Answer => {
  const begun = performance.now();
  try {
    const statement = statements.get(sql) ?? database.prepare<Bound[]>(sql);
    statements.set(sql, statement);
    if (!statement.reader) statement.run(...values);
    const rows = statement.reader ? statement.all(...values) : [];
    return { number, rows, ms: performance.now() - begun };
  } catch (thrown) {
    return { number, failure: thrown instanceof Error ? thrown.message : String(thrown) };
  }
};

parentPort?.on('message', (question: Question | typeof END) => {
  if (question !== END) return parentPort?.postMessage(answer(question));
  database.close();
  parentPort?.close();
});
