import { Injectable } from '@nestjs/common';
import { isAllowed, withLastStages, type Plan } from '../../rules/jobs/plan.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { info, type Finding } from '../../../kernel/finding.ts';
import type { WhyLeft } from '../../../kernel/findings/departure.ts';
import { hostStep, jobStep, passedOn, type HostStepWork, type PassedOn, type StepWork } from '../../engine/step.ts';
import { Restrictions } from '../../../inventory/clusters/restrictions.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import type { Access } from './access.ts';
import { RemoveGate, RemoveKey } from './remove-access.ts';
import { RemoveTunnel } from './remove-tunnel.ts';
import { KeyUsersStore } from './key-users.store.ts';

interface Options {
  readonly removeKey?: boolean;
  readonly absentNodes: readonly string[];
}

export interface AccessToNode {
  readonly access: Access;
  readonly node: Node;
}

export interface DepartureVerdict {
  /** In the order in which they go, one after another. */
  readonly removable: readonly AccessToNode[];
  /** What stays even if the nodes answer. */
  readonly left: readonly Finding[];
}

/** Decides what the service takes off the nodes of a cluster that leaves for good, and names what stays. */
@Injectable()
export class Departure {
  constructor(
    private readonly keys: RemoveKey,
    private readonly gates: RemoveGate,
    private readonly tunnels: RemoveTunnel,
  ) {}

  /** The removal of a key is tested through the tunnel, so all keys go before the first gate or tunnel. */
  allOn(nodes: readonly Node[]): AccessToNode[] {
    return [this.keys, this.gates, this.tunnels].flatMap((access) => nodes.map((node) => ({ access, node })));
  }

  async evaluate(nodes: readonly Node[]): Promise<DepartureVerdict> {
    const verdicts = await Promise.all(
      this.allOn(nodes).map(async (one) => ({ ...one, ...(await one.access.evaluate(one.node)) })),
    );
    return {
      removable: verdicts.filter(({ isRemovable }) => isRemovable),
      left: verdicts.flatMap(({ left }) => left ?? []),
    };
  }

  async untouched(nodes: readonly Node[], why: WhyLeft): Promise<Finding[]> {
    const findings = await Promise.all(this.allOn(nodes).map(({ access, node }) => access.untouched(node, why)));
    return findings.filter((finding) => finding !== null);
  }

  /** With this, a person ends the service's access to the node. */
  async commandFor(node: Node): Promise<string> {
    const commands = await Promise.all(this.allOn([node]).map(({ access }) => access.commandFor(node)));
    return commands.filter((command) => command !== null).join('; ');
  }

  /** Adds the last steps to the plan of an off-boarding, or says that the key stays. */
  async appendTo(plan: Plan, cluster: ClusterWithNodes, { removeKey, absentNodes }: Options): Promise<Plan> {
    if (!isAllowed(plan)) return plan;
    const adding = (findings: readonly Finding[]): Plan => ({ ...plan, findings: [...plan.findings, ...findings] });
    const keyStays = info('key_not_removed', cluster.name, cluster.restriction ? { isRestricted: true } : {});
    if (!removeKey) return cluster.state === 'onboarded' ? adding([keyStays]) : plan;
    // An absent node is cleaned up when it is back, which takes a login to it and to the others.
    if (absentNodes.length > 0) return adding(await this.untouched(cluster.nodes, { reason: 'leftovers' }));
    const { removable, left } = await this.evaluate(cluster.nodes);
    const stages = removable.map(({ access, node: { address, id, clusterId } }) => [
      this.stepFor(access)(address, id, { clusterId }),
    ]);
    const record = cluster.restriction ? [forgetRestriction(cluster.name, { clusterId: cluster.id })] : [];
    return withLastStages(adding(left), ...stages, record);
  }

  private stepFor(access: Access) {
    if (access === this.keys) return removeKeyStep;
    return access === this.gates ? removeGateStep : removeTunnelStep;
  }
}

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

const removeKeyStep = hostStep({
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

const removeGateStep = hostStep({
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

const removeTunnelStep = hostStep({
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
const forgetRestriction = jobStep({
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
