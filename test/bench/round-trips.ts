import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JobView } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { Service } from '../e2e/service.ts';
import { Lab } from '../lab/lab.ts';
import { done, inLab } from './vote-times/watched-rounds.ts';

/*
 * How many round trips in a row a job on a two-node cluster needs, from its request to its end. They are counted on a delayed line.
 * To check the count, the rotation runs again with a longer delay: each round trip must add that much to its time.
 */
const ROUND_TRIP_MS = 300;
const LONGER_ROUND_TRIP_MS = 1_000;
const MOST_FOR_ROTATION = 45;
const CLUSTER = 'one';
const RESULT = 'bench-results/round-trips.json';

interface Counted {
  readonly trips: number;
  readonly ms: number;
}

const reports = new EventEmitter();

/** @returns the count of the previous line */
const changeLine = async (service: Service, roundTripMs: number): Promise<number> => {
  service.tell({ roundTripMs });
  const [trips] = (await once(reports, 'trips')) as [number];
  return trips;
};

const count = async (service: Service, request: Record<string, unknown>, roundTripMs: number): Promise<Counted> => {
  await changeLine(service, roundTripMs);
  const begun = performance.now();
  const { id } = await service.client.post<JobView>('/v1/jobs', request);
  // Not the stream of events, which may end later than the job.
  done(await service.client.jobEnd(id));
  return { ms: Math.round(performance.now() - begun), trips: await changeLine(service, 0) };
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const service = await Service.start({
    main: join(import.meta.dirname, 'round-trips/counting-service.ts'),
    listener: (trips) => reports.emit('trips', trips),
  });
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    const clusterId = await inventory.register(CLUSTER);
    const onboard = await count(service, { kind: 'onboard', clusterId }, ROUND_TRIP_MS);
    const rotate = await count(service, { kind: 'rotate', clusterId }, ROUND_TRIP_MS);
    const slower = await count(service, { kind: 'rotate', clusterId }, LONGER_ROUND_TRIP_MS);
    const bySlope = Math.round((slower.ms - rotate.ms) / (LONGER_ROUND_TRIP_MS - ROUND_TRIP_MS));
    const trips = { onboard: onboard.trips, rotate: Math.min(rotate.trips, slower.trips) };
    process.stdout.write(`onboard: ${trips.onboard} round trips in a row\n`);
    process.stdout.write(`rotate:  ${trips.rotate}, and ${bySlope} by its times, which need a quiet machine\n`);
    mkdirSync('bench-results', { recursive: true });
    writeFileSync(RESULT, `${JSON.stringify({ trips, bySlope, runs: { onboard, rotate, slower } }, null, 2)}\n`);
    if (trips.rotate > MOST_FOR_ROTATION) process.exitCode = 1;
  } finally {
    await service.stop();
  }
};

await inLab([`${CLUSTER}:2`], import.meta.filename, measure);
