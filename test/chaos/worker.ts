import { on } from 'node:events';
import { Lab } from '../lab/lab.ts';
import type { Round } from './round.ts';
import { runRound } from './run-round.ts';
import { Site } from './site.ts';
import { Stages } from './stages.ts';

/* Runs the rounds that its parent sends, inside the network of one lab: `worker.ts EVIDENCE`. All of them have the same shape. */
const [evidence = ''] = process.argv.slice(2);
const messages = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[Round]>;
const site = new Site(await Lab.attach());
let stages: Stages | undefined;
for await (const [round] of messages) {
  stages ??= new Stages(site, round.shape);
  process.send?.(await runRound(site, stages, round, evidence));
}
await site.switchOff();
process.exit(0);
