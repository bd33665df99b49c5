import { setTimeout as pause } from 'node:timers/promises';
import type { LabHost } from '../../lab/host.ts';
import type { Lab } from '../../lab/lab.ts';
import type { RedisServer } from '../../unit/platform/queue/redis-server.ts';
import type { Cell, FaultKind } from '../cell.ts';
import type { FaultyService } from '../faulty.ts';

/** Where a fault strikes: the service is paused at the cell's moment. */
export interface Scene {
  readonly lab: Lab;
  readonly cell: Cell;
  readonly service: FaultyService;
  readonly redis: RedisServer | null;
  readonly jobId: string;
  /** The host that the step works on or refers to; the first node for a cluster-wide step. */
  readonly host: LabHost;
  /** The job's arbiter, or the cluster's. */
  readonly arbiter: LabHost;
  /** Another node of the cluster. @throws Error if the job is about an arbiter alone */
  readonly other: () => LabHost;
  /** Lets the service continue. */
  readonly goOn: () => void;
}

/** An outside event that disrupts a job. */
export interface Fault extends FaultKind {
  /** `die`: the service kills itself at that moment, more precisely than an external signal could. */
  readonly stop: 'die' | 'wait' | 'none';
  /** Votes that it takes from the cluster as long as it lasts. */
  readonly takes?: 'host' | 'other';
  /** Whether it strikes all clusters of the lab, so that nothing else may run concurrently. */
  readonly everywhere?: boolean;
  /** Whether it strikes only the service or its infrastructure, so that other lanes sharing a host are unaffected. */
  readonly sparesHosts?: boolean;
  /** Whether the service must use Redis as its queue. */
  readonly redis?: boolean;
  /** Orders sent before the job is requested. */
  readonly prepare?: (service: FaultyService, cell: Cell) => Promise<void>;
  /** Injects the fault, which is over when this returns. */
  readonly strike: (scene: Scene) => Promise<void>;
  /** A manual change on the host: whether it survived the job, and how to revert it. */
  readonly leaves?: {
    readonly stands: (scene: Scene) => Promise<boolean>;
    readonly takeBack: (scene: Scene) => Promise<void>;
  };
}

const ALL_MOMENTS = ['intended', 'effected', 'recorded'] as const;

type Given = Pick<Fault, 'name' | 'strike'> & Partial<Fault>;

/** A fault with the defaults: it strikes at every moment of every forward step. */
export const fault = (given: Given): Fault => ({
  ways: ['do'],
  moments: ALL_MOMENTS,
  needsCluster: false,
  stop: 'wait',
  ...given,
});

/** A fault that begins, lets the service run into it, and is over after a while. */
export const lasting = (
  given: Omit<Given, 'strike'> & {
    readonly forMs: number;
    readonly begin: (scene: Scene) => Promise<unknown> | void;
    readonly end: (scene: Scene) => Promise<unknown> | void;
  },
): Fault => {
  const { forMs, begin, end, ...rest } = given;
  return fault({
    ...rest,
    strike: async (scene) => {
      await begin(scene);
      try {
        scene.goOn();
        await pause(forMs);
      } finally {
        await end(scene);
      }
    },
  });
};
