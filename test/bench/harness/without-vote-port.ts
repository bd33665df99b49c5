import { setTimeout as wait } from 'node:timers/promises';
import type { Step } from '../../../src/changes/engine/step.ts';
import { loadService } from '../../e2e/internals.ts';

/* The built service. Simulated arbiters speak only SSH, so the steps that connect to a qnetd wait for its round trips instead. */
const OVER_THE_VOTE_PORT = ['probe-qnetd', 'prove-vote', 'reach-standby'];
const delayMs = 4 * Number(process.env['UMPIRE_BENCH_ROUND_TRIP_MS']);

const { Steps } = await loadService();
const find = Reflect.get(Steps.prototype, 'find');
Steps.prototype.find = function (name): Step | undefined {
  const step = find.call(this, name);
  return step && OVER_THE_VOTE_PORT.includes(name) ? { ...step, do: () => wait(delayMs, null) } : step;
};

await import(new URL('../../../dist/src/main.js', import.meta.url).href);
