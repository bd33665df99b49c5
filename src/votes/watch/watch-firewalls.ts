import { isDeepStrictEqual } from 'node:util';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import type { FirewallTrace } from '../../inventory/clusters/rules/firewall-trace.ts';
import { HostSession } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { LocalQueue } from '../../platform/queue/memory-queue.ts';
import type { WorkOutcome } from '../../platform/queue/queue.ts';
import { EvaluateVotes } from '../evaluate/evaluate-votes.ts';
import { ProcessReadings } from '../evaluate/process-readings.ts';
import { evidenceIn, type NodeEvidence } from '../rules/evidence.ts';
import { withoutPushes } from '../rules/pushes.ts';
import { isCutOff } from '../rules/firewall/vote-rules.ts';
import { TraceFirewall } from '../read/trace-firewall.ts';
import { voteAddressOf } from '../../inventory/arbiters/rules/vote-address.ts';
import { KeptConnections } from '../read/kept-connections.ts';

const TRACE_FIREWALL = 'trace-firewall';
/** Traces share a connection to the arbiter, and sshd allows ten sessions on one. */
const TRACES_AT_ONCE = 6;

interface CutOff {
  readonly instance: QnetdInstance;
  readonly nodes: readonly NodeEvidence[];
}

/** Traces nodes that cannot connect to a port with a firewall, and stores the results for the findings of their vote. It admits nobody. */
@Injectable()
export class WatchFirewalls implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly evaluate: EvaluateVotes,
    private readonly readings: ProcessReadings,
    private readonly tracer: TraceFirewall,
    private readonly queue: LocalQueue,
    // Apart from those of the readings: a trace that fails drops its connection.
    private readonly connections: KeptConnections,
  ) {}

  onModuleInit(): void {
    this.queue.register({
      name: TRACE_FIREWALL,
      concurrency: TRACES_AT_ONCE,
      process: (id, { signal }) => this.update(id, signal),
    });
  }

  closeIdle(): Promise<void> {
    return this.connections.closeIdle();
  }

  /** Call this after the nodes of a cluster were read. A trace takes seconds, so it runs apart from the readings. */
  async traceIfNeeded(cluster: ClusterWithNodes): Promise<void> {
    const hasTraces = cluster.nodes.some(({ firewallTrace }) => firewallTrace !== null);
    if (hasTraces || (await this.findCutOff(cluster))) await this.queue.wake(TRACE_FIREWALL, cluster.id);
  }

  private async update(clusterId: string, signal: AbortSignal): Promise<WorkOutcome> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, clusterId);
    if (cluster?.state !== 'onboarded') return 'done';
    const cutOff = await this.findCutOff(cluster);
    const traces = cutOff && (await this.trace(cluster, cutOff, signal));
    const changed = cluster.nodes.flatMap(({ id, firewallTrace: before }) => {
      const firewallTrace = traces?.get(id) ?? null;
      return isDeepStrictEqual(firewallTrace, before) ? [] : [{ id, firewallTrace }];
    });
    if (changed.length === 0 || signal.aborted) return 'done';
    await this.database.write((tx) => this.clusters.recordFirewallTraces(tx, changed));
    await this.readings.reevaluate([clusterId]);
    return 'done';
  }

  private async findCutOff(cluster: ClusterWithNodes): Promise<CutOff | null> {
    const instance = await this.arbiters.findInstance(this.database.read, cluster.instanceId);
    if (!instance?.firewalled) return null;
    const evidence = evidenceIn(withoutPushes((await this.evaluate.gather(cluster)).views));
    const nodes = evidence.nodes.filter((node) => isCutOff(evidence, node));
    return nodes.length > 0 ? { instance, nodes } : null;
  }

  private async trace(
    cluster: ClusterWithNodes,
    { instance, nodes }: CutOff,
    signal: AbortSignal,
  ): Promise<ReadonlyMap<string, FirewallTrace | undefined> | null> {
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, instance.arbiterId);
    if (!arbiter) return null;
    const sessionOf = (host: HostRef) =>
      new HostSession(host.id, host.address, this.connections.to(host), null, signal);
    const target = { instance, address: voteAddressOf(arbiter), arbiter: sessionOf(arbiter) };
    const sessions = nodes.map(({ id, device }) => {
      const host = cluster.nodes.find((node) => node.id === id);
      return host && device.kind === 'known' ? sessionOf(host) : null;
    });
    const traces = await this.tracer.run(target, sessions);
    return new Map(nodes.map(({ id }, at) => [id, traces[at]]));
  }
}
