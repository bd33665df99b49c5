import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, type Plan } from '../../rules/jobs/plan.ts';
import { revokeAgents } from '../../steps/revoke-agents.ts';
import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { deleteForGood } from '../../steps/run-script.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning } from '../../../kernel/finding.ts';

const options = z.strictObject({});
type Options = z.output<typeof options>;

/**
 * Removes the agent from a node. Its token is already revoked, so an agent that stays on an unreachable node does no harm: it only causes a
 * warning, and another job can remove it.
 */
const removeAgent = hostStep({
  name: 'remove-agent',
  title: 'Remove the agent',
  lasting: true,

  do({ host, subject }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    return deleteForGood(
      () => host().change(SCRIPTS.removeAgent),
      (cause) => warning('agent_left_behind', subject, cause),
    );
  },

  undo: null,
});

@Injectable()
export class RemoveAgentKind implements JobKind<Options> {
  readonly name = 'remove-agent';
  readonly description =
    'Revokes the access of a cluster’s agents, and removes them from its nodes. This is allowed even if nodes are unreachable or have no agent.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;
  readonly skipsFailingNodes = true;

  plan({ target }: PlanRequest<Options>): Promise<Plan> {
    const { id: clusterId, name, nodes } = clusterOf(target);
    const steps = inStages(
      [revokeAgents(name, { clusterId, nodeIds: nodes.map(({ id }) => id) })],
      nodes.map(({ address, id }) => removeAgent(address, id)),
    );
    return Promise.resolve({ steps, findings: [], quorum: null });
  }
}
