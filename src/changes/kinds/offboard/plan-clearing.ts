import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { seenNodes, whyUnreachable } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { decideClearing, type Clearing, type InspectedNode } from './rules/leftovers.ts';
import type { Clock } from '../../../kernel/time.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { probeNodes } from '../../engine/hosts/probe-hosts.ts';
import { clearLeftovers } from './clear-leftovers.ts';

interface Options {
  readonly absentNodes: readonly string[];
}

/** Plans to remove what an earlier offboarding left on nodes that were absent, except for nodes that still are. */
export const planClearing = async (
  { openHost, options: { absentNodes } }: PlanRequest<Options>,
  cluster: ClusterWithNodes,
  clock: Clock,
): Promise<Plan> => {
  const present = cluster.nodes.filter((node) => !absentNodes.includes(node.id));
  const found = await probeNodes(present, openHost, clock);
  const unreachable = found.flatMap(whyUnreachable);
  if (unreachable.length > 0) return refusal(unreachable);
  const inspected = seenNodes(found).map((node) => ({ node, configSha256: digestOf(node.facts.config) }));
  const rowOf = ({ node }: InspectedNode): Node | undefined => present.find(({ id }) => id === node.id);
  const whole = inspected.filter((node) => !rowOf(node)?.leftovers?.configSha256);
  const left = inspected.flatMap((node) => {
    const leftovers = rowOf(node)?.leftovers;
    return leftovers ? [{ ...node, leftovers }] : [];
  });
  const { clearings, findings } = decideClearing(cluster.name, whole, left);
  return { steps: inStages(clearings.map((clearing) => stepFor(cluster.id, clearing))), findings, quorum: null };
};

const digestOf = (base64: string | null): string | null =>
  base64 === null ? null : sha256(Buffer.from(base64, 'base64'));

const stepFor = (clusterId: string, { id, address, leftovers, config }: Clearing) =>
  clearLeftovers(address, id, {
    clusterId,
    leftovers,
    config: config && {
      text: { base64: config.base64, sha256: digestOf(config.base64) ?? '' },
      insteadOf: config.insteadOf,
    },
  });
