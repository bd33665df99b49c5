import { parentPort } from 'node:worker_threads';

/* A fixed piece of work every 5 s, which reports how many milliseconds it took. */
const EVERY_MS = 5_000;
const ROUNDS = 3_000_000;
const WARM = 5;

const takes = (): number => {
  const begun = performance.now();
  let value = 0;
  const kept: object[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    value = (value * 31 + round) | 0;
    if (round % 50 === 0) kept.push({ round, value });
  }
  JSON.parse(JSON.stringify(kept.slice(0, 20_000)));
  return performance.now() - begun;
};

for (let round = 0; round < WARM; round += 1) takes();
setInterval(() => parentPort?.postMessage(takes()), EVERY_MS);
