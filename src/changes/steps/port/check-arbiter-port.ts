import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { FirewallTrace } from '../../../inventory/clusters/rules/firewall-trace.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { error, hasError, type Finding } from '../../../kernel/finding.ts';
import { isWithin } from '../../../kernel/ip-range.ts';
import { PortFirewalls } from '../../../votes/evaluate/port-firewalls.ts';
import { findDrop, possibleDrop } from '../../../votes/rules/firewall/port-firewall.ts';
import { testPort } from '../../../votes/read/test-port.ts';
import { TraceFirewall, type TracedPort } from '../../../votes/read/trace-firewall.ts';
import type { Destination, PlanRequest } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { refusal, type Plan } from '../../rules/jobs/plan.ts';
import { addressesToAdmit } from './firewall.ts';
import { loopbackAddress, portClosed, portFirewalled, type FailedDial } from './rules/findings.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';

type OpenHost = PlanRequest<unknown>['openHost'];

/** A node whose device a job will point at a qnetd. */
export interface NewClient extends SeenNode {
  readonly name: string | null;
  readonly session: HostSession;
}

/** For nodes that are reached as they are registered. */
export const asClients = (nodes: readonly SeenNode[], cluster: ClusterWithNodes, openHost: OpenHost): NewClient[] =>
  nodes.map((node) => ({
    ...node,
    name: cluster.nodes.find(({ id }) => id === node.id)?.name ?? null,
    session: openHost(node.id, node.address),
  }));

interface NewClients {
  readonly to: Destination;
  readonly nodes: readonly NewClient[];
}

/** Finds out whether nodes can connect to the port of a qnetd, and why not. Changes nothing. */
@Injectable()
export class CheckArbiterPort {
  constructor(
    private readonly firewalls: PortFirewalls,
    private readonly tracer: TraceFirewall,
  ) {}

  /** The plan, or its refusal if a node cannot connect. Whatever is unclear now is left to the job's own handshake. */
  async requireReachable(plan: Plan, { openHost }: PlanRequest<unknown>, clients: NewClients): Promise<Plan> {
    if (hasError(plan.findings)) return plan;
    const found = await Promise.all(clients.nodes.map((node) => this.obstacleFor(node, clients, openHost)));
    const obstacles = found.filter((finding) => finding !== null);
    return obstacles.length > 0 ? refusal([...obstacles, ...plan.findings], plan.quorum) : plan;
  }

  /** Why a connection has timed out. */
  async explainTimeout(attempt: FailedDial, target: TracedPort, node: HostSession): Promise<Finding> {
    if (!target.instance.firewalled) return portClosed(attempt, 'timed-out');
    const [trace] = await this.tracer.run(target, [node]);
    return this.explainTrace(attempt, target, trace);
  }

  private async obstacleFor(
    { address: subject, name, session }: NewClient,
    { to: { arbiter, instance }, nodes }: NewClients,
    openHost: OpenHost,
  ): Promise<Finding | null> {
    const attempt = { subject, name, address: voteAddressOf(arbiter), port: votePortOf(instance) };
    const result = (await testPort(session, attempt))?.result ?? 'unclear';
    if (result === 'connected' || result === 'unclear') return null;
    if (result === 'loopback') return loopbackAddress(attempt);
    if (result !== 'timed-out' || !instance.firewalled) return portClosed(attempt, result);

    const target = { instance, address: attempt.address, arbiter: openHost(arbiter.id, arbiter.address) };
    const [trace] = await this.tracer.run(target, [session]);
    // The job admits the nodes' own addresses before they connect, so only another address is an obstacle already.
    const own = addressesToAdmit(nodes);
    const dropped = trace && 'addresses' in trace ? trace.addresses : [];
    const isObstacle = dropped.length > 0 && !dropped.some((address) => isWithin(address, own));
    return isObstacle ? this.explainTrace(attempt, target, trace) : null;
  }

  private async explainTrace(
    attempt: FailedDial,
    { instance }: TracedPort,
    trace: FirewallTrace = { result: 'unknown' },
  ): Promise<Finding> {
    if (trace.result === 'passed') return portClosed(attempt, 'timed-out');
    const firewall = await this.firewalls.of(instance);
    const nodes = [{ name: attempt.name ?? attempt.subject, trace }];
    const drop = findDrop(firewall, nodes);
    const cause = drop
      ? error('firewall_drops_node', attempt.subject, drop)
      : error('firewall_may_drop_node', attempt.subject, possibleDrop(firewall, nodes));
    return portFirewalled(attempt, cause);
  }
}
