import { until } from '../lab/waiting.ts';
import type { RedisServer } from '../unit/platform/queue/redis-server.ts';
import type { Cell, FaultKind } from './cell.ts';
import type { FaultyService } from './faulty.ts';
import type { Order } from './orders.ts';

/** Where a fault strikes: the service has stopped at the cell's moment. */
export interface Scene {
  readonly service: FaultyService;
  readonly redis: RedisServer | null;
  readonly jobId: string;
  /** The order for the moments that are still to come. */
  readonly nextStops: Order;
}

/** Something that disrupts the service's work. Faults of hosts and networks belong to the chaos run. */
export interface Fault extends FaultKind {
  /** `die`: the service kills itself at that moment, more precisely than an external signal could. */
  readonly stop: 'die' | 'wait' | 'none';
  /** Whether the service must use Redis as its queue. */
  readonly redis?: boolean;
  /** Orders sent before the job is requested. */
  readonly prepare?: (service: FaultyService, cell: Cell) => Promise<void>;
  /** Injects the fault, which is over when this returns. */
  readonly strike?: (scene: Scene) => Promise<void>;
}

/** A fault added here gets its cells automatically. Except for a kill, they have the same effect at every moment of a step. */
export const FAULTS: readonly Fault[] = [
  {
    name: 'kill-9',
    moments: { do: ['intended', 'effected', 'recorded'], undo: ['effected'] },
    oncePer: 'step',
    stop: 'die',
    strike: async ({ service, nextStops }) => {
      await until('the service kills itself', () => !service.process.alive, { everyMs: 5 });
      await service.restartWith(nextStops);
    },
  },
  {
    name: 'delivered-twice',
    moments: { do: ['effected'], undo: [] },
    oncePer: 'shape',
    stop: 'wait',
    strike: async ({ service, jobId }) => {
      await service.order({ kind: 'deliver-twice', jobId });
      service.goOn();
    },
  },
  {
    name: 'run-twice',
    moments: { do: ['effected'], undo: ['effected'] },
    stop: 'none',
    prepare: (service, { step, way }) => service.order({ kind: 'run-twice', step, way }),
  },
  {
    name: 'redis-flushed',
    moments: { do: ['effected'], undo: [] },
    oncePer: 'shape',
    stop: 'wait',
    redis: true,
    strike: async ({ service, redis }) => {
      if (!redis) throw new Error('this cell needs a service with a Redis');
      await redis.flushAll();
      service.goOn();
    },
  },
];

/** @throws Error if no fault has this name */
export const faultNamed = (name: string): Fault => {
  const found = FAULTS.find((known) => known.name === name);
  if (!found) throw new Error(`there is no fault "${name}"; there are ${FAULTS.map((known) => known.name).join(', ')}`);
  return found;
};
