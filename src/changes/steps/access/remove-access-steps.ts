import { Injectable } from '@nestjs/common';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { RemoveKey } from './remove-key.ts';
import { passedOn, planned, type PassedOn, type Step, type StepWork } from '../../engine/step.ts';
import type { Access } from './access.ts';
import { RemoveTunnel } from './remove-tunnel.ts';

interface Input {
  readonly clusterId: string;
}

type Work = StepWork<Input, PassedOn>;

export const removeAccess = (step: Access['step'], { id, address, clusterId }: Node) => ({
  ...planned<Input>(step, address, id, { clusterId }),
  lasting: true,
});

/** What stays is only a warning, because the cluster is off-boarded anyway. */
const removeFrom = async (nodes: readonly Node[], access: Access, work: Work): Promise<PassedOn> => {
  const node = nodes.find(({ id }) => id === work.hostId);
  if (!node) return {};
  const left = nodes.some(({ leftovers }) => leftovers !== null)
    ? await access.untouched(node, { reason: 'leftovers' })
    : await access.remove(node, { actor: theJob(work.job.id), session: work.host(), signal: work.signal });
  return left ? passedOn(left) : {};
};

@Injectable()
export class RemoveKeyStep implements Step<Input, PassedOn> {
  readonly name = 'remove-key';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly keys: RemoveKey,
  ) {}

  async do(work: Work): Promise<PassedOn> {
    const { nodes } = await this.clusters.demand(this.database.read, EVERYTHING, work.input.clusterId);
    // Afterwards, the other nodes may refuse a new login too.
    await Promise.allSettled(nodes.filter(({ id }) => id !== work.hostId).map(({ id }) => work.hostOf(id).open()));
    return removeFrom(nodes, this.keys, work);
  }
}

@Injectable()
export class RemoveTunnelStep implements Step<Input, PassedOn> {
  readonly name = 'remove-tunnel';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly tunnels: RemoveTunnel,
  ) {}

  async do(work: Work): Promise<PassedOn> {
    const { nodes } = await this.clusters.demand(this.database.read, EVERYTHING, work.input.clusterId);
    return removeFrom(nodes, this.tunnels, work);
  }
}
