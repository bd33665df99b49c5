import type { EntityTarget, FindOptionsWhere, ObjectLiteral, QueryDeepPartialEntity } from 'typeorm';
import type { Transaction } from './database.ts';

/** TypeORM compares each value's name with all others in the statement, so one statement for hundreds of rows takes far longer than many small ones. */
const ROWS_AT_ONCE = 10;

/**
 * Inserts whole rows. TypeORM's type for inserts is a deep partial that JSON columns do not fit; here every column is required and
 * type-checked.
 */
export const insertRows = async <T extends ObjectLiteral>(
  tx: Transaction,
  entity: EntityTarget<T>,
  ...rows: readonly T[]
): Promise<void> => {
  for (let first = 0; first < rows.length; first += ROWS_AT_ONCE) {
    const some = rows.slice(first, first + ROWS_AT_ONCE) as unknown as QueryDeepPartialEntity<T>[];
    // Every column is given, so there is nothing to read back.
    await tx.manager.createQueryBuilder().insert().into(entity).values(some).updateEntity(false).execute();
  }
};

/** Changes some columns of the matching rows, type-checked as well. */
export const updateRow = async <T extends ObjectLiteral>(
  tx: Transaction,
  entity: EntityTarget<T>,
  where: FindOptionsWhere<T>,
  change: Partial<T>,
): Promise<void> => {
  await tx.manager.update(entity, where, change);
};

/** Locks a row that is read in order to change it. SQLite needs no lock, because it has one writer at a time. */
export const lockIfShared = (tx: Transaction) =>
  tx.manager.connection.options.type === 'postgres' ? ({ lock: { mode: 'pessimistic_write' } } as const) : {};
