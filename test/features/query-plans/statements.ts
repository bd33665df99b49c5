import Sqlite from 'better-sqlite3';
import { AbstractLogger } from 'typeorm';
import { vi } from 'vitest';
import { COMMON_VALUES } from './history-tables.ts';

export interface Statement {
  readonly sql: string;
  readonly values: readonly unknown[];
  /** The request or the work that ran it first. */
  readonly cause: string;
}

const READS_ROWS = /^\s*(SELECT|WITH|UPDATE|DELETE)\b/;

/** Records the different statements that the service runs, through TypeORM or past it. */
export class Statements {
  private readonly recorded = new Map<string, Statement>();
  private cause = '';

  async during(work: () => Promise<unknown>): Promise<Statement[]> {
    this.recorded.clear();
    const spies = [...this.spyOnSqlite(), this.spyOnTypeOrm()];
    try {
      await work();
    } finally {
      for (const spy of spies) spy.mockRestore();
    }
    return [...this.recorded.values()];
  }

  /** Names the cause of the statements that follow. */
  causedBy(cause: string): void {
    this.cause = cause;
  }

  private add(sql: string, values: readonly unknown[] = []): void {
    // A plan that is good for a rare value may be bad for a common one.
    const key = [sql, ...values.filter((value) => COMMON_VALUES.includes(value))].join();
    if (READS_ROWS.test(sql) && !this.recorded.has(key)) this.recorded.set(key, { sql, values, cause: this.cause });
  }

  private spyOnSqlite(): { mockRestore(): void }[] {
    const empty = new Sqlite(':memory:');
    const prototype = Object.getPrototypeOf(empty.prepare('SELECT 1')) as Sqlite.Statement;
    empty.close();
    const add = this.add.bind(this);
    return (['all', 'get', 'run'] as const).map((method) => {
      const original = prototype[method];
      return vi.spyOn(prototype, method).mockImplementation(function (this: Sqlite.Statement, ...values: unknown[]) {
        add(this.source, values);
        return original.apply(this, values);
      });
    });
  }

  private spyOnTypeOrm(): { mockRestore(): void } {
    return vi.spyOn(AbstractLogger.prototype, 'logQuery').mockImplementation((sql, values, runner) => {
      if (runner?.connection.options.type === 'postgres') this.add(sql, values as unknown[]);
    });
  }
}
