import { loadService } from '../../e2e/internals.ts';

/* The built service without its loops. It answers each message with its longest block of the main thread since the previous one. */

/** In processor time, which other work on the machine does not lengthen. */
const nowMs = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
};

let [longestMs, tickedAt] = [0, nowMs()];
setInterval(() => {
  longestMs = Math.max(longestMs, nowMs() - tickedAt);
  tickedAt = nowMs();
}, 5).unref();

process.on('message', () => {
  process.send?.(longestMs);
  longestMs = 0;
});

const { Loops } = await loadService();
const nothing = (): Promise<void> => Promise.resolve();
Object.assign(Loops.prototype, {
  startWorkerLoops: nothing,
  untilProven: nothing,
  schedule: nothing,
  runEarly: nothing,
});
await import(new URL('../../../dist/src/main.js', import.meta.url).href);
