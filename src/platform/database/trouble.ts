import { QueryFailedError, QueryRunnerAlreadyReleasedError, QueryRunnerProviderAlreadyReleasedError } from 'typeorm';
import type { DatabaseTrouble } from '../../kernel/findings/service.ts';

/** The pool has no connection to PostgreSQL, and could not open one. */
export class NoConnection extends Error {
  constructor(cause: Error) {
    super(`no connection to PostgreSQL: ${cause.message}`, { cause });
  }
}

/** SQLite's result codes, and PostgreSQL's SQLSTATEs. A statement that waits for a lock there ends with 57014, like a slow one. */
const CODES: readonly (readonly [DatabaseTrouble, RegExp])[] = [
  ['away', /^(08...|53[23]00|57014|57P0.)$/],
  ['locked', /^(SQLITE_BUSY.*|55P03)$/],
  ['read-only', /^(SQLITE_READONLY.*|25006)$/],
  ['unreadable', /^(SQLITE_(IOERR|CANTOPEN).*|58030|58P01)$/],
  ['damaged', /^(SQLITE_(CORRUPT|NOTADB).*|XX00[12])$/],
];

/** `pg` gives these errors no code. */
const BROKEN_CONNECTION = /^(Connection terminated|Client .* is not queryable|Query read timeout)/;

const hasLostConnection = (thrown: Error): boolean =>
  thrown instanceof NoConnection ||
  // TypeORM releases a connection that breaks between two statements of a transaction.
  thrown instanceof QueryRunnerAlreadyReleasedError ||
  thrown instanceof QueryRunnerProviderAlreadyReleasedError ||
  (thrown instanceof QueryFailedError && ('syscall' in thrown || BROKEN_CONNECTION.test(thrown.message)));

/** What is wrong with the database itself, or null if the error has another cause. */
export const troubleOf = (thrown: unknown): DatabaseTrouble | null => {
  if (!(thrown instanceof Error)) return null;
  if (hasLostConnection(thrown)) return 'away';
  const code = 'code' in thrown ? String(thrown.code) : '';
  return CODES.find(([, codes]) => codes.test(code))?.[0] ?? null;
};
