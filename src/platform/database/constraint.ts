import { QueryFailedError } from 'typeorm';

/** SQLite's extended result code, or PostgreSQL's SQLSTATE (class 23: integrity constraint violation). */
const codeOf = (thrown: unknown): string => {
  if (!(thrown instanceof QueryFailedError)) return '';
  const driverError = thrown.driverError as { code?: unknown };
  return typeof driverError.code === 'string' ? driverError.code : '';
};

/**
 * SQLite enforces ON DELETE RESTRICT with an internal trigger (`fkey.c`, fkActionTrigger), hence that code. We have no other triggers.
 * PostgreSQL reports 23001 from version 18 on.
 */
const FOREIGN_KEY = ['SQLITE_CONSTRAINT_FOREIGNKEY', 'SQLITE_CONSTRAINT_TRIGGER', '23503', '23001'];

/** True if a row could not be deleted because others refer to it, or not inserted because it refers to a missing one. */
export const isForeignKeyViolation = (thrown: unknown): boolean => FOREIGN_KEY.includes(codeOf(thrown));

/** True if another row already has this unique value. */
export const isUniqueViolation = (thrown: unknown): boolean =>
  ['SQLITE_CONSTRAINT_UNIQUE', 'SQLITE_CONSTRAINT_PRIMARYKEY', '23505'].includes(codeOf(thrown));

/** SQLite's result code, and PostgreSQL's `disk_full`. */
const DISK_FULL: readonly unknown[] = ['SQLITE_FULL', '53100'];

/** TypeORM copies the driver's code to its own error, and statements that bypass TypeORM throw the driver's error. */
export const isDiskFull = (thrown: unknown): boolean =>
  thrown instanceof Error && 'code' in thrown && DISK_FULL.includes(thrown.code);

/** For work that checks and then inserts. If a parallel writer inserts the same row in between, the second attempt finds it. */
export const retryIfDuplicate = <T>(attempt: () => Promise<T>): Promise<T> =>
  attempt().catch((thrown: unknown) => {
    if (!isUniqueViolation(thrown)) throw thrown;
    return attempt();
  });
