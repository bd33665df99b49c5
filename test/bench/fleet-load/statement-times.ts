import Sqlite from 'better-sqlite3';

interface Statement {
  run(...values: unknown[]): unknown;
  all(...values: unknown[]): unknown;
  get(...values: unknown[]): unknown;
}
interface Prototype {
  prepare(sql: string): Statement;
}

const LONG_MS = 20;

interface Spent {
  readonly ms: number;
  readonly count: number;
  readonly maxMs: number;
  /** How many of them took longer than 20 ms. */
  readonly long: number;
}
export interface StatementTime extends Spent {
  readonly sql: string;
}

export interface StatementCounts {
  readonly statements: number;
  readonly commits: number;
}

const keyOf = (sql: string): string =>
  sql
    .replace(/^SELECT .*? FROM /s, 'SELECT … FROM ')
    .replace(/\?(, ?\?)+/g, '?…')
    .slice(0, 200);

/** How long the statements of this process have taken, by their text without the columns and values. */
export class StatementTimes {
  private readonly spent = new Map<string, Spent>();

  /** Listens to every connection; to be called before the first is opened. */
  listen(): void {
    const prototype = Sqlite.prototype as unknown as Prototype;
    const prepare = Reflect.get<Prototype, 'prepare'>(prototype, 'prepare');
    const note = (key: string, ms: number): void => this.note(key, ms);
    prototype.prepare = function (sql) {
      const statement = prepare.call(this, sql);
      const key = keyOf(sql);
      for (const method of ['run', 'all', 'get'] as const) {
        const original = statement[method].bind(statement);
        statement[method] = (...values: unknown[]) => {
          const begun = performance.now();
          try {
            return original(...values);
          } finally {
            note(key, performance.now() - begun);
          }
        };
      }
      return statement;
    };
  }

  clear(): void {
    this.spent.clear();
  }

  /** Those with the highest total time. */
  longest(count: number): readonly StatementTime[] {
    return [...this.spent]
      .toSorted(([, a], [, b]) => b.ms - a.ms)
      .slice(0, count)
      .map(([sql, spent]) => ({ sql, ...spent, ms: Math.round(spent.ms), maxMs: Math.round(spent.maxMs) }));
  }

  counts(): StatementCounts {
    const statements = [...this.spent.values()].reduce((sum, { count }) => sum + count, 0);
    return { statements, commits: this.spent.get('COMMIT')?.count ?? 0 };
  }

  private note(key: string, ms: number): void {
    const known = this.spent.get(key) ?? { ms: 0, count: 0, maxMs: 0, long: 0 };
    this.spent.set(key, {
      ms: known.ms + ms,
      count: known.count + 1,
      maxMs: Math.max(known.maxMs, ms),
      long: known.long + (ms > LONG_MS ? 1 : 0),
    });
  }
}
