import { Injectable } from '@nestjs/common';
import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { theJob } from '../../kernel/actor.ts';
import { info, type Finding } from '../../kernel/finding.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { inStages, isAllowed, type Plan, type Stage } from '../rules/jobs/plan.ts';
import { RemoveKey } from '../ssh-keys/remove-key.ts';
import { passedOn, planned, type PassedOn, type Step, type StepWork } from '../step.ts';

interface Input {
  readonly clusterId: string;
}

interface Options {
  readonly removeKey?: boolean;
  readonly absentNodes: readonly string[];
}

interface Departure {
  readonly stages: readonly Stage[];
  /** What is known to stay behind. */
  readonly findings: readonly Finding[];
}

const lasting = (name: string, { id, address, clusterId }: Node): Stage => [
  { ...planned<Input>(name, address, id, { clusterId }), lasting: true },
];

/** Plans the end of an off-boarding after which the service cannot log in any more. */
@Injectable()
export class PlanDeparture {
  constructor(private readonly keys: RemoveKey) {}

  async appendTo(plan: Plan, cluster: ClusterWithNodes, { removeKey, absentNodes }: Options): Promise<Plan> {
    if (!isAllowed(plan)) return plan;
    if (!removeKey && cluster.state !== 'onboarded') return plan;
    if (!removeKey) return { ...plan, findings: [...plan.findings, info('key_not_removed', cluster.name)] };
    const { stages, findings } = await this.decide(cluster, absentNodes.length > 0);
    const next = (plan.steps.at(-1)?.stage ?? -1) + 1;
    const last = inStages(...stages).map((step) => ({ ...step, stage: step.stage + next }));
    return { ...plan, steps: [...plan.steps, ...last], findings: [...plan.findings, ...findings] };
  }

  /** An absent node is cleaned up when it is back, which takes a login to it and to the others. */
  private async decide({ nodes }: ClusterWithNodes, hasAbsentNodes: boolean): Promise<Departure> {
    if (hasAbsentNodes) {
      const findings = await Promise.all(nodes.map((node) => this.keys.untouched(node, { reason: 'leftovers' })));
      return { stages: [], findings: findings.filter((finding) => finding !== null) };
    }
    const verdicts = await Promise.all(nodes.map(async (node) => ({ node, ...(await this.keys.evaluate(node)) })));
    const withKey = verdicts.filter(({ removable }) => removable.length > 0);
    return {
      stages: withKey.map(({ node }) => lasting('remove-key', node)),
      findings: verdicts.flatMap(({ left }) => left ?? []),
    };
  }
}

/** Removes the service's SSH key from a node. What stays is a warning, because the cluster is off-boarded anyway. */
@Injectable()
export class RemoveKeyStep implements Step<Input, PassedOn> {
  readonly name = 'remove-key';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly keys: RemoveKey,
  ) {}

  async do({ job, host, hostId, hostOf, input, signal }: StepWork<Input, PassedOn>): Promise<PassedOn> {
    const { nodes } = await this.clusters.demand(this.database.read, EVERYTHING, input.clusterId);
    const node = nodes.find(({ id }) => id === hostId);
    if (!node) return {};
    await Promise.allSettled(nodes.filter((other) => other !== node).map(({ id }) => hostOf(id).open()));
    const left = nodes.some(({ leftovers }) => leftovers !== null)
      ? await this.keys.untouched(node, { reason: 'leftovers' })
      : await this.keys.run(node, { actor: theJob(job.id), session: host(), signal });
    return left ? passedOn(left) : {};
  }
}
