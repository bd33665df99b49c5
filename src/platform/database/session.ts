import type { EntityManager } from 'typeorm';

/** A consistent place to read from. */
export interface Session {
  readonly manager: EntityManager;
}

/** A unit of work: all of it becomes durable, or none of it. */
export interface Transaction extends Session {
  /** Runs after the unit of work has been committed; not if it failed. */
  afterCommit(action: () => void): void;
  /** Runs at the end of the unit of work. If it throws, all of it is rolled back. */
  beforeCommit(action: () => Promise<void>): void;
}
