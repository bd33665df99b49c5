import type { OperationName } from './round.ts';
import type { Request, Site } from './site.ts';
import type { Ids, StageName } from './stages.ts';

/** Something that an operator asks of Umpire. */
export interface Operation {
  readonly stage: StageName;
  /** What happens before it. */
  readonly cause?: (site: Site, ids: Ids) => Promise<unknown>;
  readonly request: (ids: Ids) => Request;
}

const job = (kind: string, clusterId: string, options: object = {}): Request => ({
  path: '/v1/jobs',
  body: { kind, clusterId, options },
});

const promotion = (arbiterId: string, body: object): Request => ({
  path: `/v1/arbiters/${arbiterId}/promote-standby`,
  body,
});

export const OPERATIONS: Readonly<Record<OperationName, Operation>> = {
  move: { stage: 'two-instances', request: ({ clusterId }) => job('move', clusterId, { to: 'shared' }) },
  'move-to-arbiter': {
    stage: 'two-arbiters',
    request: ({ clusterId, spareId }) => job('reconcile', clusterId, { toArbiterId: spareId }),
  },
  adoption: {
    stage: 'stock-device',
    request: ({ clusterId }) => job('reconcile', clusterId, { acceptOddNodeRisk: true }),
  },
  promotion: { stage: 'standby', request: ({ arbiterId }) => promotion(arbiterId, {}) },
  'promotion-after-loss': {
    stage: 'standby',
    cause: ({ lab }) => lab.arbiter.powerOff(),
    request: ({ arbiterId }) => promotion(arbiterId, { oldHostIsOff: true }),
  },
  rotation: { stage: 'onboarded', request: ({ clusterId }) => job('rotate', clusterId, { proof: 'restart' }) },
  'server-rotation': {
    stage: 'onboarded',
    request: ({ arbiterId, customerId }) => ({
      path: '/v1/jobs',
      body: { kind: 'rotate', arbiterId, options: { customerId } },
    }),
  },
  'algorithm-change': {
    stage: 'onboarded',
    request: ({ clusterId }) => job('reconcile', clusterId, { nodesWillChange: true }),
  },
  offboarding: { stage: 'onboarded', request: ({ clusterId }) => job('offboard', clusterId) },
};
