import { Inject, Injectable } from '@nestjs/common';
import { z } from 'zod';
import { AgentTokensStore } from '../../../access/agent-tokens.store.ts';
import { probeNodes } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { installAgent, startAgent } from './agent-steps.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import { seenNodes, type SeenNode } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { forgetPackages, installPackages } from '../../steps/install-packages.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { error, hasError, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { Database } from '../../../platform/database/database.ts';
import { readingsUrl, reportTarget, type ReportTarget } from '../../../votes/rules/report-target.ts';

const options = z.strictObject({
  reportTo: z
    .string()
    .max(200)
    .describe(
      'The URL at which the nodes reach Umpire. It must use https; http is allowed only for private IP addresses.',
    ),
});
type Options = z.output<typeof options>;

@Injectable()
export class InstallAgentKind implements JobKind<Options> {
  readonly name = 'install-agent';
  readonly description =
    'Installs an agent on each node of a cluster, which reports changes of the vote at once. It does not affect quorum.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const target = reportTarget(request.options.reportTo);
    if (!target.ok) return refusal(target.findings);
    const obstacles = await this.obstacles(cluster);
    if (obstacles.length > 0) return refusal(obstacles);
    const nodes = await probeNodes(cluster.nodes, request.openHost, this.clock);
    const findings = [
      ...target.findings,
      ...nodes.flatMap(({ found, address }) =>
        'unreachable' in found ? [found.unreachable] : hostFindings(found.facts, address),
      ),
    ];
    const steps = hasError(findings) ? [] : stepsFor(request.jobId, cluster, seenNodes(nodes), target.value);
    return { steps, findings, quorum: null };
  }

  private async obstacles({ id, name, state }: ClusterWithNodes): Promise<Finding[]> {
    if (state !== 'onboarded') return [error('not_onboarded', name, { reason: 'nothing-to-report' })];
    const { length: agents } = await this.tokens.ofCluster(this.database.read, EVERYTHING, id);
    return agents === 0 ? [] : [error('agent_installed', name, { agents })];
  }
}

const stepsFor = (
  jobId: string,
  { id: clusterId, customerId }: ClusterWithNodes,
  nodes: readonly SeenNode[],
  target: ReportTarget,
): PlannedStep[] => {
  const record = `/var/lib/umpire/packages-${jobId}`;
  const lacking = nodes.filter(({ facts }) => !facts.packages.has('curl'));
  const url = readingsUrl(target, clusterId);
  return inStages(
    lacking.map((node) => installPackages(node.address, node.id, { packages: ['curl'], record })),
    nodes.map((node) => installAgent(node.address, node.id, { clusterId, customerId, url })),
    nodes.map((node) => startAgent(node.address, node.id)),
    lacking.map((node) => forgetPackages(node.address, node.id, { record })),
  );
};
