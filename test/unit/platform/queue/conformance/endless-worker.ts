/** Takes work from the queue at a URL, prints its id and never finishes it: `node endless-worker.ts URL`. Its parent kills it. */
import { openAt, SHORT_LOCK_MS } from '../stores.ts';

const queue = await openAt(process.argv[2] ?? '', (finding) => console.error(finding), SHORT_LOCK_MS);
queue.register({
  name: 'poll',
  concurrency: 1,
  process: (id) => {
    console.log(id);
    return new Promise(() => setInterval(() => undefined, 1_000));
  },
});
queue.start();
