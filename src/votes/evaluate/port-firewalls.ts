import { Injectable } from '@nestjs/common';
import type { QnetdCluster } from '../../corosync/tools/qnetd-tool.ts';
import type { ToolReading } from '../../corosync/tools/tool.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Database } from '../../platform/database/database.ts';
import { NewestViews } from '../store/newest-views.ts';
import { plainAddress } from '../rules/addresses.ts';
import { clustersIn, type ClusterViews, type FirewalledNode, type Inventory } from '../rules/views.ts';
import { firewallCommand, translatedAddresses, type PortFirewall } from '../rules/firewall/port-firewall.ts';
import type { VoteState } from '../rules/vote-state.ts';
import { clientAddresses, hasSuspects } from '../rules/client-addresses.ts';

interface Evaluated {
  readonly cluster: ClusterWithNodes;
  readonly vote: VoteState;
  readonly views: ClusterViews;
}

/** Keeps what is known about the firewall of a port and the nodes behind it. */
@Injectable()
export class PortFirewalls {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly clusters: ClustersStore,
    private readonly customers: CustomersStore,
    private readonly views: NewestViews,
  ) {}

  /** The firewall that the instance has, or would get. */
  async of({ arbiterId, customerId, port, admit }: QnetdInstance): Promise<PortFirewall> {
    const session = this.database.read;
    const arbiter = await this.arbiters.find(session, EVERYTHING, arbiterId);
    const customer = customerId === null ? null : await this.customers.find(session, EVERYTHING, customerId);
    return { port, admit, command: firewallCommand(arbiter?.address ?? arbiterId, customer?.name ?? customerId) };
  }

  /**
   * The nodes of the onboarded clusters among these.
   * @param listed qnetd's clients, whose addresses are more recent than the stored ones, for example right after an onboarding
   */
  async nodesOf(
    clusters: readonly ClusterWithNodes[],
    listed?: ToolReading<readonly QnetdCluster[]>,
  ): Promise<FirewalledNode[]> {
    const clients = new Map(clustersIn(listed).map((one) => [one.name, one.clients]));
    const described: FirewalledNode[] = [];
    for (const { name, nodes } of clusters.filter(({ state }) => state === 'onboarded'))
      for (const node of nodes) {
        const client = clients.get(name)?.find(({ nodeId }) => nodeId === node.nodeId);
        const wayIn = client ? plainAddress(client.address) : node.wayIn;
        described.push({ id: node.id, wayIn, trace: node.firewallTrace, own: await this.views.addressesOf(node) });
      }
    return described;
  }

  /** Votes are evaluated often, so the firewall is loaded only if a finding could be about it. */
  async ofCluster(cluster: ClusterWithNodes): Promise<Inventory['firewall']> {
    const nodes = await this.nodesOf([cluster]);
    if (nodes.every(({ trace }) => trace === null) && translatedAddresses(nodes).length === 0) return undefined;
    const instance = await this.arbiters.findInstance(this.database.read, cluster.instanceId);
    return instance?.firewalled ? { ...(await this.of(instance)), nodes } : undefined;
  }

  /**
   * Remembers the address from which each node's device last connected. Behind an address translation only qnetd's list shows it, and only
   * while the node is connected. A firewall that is set up later needs it.
   */
  async recordClientAddresses(evaluations: readonly Evaluated[]): Promise<void> {
    const changed: { id: string; wayIn: string }[] = [];
    for (const evaluation of evaluations) {
      const addresses = clientAddresses(evaluation.views, evaluation.vote, await this.permittedFor(evaluation));
      for (const { id, wayIn: before } of evaluation.cluster.nodes) {
        const wayIn = addresses.get(id) ?? before;
        if (wayIn !== null && wayIn !== before) changed.push({ id, wayIn });
      }
    }
    if (changed.length > 0) await this.database.write((tx) => this.clusters.recordClientAddresses(tx, changed));
  }

  private async permittedFor({ vote, cluster }: Evaluated): Promise<readonly string[]> {
    if (!hasSuspects(vote)) return [];
    return (await this.arbiters.findInstance(this.database.read, cluster.instanceId))?.admit ?? [];
  }
}
