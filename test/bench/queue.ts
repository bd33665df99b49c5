/** How many wake-ups a second the queue handles in memory, in PostgreSQL and in Redis: `node test/bench/queue.ts [wakes]`. */
import { PostgresServer } from '../unit/platform/postgres-server.ts';
import { inMemory, inPostgres, inRedis, Opened, type Store } from '../unit/platform/queue/stores.ts';

const WAKES = Number(process.argv[2] ?? 2_000);
const CONCURRENCY = 16;

const perSecond = async (work: () => Promise<unknown>): Promise<number> => {
  const start = performance.now();
  await work();
  return Math.round((WAKES * 1_000) / (performance.now() - start));
};

const measure = async (name: string, store: Store): Promise<void> => {
  const { queue, close } = await opened(store);
  const ids = Array.from({ length: WAKES }, (_, index) => `cluster-${index}`);
  const woken = await perSecond(async () => {
    for (let first = 0; first < WAKES; first += 50)
      await Promise.all(ids.slice(first, first + 50).map((id) => queue.wake('bench', id)));
  });
  const worked = await perSecond(() => {
    const all = Promise.withResolvers<void>();
    let left = WAKES;
    const process = () => {
      if (--left === 0) all.resolve();
      return Promise.resolve('done' as const);
    };
    queue.register({ name: 'bench', concurrency: CONCURRENCY, process });
    queue.start();
    return all.promise;
  });
  await close();
  console.log(
    `${name.padEnd(12)}${String(woken).padStart(8)} woken a second${String(worked).padStart(8)} processed a second`,
  );
};

const opened = async (store: Store) => {
  const one = await Opened.on(store);
  const close = async (): Promise<void> => {
    await one.close();
    await store.end();
  };
  return { queue: one.queue, close };
};

await measure('memory', await inMemory());
const server = await PostgresServer.start({ durable: true });
await measure('PostgreSQL', await inPostgres(server));
await server.stop();
await measure('Redis', await inRedis());
