import { warning } from '../../kernel/finding.ts';
import type { Clock } from '../../kernel/time.ts';
import type { ManagedQueue, QueueReport } from './queue.ts';
import { MemoryQueue } from './memory-queue.ts';

export interface QueuePlace {
  /** `redis://…`, or null. */
  readonly redisUrl: string | null;
  /** `postgres://…`, or null. */
  readonly databaseUrl: string | null;
  /** Whether this process relies on others to do the work, or others on it. */
  readonly isShared: boolean;
  readonly clock: Clock;
}

/**
 * Opens the queue in Redis if there is one, otherwise in PostgreSQL, otherwise in memory. BullMQ and the drivers are loaded only where
 * they are used.
 * @throws DatabaseUnfitForQueue, or what the database throws when it cannot be reached
 */
export const openQueue = async (place: QueuePlace, report: QueueReport): Promise<ManagedQueue> => {
  const { redisUrl, databaseUrl, clock } = place;
  if (redisUrl === null && databaseUrl === null) return new MemoryQueue(report);
  const { BullWorkQueue } = await import('./bull-queue.ts');
  if (redisUrl !== null) {
    const { bullOnRedis } = await import('./bull-on-redis.ts');
    return new BullWorkQueue({ bull: bullOnRedis(redisUrl), clock, report });
  }
  const { bullOnPostgres, DatabaseUnfitForQueue } = await import('./bull-on-postgres.ts');
  try {
    return new BullWorkQueue({ bull: await bullOnPostgres(databaseUrl ?? ''), clock, report });
  } catch (failure) {
    // A process that does everything itself works without a shared queue.
    if (place.isShared || !(failure instanceof DatabaseUnfitForQueue)) throw failure;
    report(warning('queue_not_shared', 'queue', { detail: failure.message }));
    return new MemoryQueue(report);
  }
};
