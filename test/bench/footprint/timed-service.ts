import Sqlite from 'better-sqlite3';
import { loadService } from '../../e2e/internals.ts';

/* The built service, which answers each message with its longest statement since the previous one. */

export interface Statement {
  readonly sql: string;
  readonly ms: number;
}

const NONE: Statement = { sql: '', ms: 0 };
let longest = NONE;

/** In processor time, which other work on the machine does not lengthen. */
const nowMs = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
};

const prototype = Object.getPrototypeOf(new Sqlite(':memory:').prepare('SELECT 1')) as Sqlite.Statement;
for (const name of ['run', 'all', 'get'] as const) {
  const original: (...values: unknown[]) => unknown = Reflect.get(prototype, name);
  Reflect.set(prototype, name, function (this: Sqlite.Statement, ...values: unknown[]): unknown {
    const begun = nowMs();
    const result = original.apply(this, values);
    const ms = nowMs() - begun;
    if (ms > longest.ms) longest = { sql: this.source.replace(/^SELECT .*? FROM /s, 'SELECT … FROM '), ms };
    return result;
  });
}

process.on('message', () => {
  process.send?.(longest);
  longest = NONE;
});
await import(new URL('../../../dist/src/main.js', import.meta.url).href);
// The service removes old rows only once its clock has been steady for a long time. A benchmark cannot wait for that.
(await loadService()).SystemClock.prototype.isSteady = (): boolean => true;
