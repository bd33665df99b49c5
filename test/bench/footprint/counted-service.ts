import Sqlite from 'better-sqlite3';
import pg from 'pg';
import type { Counts } from './processes.ts';
import './steady-clock.ts';

/* The built service, which answers each message with what it has done since the previous one. Unlike `watched-service.ts`, it adds no timer. */
type Method = (this: object, ...args: unknown[]) => unknown;

const files = new Set<Sqlite.Database>();
const CHANGED_TABLE = /^\s*(?:INSERT INTO|UPDATE|DELETE FROM) "?(\w+)/;
const NONE = { sql: '', ms: 0 };
let statements = 0;
let longest = NONE;
let changedTables: string[] = [];
let before = { cpuMs: 0, rows: 0 };

const msOf = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;

const wrap = (prototype: object, name: string, around: (self: object, call: () => unknown) => unknown): void => {
  const original = Reflect.get(prototype, name) as Method;
  const wrapped: Method = function (...args) {
    return around(this, () => original.apply(this, args));
  };
  Reflect.set(prototype, name, wrapped);
};

/** In processor time, which other work on the machine does not lengthen. */
const timed = (self: object, call: () => unknown): unknown => {
  const { database, source } = self as Sqlite.Statement;
  const begun = msOf(process.threadCpuUsage());
  try {
    return call();
  } finally {
    const ms = msOf(process.threadCpuUsage()) - begun;
    files.add(database);
    statements += 1;
    if (ms > longest.ms) longest = { sql: source.replace(/^SELECT .*? FROM /s, 'SELECT … FROM '), ms };
  }
};

const noteChange = (self: object, call: () => unknown): unknown => {
  const result = call() as Sqlite.RunResult;
  const table = CHANGED_TABLE.exec((self as Sqlite.Statement).source)?.[1];
  if (table !== undefined && result.changes > 0) changedTables.push(table);
  return result;
};

const sqliteStatement = Object.getPrototypeOf(new Sqlite(':memory:').prepare('SELECT 1')) as object;
for (const name of ['run', 'all', 'get']) wrap(sqliteStatement, name, timed);
wrap(sqliteStatement, 'run', noteChange);
wrap(pg.Client.prototype, 'query', (_client, call) => {
  statements += 1;
  return call();
});

const changedRows = (): number =>
  [...files]
    .filter(({ open }) => open)
    .reduce((sum, file) => sum + Number(file.prepare('SELECT total_changes()').pluck().get()), 0);

process.on('message', () => {
  const now = { cpuMs: msOf(process.cpuUsage()), rows: changedRows() };
  const counts: Counts = {
    cpuMs: now.cpuMs - before.cpuMs,
    rows: now.rows - before.rows,
    statements,
    longest,
    changedTables,
  };
  process.send?.(counts);
  [before, statements, longest, changedTables] = [now, 0, NONE, []];
});
await import(new URL('../../../dist/src/main.js', import.meta.url).href);
