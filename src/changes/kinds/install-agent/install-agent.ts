import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { AgentTokensStore } from '../../../access/agent-tokens.store.ts';
import { probeNodes } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { hostFindings } from '../../rules/gates/host-gates.ts';
import { seenNodes, type SeenNode } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { checkPackages, forgetPackages, installPackages } from '../../steps/install-packages.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { error, hasError, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { readingsUrl, reportTarget, type ReportTarget } from '../../../votes/rules/report-target.ts';
import { GrantAgentToken } from '../../../access/grant-agent-token.ts';
import { RevokeAgentTokens } from '../../../access/revoke-agent-tokens.ts';
import { mintToken } from '../../../access/token-text.ts';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { AGENT, SCRIPTS } from '../../../corosync/scripts.ts';
import { theJob } from '../../../kernel/actor.ts';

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
    private readonly clock: Clock,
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
    lacking.map((node) => checkPackages(node.address, node.id, { packages: ['curl'] })),
    lacking.map((node) => installPackages(node.address, node.id, { packages: ['curl'], record })),
    nodes.map((node) => installAgent(node.address, node.id, { clusterId, customerId, url })),
    nodes.map((node) => startAgent(node.address, node.id)),
    lacking.map((node) => forgetPackages(node.address, node.id, { record })),
  );
};

interface Input {
  readonly clusterId: string;
  readonly customerId: string;
  /** The URL that the agent reports to. */
  readonly url: string;
}

interface Output {
  readonly tokenId: string;
}

/**
 * Installs the agent on a node with a token of its own. The token is created here, sent to the node with the script, and stored only as a
 * hash. If the step runs again, a new token replaces the first one. The token becomes valid only once it is on the node, so a runner that
 * lost its lease, and is refused there, grants nothing.
 */
const installAgent = hostStep({
  name: 'install-agent',
  title: 'Install the agent',
  undoTitle: 'Remove it, and revoke its token',
  uses: { database: Database, tokens: AgentTokensStore, grant: GrantAgentToken, revoke: RevokeAgentTokens },

  async do(
    { job, host, hostId: nodeId, input }: HostStepWork<Input, Output>,
    { database, tokens, grant },
  ): Promise<Output> {
    const before = await tokens.ofNode(database.read, EVERYTHING, nodeId);
    const minted = mintToken();
    await host().change(SCRIPTS.installAgent, {
      args: [input.url],
      payload: { PAYLOAD_AGENT: AGENT.text, PAYLOAD_TOKEN: minted.text },
    });
    const { clusterId, customerId } = input;
    await grant.run(theJob(job.id), { nodeId, clusterId, customerId }, minted, before);
    return { tokenId: minted.id };
  },

  /** Revoke the access first, because removing the agent may fail. */
  async undo({ job, host, hostId }: HostStepWork<Input, Output>, { database, revoke }): Promise<void> {
    await database.write((tx) => revoke.ofNode(tx, theJob(job.id), hostId));
    await host().change(SCRIPTS.removeAgent);
  },
});

/** The agent reports as soon as it starts. If it cannot connect, it tries again after 5 and after 15 seconds. */
const PATIENCE_S = 25;

/** Starts the agent of a node and waits for its first report, which proves that the node can reach this service. */
const startAgent = hostStep({
  name: 'start-agent',
  title: 'Start the agent',
  undoTitle: 'Stop it',
  uses: { database: Database, tokens: AgentTokensStore },

  async do({ host, hostId, subject }: HostStepWork<object>, { database, tokens }): Promise<void> {
    await host().change(SCRIPTS.startAgent, { args: [String(PATIENCE_S)], timeoutMs: (PATIENCE_S + 15) * 1000 });
    const token = await tokens.ofNode(database.read, EVERYTHING, hostId);
    // Something other than this service answered the node.
    if (!token || token.reportedAt === null) throw new StepFailure(error('agent_heard_elsewhere', subject));
  },

  /** The undo of `install-agent` removes the agent as a whole. */
  undo: null,
});
