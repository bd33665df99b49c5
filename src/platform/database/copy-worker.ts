import { workerData } from 'node:worker_threads';
import Sqlite from 'better-sqlite3';

/* The thread of `copyFileTo`. */
const { path, target } = workerData as { readonly path: string; readonly target: string };
let file: Sqlite.Database | undefined;
try {
  file = new Sqlite(path, { fileMustExist: true, readonly: true });
  file.prepare('VACUUM INTO ?').run(target);
} catch (thrown) {
  // The driver's own class of errors would reach the other thread without its message.
  throw new Error((thrown as Error).message, { cause: thrown });
} finally {
  file?.close();
}
