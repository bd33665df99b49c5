import { hostStep, jobStep, passedOn, type HostStepWork, type PassedOn, type StepWork } from '../../engine/step.ts';
import type { Access } from './access.ts';
import { KeyUsersStore } from './key-users.store.ts';
import { RemoveGate } from './remove-gate.ts';
import { RemoveKey } from './remove-key.ts';
import { RemoveTunnel } from './remove-tunnel.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { Restrictions } from '../../../inventory/clusters/restrictions.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly clusterId: string;
}

type Work = HostStepWork<Input, PassedOn>;

/** What stays is only a warning, because the cluster is off-boarded anyway. */
const removeFrom = async (nodes: readonly Node[], access: Access, work: Work): Promise<PassedOn> => {
  const node = nodes.find(({ id }) => id === work.hostId);
  if (!node) return {};
  const left = nodes.some(({ leftovers }) => leftovers !== null)
    ? await access.untouched(node, { reason: 'leftovers' })
    : await access.remove(node, { actor: theJob(work.job.id), session: work.host(), signal: work.signal });
  return left ? passedOn(left) : {};
};

export const removeKeyStep = hostStep({
  name: 'remove-key',
  title: 'Remove the SSH key of Umpire',
  lasting: true,
  uses: { database: Database, clusters: ClustersStore, keys: RemoveKey },

  async do(work: Work, { database, clusters, keys }): Promise<PassedOn> {
    const { nodes } = await clusters.require(database.read, EVERYTHING, work.input.clusterId);
    // Afterwards, the other nodes may refuse a new login too.
    await Promise.allSettled(nodes.filter(({ id }) => id !== work.hostId).map(({ id }) => work.hostOf(id).open()));
    return removeFrom(nodes, keys, work);
  },

  undo: null,
});

export const removeGateStep = hostStep({
  name: 'remove-gate',
  title: 'Remove the gate',
  lasting: true,
  uses: { database: Database, clusters: ClustersStore, gates: RemoveGate },

  async do(work: Work, { database, clusters, gates }): Promise<PassedOn> {
    const { nodes } = await clusters.require(database.read, EVERYTHING, work.input.clusterId);
    return removeFrom(nodes, gates, work);
  },

  undo: null,
});

export const removeTunnelStep = hostStep({
  name: 'remove-tunnel',
  title: 'Remove the tunnel to Umpire',
  lasting: true,
  uses: { database: Database, clusters: ClustersStore, tunnels: RemoveTunnel },

  async do(work: Work, { database, clusters, tunnels }): Promise<PassedOn> {
    const { nodes } = await clusters.require(database.read, EVERYTHING, work.input.clusterId);
    return removeFrom(nodes, tunnels, work);
  },

  undo: null,
});

/** The record stays if a node still has the key, because removing that later needs a window. */
export const forgetRestriction = jobStep({
  name: 'forget-restriction',
  title: 'Record that the cluster is no longer restricted',
  needsNoWindow: true,
  lasting: true,
  uses: { database: Database, clusters: ClustersStore, users: KeyUsersStore, restrictions: Restrictions },

  async do({ job, input }: StepWork<Input>, { database, clusters, users, restrictions }): Promise<void> {
    const { nodes } = await clusters.require(database.read, EVERYTHING, input.clusterId);
    for (const { id } of nodes) if (!(await users.wasLeft(database.read, id))) return;
    await database.write((tx) => restrictions.store(tx, theJob(job.id), input.clusterId, null));
  },

  undo: null,
});
