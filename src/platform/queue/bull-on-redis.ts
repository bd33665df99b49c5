import { createRedisBackend } from 'bullmq';
import { Redis } from 'ioredis';
import { bullOn, type Bull } from './bull.ts';

/** How long a producer's command or connection attempt may take: its caller is answering a request. */
const PRODUCER_MS = 2_000;

/** How long a producer's connection may owe an answer before it is replaced. */
const SILENCE_MS = 5_000;

/** The longest pause between two attempts to reach Redis again. */
const RECONNECT_MS = 2_000;

/**
 * The queue in Redis. All producers and the ping share one connection, so that they succeed or fail alike. While Redis is down they
 * fail at once, and workers wait until it is back.
 */
export const bullOnRedis = (url: string): Bull => {
  let hasGivenUp = false;
  // Null ends a client's attempts. Without it a forgotten client would go on for ever and keep the process alive.
  const retryStrategy = (attempt: number): number | null => (hasGivenUp ? null : Math.min(attempt * 100, RECONNECT_MS));
  const both = { connectTimeout: PRODUCER_MS, retryStrategy };
  const prompt = {
    enableOfflineQueue: false,
    maxRetriesPerRequest: 1,
    commandTimeout: PRODUCER_MS,
    socketTimeout: SILENCE_MS,
  };
  const producer = new Redis(url, { ...both, ...prompt });
  // Each queue on this connection reports its errors; before there is a queue, nobody needs them.
  producer.on('error', () => undefined);
  // BullMQ requires null for a connection that blocks (redis-connection.ts, checkBlockingOptions). It watches for silence itself, and
  // ioredis's own timer for that would delay the end of the process.
  const worker = { ...both, url, maxRetriesPerRequest: null };
  return {
    ...bullOn(createRedisBackend, { producer, worker }),
    giveUp: () => void (hasGivenUp = true),
    close: () => Promise.resolve(producer.disconnect()),
  };
};
