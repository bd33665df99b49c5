import { Injectable } from '@nestjs/common';
import { RefusedClients } from '../../../certificates/refused-clients.ts';
import type { RefusedClient } from '../../../certificates/rules/refusal.ts';
import { gatherFacts, glanceAt } from '../../engine/hosts/gather-facts.ts';
import { StepFailure, type HostStepWork } from '../../engine/step.ts';
import type { GlancedNode } from '../../rules/gates/step-gates.ts';
import { minutesForJob } from '../../rules/jobs/window.ts';
import type { HandedNode } from '../hand-over/node-orders.ts';
import type { QnetdAddress } from '../hand-over/rules/sides.ts';
import { tryReconnection } from './new-connections.ts';
import { clientLines, connectedNodes } from './rules/clients.ts';
import { allowsHandOver, deviceStartFindings, type ConnectedCluster } from './rules/restart.ts';
import { section, type Sections } from '../../../corosync/facts/sections.ts';
import { placeOf, type InstanceIdentity } from '../../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { qnetdListTool, type QnetdCluster } from '../../../corosync/tools/qnetd-tool.ts';
import type { ToolReading } from '../../../corosync/tools/tool.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { ClustersStore, type ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { CheckPermits } from '../../../inventory/permits/check-permits.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { Database } from '../../../platform/database/database.ts';
import { sideBySide } from '../../../platform/side-by-side.ts';

type SessionOf = (hostId: string, subject: string) => HostSession;

/** The clients of a qnetd instance, and the state of the nodes of all their clusters. */
export interface ClientsProbe {
  readonly clusters: readonly QnetdCluster[];
  readonly connected: readonly ConnectedCluster[];
  /** Covers who is connected and which nodes each client sees. The host compares it right before a restart. */
  readonly digest: string;
}

/** Nodes are checked in parallel, each over a connection of its own. */
const AT_ONCE = 24;

/**
 * Asks qnetd who is connected, and then checks every node of each of these clusters.
 * @param served the clusters of the instance; only onboarded ones are known to be ours
 */
export const probeClients = async (
  arbiter: { readonly id: string; readonly name: string; readonly instance: InstanceIdentity },
  served: readonly ClusterWithNodes[],
  session: SessionOf,
  clock: Clock,
): Promise<ToolReading<ClientsProbe>> => {
  const read = (sections: Sections) => {
    const printed = section(sections, 'clients');
    return { printed: printed.stdout, reading: qnetdListTool.parse(printed, arbiter.name) };
  };
  const { key } = placeOf(arbiter.instance);
  const found = await gatherFacts(session(arbiter.id, arbiter.name), SCRIPTS.lookClients, clock, read, [key]);
  if ('unreachable' in found) return { kind: 'unknown', finding: found.unreachable };
  const { printed, reading } = found.facts;
  if (reading.kind !== 'known') return reading;
  const connected = await checkNodes(reading.value, served, session, clock);
  return { kind: 'known', value: { clusters: reading.value, connected, digest: sha256(clientLines(printed)) } };
};

const checkNodes = async (
  clusters: readonly QnetdCluster[],
  served: readonly ClusterWithNodes[],
  session: SessionOf,
  clock: Clock,
): Promise<ConnectedCluster[]> => {
  const ours = new Map(served.filter(({ state }) => state === 'onboarded').map((cluster) => [cluster.name, cluster]));
  const nodes = clusters.flatMap(({ name }) => ours.get(name)?.nodes ?? []);
  const glances = new Map<string, GlancedNode>();
  await sideBySide(nodes, AT_ONCE, async ({ id, address }) => {
    const found = await glanceAt(session(id, address), address, clock);
    glances.set(id, { id, address, found });
  });
  return clusters.map(({ name }) => ({
    name,
    nodes: ours.get(name)?.nodes.flatMap(({ id }) => glances.get(id) ?? []) ?? null,
  }));
};

/** The clients of a qnetd, for the steps of a job about its arbiter. */
@Injectable()
export class ConnectedClients {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly refusedClients: RefusedClients,
    private readonly permits: CheckPermits,
    private readonly clock: Clock,
  ) {}

  /** Asks qnetd who is connected now, and checks all nodes of those clusters. */
  async read(
    { subject, hostId, hostOf }: Pick<HostStepWork<unknown>, 'subject' | 'hostId' | 'hostOf'>,
    instanceId: string,
  ): Promise<ToolReading<ClientsProbe>> {
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    if (!instance) throw new Error(`qnetd ${instanceId} no longer exists`);
    const served = await this.clusters.ofInstance(this.database.read, EVERYTHING, instanceId);
    return probeClients({ id: hostId, name: subject, instance }, served, hostOf, this.clock);
  }

  /**
   * Has every connected node make a new connection, as it must after a restart of qnetd (invariant 52). Nodes that Umpire cannot reach are
   * left out, or one of them could make the certificate of all expire. So are revoked ones, which are meant to stay away.
   * @returns why nodes could not, and the ids of those whose handshake was accepted
   */
  async tryAll(
    sessionOf: SessionOf,
    instanceId: string,
    { clusters, connected }: ClientsProbe,
  ): Promise<{ obstacles: Finding[]; accepted: Set<string> }> {
    const { served, qnetd } = await this.recordsOf(instanceId);
    const refused = new Map((await this.refused(instanceId)).map((client) => [client.hostId, client]));
    const names = new Map(served.flatMap(({ nodes }) => nodes.map(({ id, name }) => [id, name])));
    const nodes = connectedNodes(connected, clusters).filter(({ id }) => refused.get(id)?.cause !== 'revoked');
    const obstacles: Finding[] = [];
    const accepted = new Set<string>();
    await sideBySide(nodes, AT_ONCE, async ({ id, address: subject, clusterName }) => {
      // One is enough for a refusal, and each may take a quarter of a minute.
      if (obstacles.length > 0) return;
      const dial = { subject, name: names.get(id) ?? null, address: qnetd.host, port: qnetd.port, clusterName };
      const node = { ...dial, session: sessionOf(id, subject), isDistrustedByHand: refused.get(id)?.since === null };
      const result = await tryReconnection(node, this.clock);
      if (result === 'accepted') accepted.add(id);
      else if (result !== 'unproven') obstacles.push(result);
    });
    return { obstacles: obstacles.toSorted((one, other) => one.subject.localeCompare(other.subject)), accepted };
  }

  /** @returns the ids of the nodes whose handshake was accepted. @throws StepFailure if a node could not connect again */
  async requireReconnection(sessionOf: SessionOf, instanceId: string, probe: ClientsProbe): Promise<Set<string>> {
    const { obstacles, accepted } = await this.tryAll(sessionOf, instanceId, probe);
    if (obstacles[0]) throw new StepFailure(obstacles[0]);
    return accepted;
  }

  /**
   * The nodes of the connected clusters, if each allows a hand-over, and its certificate would be accepted from a new device; otherwise null.
   * @throws StepFailure if a node could not connect again
   */
  async readyForHandOver(sessionOf: SessionOf, instanceId: string, probe: ClientsProbe): Promise<HeldClients | null> {
    if (!allowsHandOver(probe.connected) || deviceStartFindings(probe.connected).length > 0) return null;
    const { served, qnetd } = await this.recordsOf(instanceId);
    const held = served.filter((cluster) => probe.connected.some(({ name }) => name === cluster.name));
    if ((await this.permits.windows(held, minutesForJob(2))).length > 0) return null;
    const accepted = await this.requireReconnection(sessionOf, instanceId, probe);
    const nodes = held.flatMap(({ nodes: all }) =>
      all.map(({ id: hostId, address: subject }): HandedNode => {
        return { hostId, subject, members: all.length, votes: all.length, stage: null, was: 'voting' };
      }),
    );
    return nodes.length > 0 && nodes.every(({ hostId }) => accepted.has(hostId)) ? { nodes, qnetd } : null;
  }

  /** The nodes that the instance will refuse at their next handshake. */
  async refused(instanceId: string): Promise<RefusedClient[]> {
    const session = this.database.read;
    return this.refusedClients.of(session, await this.clusters.ofInstance(session, EVERYTHING, instanceId));
  }

  private async recordsOf(instanceId: string): Promise<{ served: ClusterWithNodes[]; qnetd: QnetdAddress }> {
    const session = this.database.read;
    const instance = await this.arbiters.findInstance(session, instanceId);
    const arbiter = instance && (await this.arbiters.find(session, EVERYTHING, instance.arbiterId));
    if (!instance || !arbiter) throw new Error(`qnetd ${instanceId} no longer exists`);
    const served = await this.clusters.ofInstance(session, EVERYTHING, instanceId);
    return { served, qnetd: { host: voteAddressOf(arbiter), port: votePortOf(instance), tls: 'required' } };
  }
}

/** The devices that are held while their qnetd restarts. */
export interface HeldClients {
  readonly nodes: readonly HandedNode[];
  readonly qnetd: QnetdAddress;
}
