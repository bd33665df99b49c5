import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { restoreAfterSeconds } from '../../engine/config/config-change.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { decideOnboarding, type OnboardingDecision } from './rules/decide.ts';
import { seenNodes, type SeenNode } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { acceptOddNodeRisk, deviceStages } from '../../steps/device/device-stages.ts';
import { recordOf, recordNodes, recordOnboarding } from '../../steps/device/record-cluster.ts';
import { asClients, CheckArbiterPort } from '../../steps/port/check-arbiter-port.ts';
import { watchdogOptions, watchdogsWithDevice, type WatchdogPlan } from '../../steps/watchdogs/watchdogs.ts';
import { noteDevices } from '../../steps/start-at-boot.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { error, hasError, info } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';

const options = z.strictObject({ acceptOddNodeRisk, restoreAfterSeconds, ...watchdogOptions });
type Options = z.output<typeof options>;

@Injectable()
export class Onboard implements JobKind<Options> {
  readonly name = 'onboard';
  readonly description =
    'Gives a cluster its vote: a certificate on each node, the device in corosync.conf, and a vote that is confirmed on every node and at qnetd.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly port: CheckArbiterPort,
    private readonly clock: Clock,
  ) {}

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    // Otherwise the gates would report our own device and advise to remove it.
    if (cluster.state === 'onboarded') return refusal([error('already_onboarded', cluster.name)]);
    const situation = { ...(await probeCluster(request, cluster, this.clock)), ...request.options };
    const { decision, findings, quorum } = decideOnboarding(situation);
    if (!decision) return refusal(findings, quorum);
    const nodes = seenNodes(situation.nodes);
    const watchdogs = watchdogsWithDevice({ ...request, cluster: cluster.name, nodes, changesConfig: true });
    const steps = hasError(watchdogs.findings) ? [] : stepsFor(request, cluster, decision, nodes, watchdogs);
    const plan = { steps, findings: [...findings, ...watchdogs.findings, info('nodes_wait_at_boot', 'nodes')], quorum };
    const clients = { to: request.target, nodes: asClients(nodes, cluster, request.openHost) };
    return this.port.requireReachable(plan, request, clients);
  }
}

const stepsFor = (
  request: PlanRequest<Options>,
  cluster: ClusterWithNodes,
  decision: OnboardingDecision,
  nodes: readonly SeenNode[],
  watchdogs: WatchdogPlan,
): PlannedStep[] => {
  const { id: clusterId, name, kind } = cluster;
  const { device, setAside, votesAfter: votes } = decision;
  const found = cluster.nodes.flatMap((host) =>
    nodes.filter(({ id }) => id === host.id).map(({ facts }) => recordOf(host, facts)),
  );
  // The cluster may have been rebuilt since it was last onboarded.
  const hasNewIds = cluster.nodes.some(({ nodeId }, at) => nodeId !== null && nodeId !== found[at]?.nodeId);
  return inStages(
    hasNewIds ? [recordNodes(name, { name, kind, nodes: found })] : [],
    noteDevices(nodes, false),
    ...deviceStages(
      { ...request, cluster, nodes, watchdogs, to: request.target },
      { device, votes, edit: { ...decision, how: 'add' }, certify: nodes, start: nodes, stop: [], sides: null },
      [recordOnboarding(name, { clusterId, device, setAside, nodes: found })],
    ),
  );
};
