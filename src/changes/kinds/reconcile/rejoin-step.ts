import { findOutdatedNodes, rejoinNode } from '../../engine/config/rejoin-nodes.ts';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { cannotRejoin } from '../../rules/jobs/rejoin.ts';
import { info } from '../../../kernel/finding.ts';

interface Input {
  /** All nodes of the cluster. */
  readonly hostIds: readonly string[];
}

/**
 * A plan that only brings back the nodes that missed a change of corosync.conf. Nothing else can be decided while they are away.
 * @returns null if no recorded node is one of them
 */
export const planRejoin = async ({ target, openHost }: PlanRequest<unknown>): Promise<Plan | null> => {
  const { nodes, state } = clusterOf(target);
  const hostIds = nodes.map(({ id }) => id);
  const addressOf = (hostId: string): string => nodes.find(({ id }) => id === hostId)?.address ?? hostId;
  const outdated = await findOutdatedNodes(hostIds, (hostId) => openHost(hostId, addressOf(hostId)));
  if (outdated.length === 0) return null;
  const obstacles = outdated.flatMap(({ hostId, exit, repair }) => {
    const reason = state === 'onboarded' ? repair : 'the cluster is not onboarded';
    return typeof reason === 'string' ? cannotRejoin(addressOf(hostId), exit, reason) : [];
  });
  if (obstacles.length > 0) return refusal(obstacles);
  return {
    steps: inStages(...outdated.map(({ hostId }) => [rejoinNodeStep(addressOf(hostId), hostId, { hostIds })])),
    findings: outdated.map(({ hostId, exit }) => info('node_rejoins', addressOf(hostId), { ...exit })),
    quorum: null,
  };
};

/** Gives a node the members' corosync.conf, and starts its corosync. */
const rejoinNodeStep = hostStep({
  name: 'rejoin-node',
  title: 'Give the node the current corosync.conf, and start corosync',

  async do({ host, hostId, hostOf, subject, input }: HostStepWork<Input>): Promise<void> {
    const node = (await findOutdatedNodes(input.hostIds, hostOf)).find((outdated) => outdated.hostId === hostId);
    // A node that cannot be reached must not count as repaired.
    if (!node) return host().open();
    if (typeof node.repair === 'string') throw new StepFailure(cannotRejoin(subject, node.exit, node.repair));
    await rejoinNode(host(), node.repair);
  },

  /** Nobody wants the node out of the cluster again. */
  undo: null,
});
