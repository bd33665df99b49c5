import { parentPort, workerData } from 'node:worker_threads';
import type { FaultRecording } from '../../fixtures/faults/recording.ts';
import { World } from '../model/world.ts';
import { inVirtualTime } from '../virtual-time.ts';
import { replayFaults } from './replay-faults.ts';
import { replayJournals } from './replay-journals.ts';

/* Plays the recordings on the model for `model.spec.ts`. It is a thread of its own, because virtual time cannot be undone. */

/** Enough for the rarest recorded state to occur. */
const SEEDS = 40;

const worldOf = (seed: number): World =>
  new World(seed, [{ name: 'duo', isDirect: false, usesSecondArbiter: false, isStock: true }]);

const withSeeds = async <Result>(replay: (world: World) => Promise<Result>): Promise<Result[]> => {
  const results: Result[] = [];
  for (let seed = 1; seed <= SEEDS; seed += 1) results.push(await inVirtualTime(seed, () => replay(worldOf(seed))));
  return results;
};

const replays = {
  faults: await withSeeds((world) => replayFaults(world, workerData as FaultRecording)),
  journals: await withSeeds(replayJournals),
};

export type Replays = typeof replays;

parentPort?.postMessage(replays);
