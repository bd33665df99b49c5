import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { removeAgent } from './remove-agent-step.ts';
import { inStages, type Plan } from '../../rules/jobs/plan.ts';
import { revokeAgents } from '../../steps/revoke-agents.ts';

const options = z.strictObject({});
type Options = z.output<typeof options>;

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
