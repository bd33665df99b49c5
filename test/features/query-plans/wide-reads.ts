import type { TestApp } from '../app.ts';
import { wideStepsOnPostgres } from './postgres-plans.ts';
import { wideStepsOnSqlite } from './sqlite-plans.ts';
import type { Statement } from './statements.ts';

/** The statements that may read a table of the history without an index. */
const ALLOWED: readonly RegExp[] = [
  // TypeORM's condition for an empty list. No row is read.
  /\b0=1\b/,
  // The check of readiness, which reads the last row of each table.
  /^SELECT \(SELECT max\(rowid\) FROM \w+\)(, \(SELECT max\(rowid\) FROM \w+\))*$/,
  // Only at the start, and deliveries are deleted after 30 days.
  /^UPDATE "deliveries" SET "claim"/,
  // The filter `scheduledTests`. Before its page is full it skips only the tests that ran as jobs, which few do any more.
  /"is_scheduled_test" AND state = 'done'\)+( AND \("jobs"\."id" < \S+\))? ORDER BY "jobs"\."id" DESC LIMIT \d+$/,
  // The same filter before some time, in the order of the index of times.
  /"is_scheduled_test" AND state = 'done'\) AND "r"\."created_at" < \S+ ORDER BY "r"\."created_at" DESC, "r"\."id" DESC LIMIT \d+$/,
  // The filter `expiresBefore`. An index finds the newest certificate that matches, and most of those before it match too.
  /SELECT MAX\(id \|\| ''\) FROM certificates WHERE not_after </,
];

/** Those of the statements that may read a whole table of the history, each with its cause and the steps that do. */
export const wideReads = ({ config, database }: TestApp, statements: readonly Statement[]): Promise<string[]> =>
  database.write(async ({ manager }) => {
    const wideSteps = config.databaseUrl === null ? wideStepsOnSqlite : wideStepsOnPostgres;
    const found: string[] = [];
    for (const statement of statements.filter(({ sql }) => !ALLOWED.some((allowed) => allowed.test(sql)))) {
      const steps = await wideSteps(manager, statement);
      const rest = statement.sql.replace(/^SELECT .*? FROM/s, 'SELECT … FROM').replaceAll('"', '');
      if (steps.length > 0) found.push(`${statement.cause}: ${steps.join(', ')}: ${rest}`);
    }
    return found;
  });
