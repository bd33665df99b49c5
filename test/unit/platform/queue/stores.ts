import { join } from 'node:path';
import type { Finding } from '../../../../src/kernel/finding.ts';
import { SystemClock } from '../../../../src/platform/clock/clock.ts';
import { bullOnPostgres } from '../../../../src/platform/queue/bull-on-postgres.ts';
import { bullOnRedis } from '../../../../src/platform/queue/bull-on-redis.ts';
import { BullWorkQueue } from '../../../../src/platform/queue/bull-queue.ts';
import type { ManagedQueue, QueueReport } from '../../../../src/platform/queue/queue.ts';
import { MemoryQueue } from '../../../../src/platform/queue/memory-queue.ts';
import { PostgresServer } from '../postgres-server.ts';
import { Gate } from './gate.ts';
import { RedisServer } from './redis-server.ts';

/** One empty store for one test. */
export interface Store {
  open(report: QueueReport, lockMs: number): Promise<ManagedQueue>;
  end(): Promise<void>;
}

/** A store that several processes use at once. */
export interface SharedStore extends Store {
  /** Its URL. */
  readonly place: string;
  readonly gate: Gate;
  /** Forgets everything. */
  lose(): Promise<void>;
}

/** A busy machine may let the short lock expire, and the work then runs twice. It is for tests that wait for a lock to end. */
export const SHORT_LOCK_MS = 3_000;
const LONG_LOCK_MS = 60_000;

/** Opens the queue at a URL. It notices expired locks and lost schedules soon. */
export const openAt = async (place: string, report: QueueReport, lockMs: number): Promise<ManagedQueue> => {
  const bull = place.startsWith('postgres:') ? await bullOnPostgres(place) : bullOnRedis(place);
  const timings = { lockMs, stalledCheckMs: 500, scheduleCheckMs: 300 };
  return new BullWorkQueue({ bull, clock: new SystemClock(), report, timings });
};

export const inMemory = (): Promise<Store> =>
  Promise.resolve({
    open: (report) => Promise.resolve(new MemoryQueue(report)),
    end: () => Promise.resolve(),
  });

export const inRedis = async (): Promise<SharedStore> => {
  const server = await RedisServer.start();
  const gate = await Gate.open(new URL(server.url).pathname);
  const place = `unix://${join(gate.folder, 'redis.sock')}`;
  return {
    place,
    gate,
    open: (report, lockMs) => openAt(place, report, lockMs),
    lose: () => server.flushAll(),
    end: async () => {
      await gate.close();
      await server.stop();
    },
  };
};

const TABLES = 'job, job_log, job_dependency, dedup, dedup_next, scheduler, meta, event';

/** A server whose new databases have the queue's schema already. */
export const startPostgres = async (): Promise<PostgresServer> => {
  const server = await PostgresServer.start();
  await (await bullOnPostgres(server.urlOf('template1'))).close();
  return server;
};

export const inPostgres = async (server: PostgresServer): Promise<SharedStore> => {
  const gate = await Gate.open(join(server.folder, '.s.PGSQL.5432'));
  const url = new URL(server.createDatabase());
  const database = url.pathname.slice(1);
  url.searchParams.set('host', gate.folder);
  return {
    place: url.href,
    gate,
    open: (report, lockMs) => openAt(url.href, report, lockMs),
    lose: () => Promise.resolve(void server.sql(database, `SET search_path TO bullmq; TRUNCATE ${TABLES}`)),
    end: () => gate.close(),
  };
};

/** One process's queue, and what it reported. */
export class Opened {
  readonly reported: Finding[] = [];
  readonly queue: ManagedQueue;

  private constructor(queue: ManagedQueue, reported: Finding[]) {
    this.queue = queue;
    this.reported = reported;
  }

  static async on(store: Store, lockMs = LONG_LOCK_MS): Promise<Opened> {
    const reported: Finding[] = [];
    return new Opened(await store.open((finding) => reported.push(finding), lockMs), reported);
  }

  /** Whether nothing waits, is delayed or runs. */
  async isEmpty(): Promise<boolean> {
    const counts = await this.queue.counts();
    return counts.ok && counts.value.every(({ waiting, delayed, active }) => waiting + delayed + active === 0);
  }

  async close(): Promise<void> {
    await this.queue.stop(1_000);
    await this.queue.close();
  }
}
