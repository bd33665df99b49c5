import type { EntityManager } from 'typeorm';
import type { Bound } from './prepared.ts';

/** Scrapes and pictures of the whole fleet take the slow lane, so that no list waits behind them. */
export type Lane = 'fast' | 'slow';

/** Runs long reads without blocking the thread that answers requests. */
export interface LongReads {
  /** Whether this statement was slow before. */
  isLong(sql: string): boolean;
  took(sql: string, ms: number, lane: Lane): void;
  read(sql: string, values: readonly Bound[], lane: Lane): Promise<unknown[]>;
}

/** A consistent place to read from. */
export interface Session {
  readonly manager: EntityManager;
  /** Runs long reads on SQLite (`rowsAside`). Not in a transaction: another connection cannot see its uncommitted rows. */
  readonly aside?: LongReads | undefined;
}

/** A unit of work: all of it becomes durable, or none of it. */
export interface Transaction extends Session {
  /** Runs after the unit of work has been committed; not if it failed. */
  afterCommit(action: () => void): void;
  /** Runs at the end of the unit of work. If it throws, all of it is rolled back. */
  beforeCommit(action: () => Promise<void>): void;
}
