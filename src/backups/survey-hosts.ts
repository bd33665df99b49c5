import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { databaseUnreadable, readCertificates, type SeenCertificate } from '../certificates/seen-certificates.ts';
import { configOf } from '../changes/rules/gates/node-config.ts';
import type { ConfView } from '../corosync/conf/read.ts';
import type { AccessFacts } from '../corosync/facts/access.ts';
import { nodeFacts } from '../corosync/facts/node-facts.ts';
import { section } from '../corosync/facts/sections.ts';
import { tracesOf, type InstanceTrace, type Traces } from '../corosync/facts/traces.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { builderOf, DatabaseDirectory, Nickname } from '../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { qnetdListTool, type QnetdCluster } from '../corosync/tools/qnetd-tool.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { HostRefusal, type HostSession } from '../inventory/hosts/host-session.ts';
import { readAccess } from '../inventory/hosts/read-access.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { TunnelAccess } from '../inventory/tunnels/tunnel-access.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { fail, succeed, type CalledSubject, type Finding, type Result } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { sideBySide } from '../platform/side-by-side.ts';
import { nodeNotCompared } from './rules/differences.ts';
import { qnetdAt } from './rules/serving-host.ts';

const AT_ONCE = { arbiters: 8, clusters: 24 };
/** A node gives up a call to a dead server after 20 s, and calls again within 10 s (`enrol.sh`). This allows for two such calls. */
const AFTER_START_MS = 60 * SECOND_MS;
const POLL_MS = 250;

export interface SeenInstance extends InstanceTrace {
  readonly database: string;
  readonly certificates: readonly SeenCertificate[];
  readonly clients: readonly QnetdCluster[];
}

export interface SeenArbiter extends Pick<Traces, 'fences'> {
  readonly instances: readonly SeenInstance[];
}

export interface SeenNode extends Pick<Traces, 'fences'> {
  readonly node: Node;
  readonly view: ConfView;
  /** The address and port that its running device asks; null if that is not known. */
  readonly runningQnetd: string | null;
  /** The address to which its device is connected; null if to none. */
  readonly connectedTo: string | null;
  readonly identity: Pick<Node, 'nodeId' | 'name' | 'machineId'>;
  readonly certificate: SeenCertificate | null;
  /** The job that built its database. */
  readonly jobId: string | null;
}

export interface SeenCluster {
  readonly cluster: ClusterWithNodes;
  /** `customer/cluster` */
  readonly fullName: string;
  readonly nodes: readonly SeenNode[];
  /** About the other nodes. */
  readonly unread: readonly Finding[];
  /** Of each node; null if it could not be read. */
  readonly access: readonly (AccessFacts | null)[];
}

/** A host on record, and what was read there. */
export interface SurveyedHost {
  readonly host: Arbiter;
  readonly read: Result<SeenArbiter>;
}

/** Reads what arbiters and nodes have now. Changes nothing. */
@Injectable()
export class SurveyHosts implements OnModuleInit {
  private startedAt = 0;

  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly hosts: ReadHosts,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly tunnels: TunnelsStore,
    private readonly access: TunnelAccess,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.startedAt = this.clock.now();
  }

  /** @param onFailure hears of each cluster that is left out because of a fault */
  async all(
    stop: AbortSignal,
    onFailure: (thrown: unknown) => void,
  ): Promise<{ hosts: SurveyedHost[]; clusters: SeenCluster[] }> {
    const session = this.database.read;
    const arbiters = await this.arbiters.all(session);
    const recorded: ClusterWithNodes[] = [];
    for (const arbiter of arbiters)
      for (const { id } of await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id))
        recorded.push(...(await this.clusters.ofInstance(session, EVERYTHING, id)));
    await this.waitForTunnels(recorded, stop);
    const readArbiter = async (host: Arbiter) => ({ host, read: await this.arbiter(host, stop) });
    const readCluster = (cluster: ClusterWithNodes) =>
      this.cluster(cluster, stop).catch((thrown: unknown) => void onFailure(thrown));
    const hosts = await sideBySide(arbiters, AT_ONCE.arbiters, readArbiter);
    const clusters = await sideBySide(recorded, AT_ONCE.clusters, readCluster);
    return { hosts, clusters: clusters.filter((seen) => seen !== undefined) };
  }

  async arbiter(arbiter: Arbiter, stop: AbortSignal): Promise<Result<SeenArbiter>> {
    const traces = await this.hosts.one(arbiter, stop, async (host) => tracesOf(await host.read(SCRIPTS.lookTraces)));
    if (!traces.ok) return traces;
    const { fences, instances } = traces.value;
    if (instances === null) return fail(databaseUnreadable(arbiter.address));
    const seen = await this.hosts.each(arbiter, stop, instances, (trace, host) => this.instance(host, arbiter, trace));
    return seen.ok ? succeed({ fences, instances: seen.value }) : seen;
  }

  async cluster(cluster: ClusterWithNodes, stop: AbortSignal): Promise<SeenCluster> {
    const access: (AccessFacts | null)[] = cluster.nodes.map(() => null);
    const read = (node: Node, at: number) =>
      this.hosts.one(node, stop, async (host) => {
        // It comes first, because repairing a node whose other files cannot be read may need a window.
        access[at] = await readAccess(host);
        return this.node(host, node);
      });
    const reads = await Promise.all(cluster.nodes.map(read));
    const customer = await this.customers.find(this.database.read, EVERYTHING, cluster.customerId);
    const fullName = `${customer?.name}/${cluster.name}`;
    const nodeAt = (index: number): CalledSubject => {
      const address = cluster.nodes[index]?.address;
      return { subject: `${cluster.name} (${address})`, called: `${fullName} (${address})` };
    };
    return {
      cluster,
      fullName,
      access,
      nodes: reads.flatMap((read) => (read.ok ? [read.value] : [])),
      unread: reads.flatMap(({ ok, findings: [cause] }, index) => (ok ? [] : [nodeNotCompared(nodeAt(index), cause)])),
    };
  }

  private async instance(host: HostSession, arbiter: Arbiter, trace: InstanceTrace): Promise<SeenInstance> {
    const { key, database } = placeOf({ customerId: trace.isShared ? null : '', port: trace.port });
    const certificates = await readCertificates(host, 'arbiter', database);
    if (certificates === null) throw new HostRefusal(databaseUnreadable(arbiter.address));
    const printed = section(await host.read(SCRIPTS.lookClients, { args: [key] }), 'clients');
    const list = qnetdListTool.parse(printed, arbiter.name);
    return { ...trace, database, certificates, clients: list.kind === 'known' ? list.value : [] };
  }

  private async node(host: HostSession, node: Node): Promise<SeenNode> {
    const facts = nodeFacts(await host.read(SCRIPTS.gatherNode), this.clock.now(), node.address);
    const config = configOf({ facts });
    const certificates = await readCertificates(host, 'node', DatabaseDirectory.qdevice);
    if (!config?.ok || certificates === null)
      throw new HostRefusal(config?.findings[0] ?? databaseUnreadable(node.address));
    const { view } = config.value;
    const nodeId = facts.quorum.kind === 'known' ? facts.quorum.value.nodeId : node.nodeId;
    const name = view.nodes.find((listed) => listed.nodeId === nodeId)?.name ?? node.name;
    const net = facts.device.kind === 'known' ? facts.device.value.net : null;
    return {
      node,
      view,
      runningQnetd: net && qnetdAt(net.host, net.port),
      connectedTo: net?.state === 'connected' ? net.host.toLowerCase() : null,
      identity: { nodeId, name, machineId: facts.machineId },
      certificate: certificates.find(({ nickname }) => nickname === Nickname.clusterCert) ?? null,
      jobId: builderOf(facts.database),
      fences: tracesOf(await host.read(SCRIPTS.lookTraces)).fences,
    };
  }

  /** Just after a start, no node with a tunnel can be read. This waits until they have connected, or have had the time to. */
  private async waitForTunnels(clusters: readonly ClusterWithNodes[], stop: AbortSignal): Promise<void> {
    if (!this.config.tunnels) return;
    const tunnels = await this.tunnels.admittedIds(this.database.read);
    const used = clusters.flatMap(({ nodes }) => nodes.flatMap(({ via }) => (via && tunnels.has(via) ? [via] : [])));
    while (this.hasJustStarted() && (await this.access.states(used)).includes('absent'))
      await sleep(POLL_MS, undefined, { signal: stop });
  }

  /** A clock that is set back must not prolong the wait by as much. */
  private hasJustStarted(): boolean {
    return Math.abs(this.clock.now() - this.startedAt) < AFTER_START_MS;
  }
}
