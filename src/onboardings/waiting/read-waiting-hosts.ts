import { Injectable } from '@nestjs/common';
import { HostWork, type Visit } from '../../changes/engine/hosts/host-work.ts';
import { readCluster } from '../../inventory/clusters/read-cluster.ts';
import type { ListedCluster } from '../../inventory/clusters/rules/discovery.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import { Installation } from '../../inventory/hosts/installation.ts';
import { asEnrolled } from '../../inventory/tunnels/try-login.ts';
import type { ClaimedCluster } from '../../inventory/tunnels/rules/enrolment.ts';
import type { Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { fail } from '../../kernel/finding.ts';
import { EVERYTHING, onlyCustomer, type Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import { isReadingDue } from './rules/state.ts';
import { WaitingClusters, type WaitingCluster, type WaitingTunnel } from './waiting-clusters.ts';

const HOSTS_AT_ONCE = 16;
/** A stranger's host can say anything, and it is stored and shown. */
const MAX_NAME_LENGTH = 100;
const MAX_KEYS = 16;
const MAX_FINDINGS = 3;
const MAX_PORTS = 4;

const claimIn = ({ name, self, nodes }: ListedCluster): ClaimedCluster => ({
  name: name.slice(0, MAX_NAME_LENGTH),
  self,
  nodes: nodes.map((node) => ({
    nodeId: node.nodeId,
    name: node.name?.slice(0, MAX_NAME_LENGTH) ?? null,
    isMember: node.isMember,
    hostKeys: node.hostKeys.slice(0, MAX_KEYS),
  })),
});

/** The hosts of which a reading could change something. */
const undecidedIn = (clusters: readonly WaitingCluster[]): WaitingTunnel[] =>
  clusters
    .filter(({ state }) => state !== 'ready' && state !== 'running')
    .flatMap(({ hosts }) => hosts.filter(({ isConnected }) => isConnected));

/** Asks the hosts that wait about their clusters. It changes nothing on them, and tells them nothing. */
@Injectable()
export class ReadWaitingHosts {
  constructor(
    private readonly database: Database,
    private readonly waiting: WaitingClusters,
    private readonly tunnels: TunnelsStore,
    private readonly work: HostWork,
    private readonly installation: Installation,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('read-waiting-hosts', (signal) => this.readDue(signal));
  }

  /** Reads those whose cluster is not ready, whether that is due or not. */
  async now(scope: Scope): Promise<void> {
    await this.read('check-waiting', undecidedIn(await this.waiting.all(scope)), new AbortController().signal);
  }

  private async readDue(stop: AbortSignal): Promise<void> {
    const clusters = await this.waiting.all(EVERYTHING);
    const hosts = Map.groupBy(
      clusters.flatMap((cluster) => cluster.hosts),
      ({ customerId }) => customerId,
    );
    const lastCallAt = ({ customerId }: Tunnel): number =>
      Math.max(...(hosts.get(customerId) ?? []).map(({ enrolledAt }) => enrolledAt));
    const due = undecidedIn(clusters).filter((host) => isReadingDue(host, lastCallAt(host), this.clock.now()));
    await this.read('read-waiting', due, stop);
  }

  private async read(lease: string, hosts: readonly Tunnel[], stop: AbortSignal): Promise<void> {
    if (hosts.length === 0) return;
    await this.work.run(lease, await this.installation.id(), stop, async (visit, ended) => {
      await sideBySide(hosts, HOSTS_AT_ONCE, (host) => this.readOne(visit, host, ended));
    });
  }

  private async readOne(visit: Visit, host: Tunnel, ended: AbortSignal): Promise<void> {
    const at = this.clock.now();
    // Its peers may have their sshd on another port.
    const others = await this.tunnels.waiting(this.database.read, onlyCustomer(host.customerId));
    const ports = [...new Set([host, ...others].map(({ sshPort }) => sshPort))].slice(0, MAX_PORTS);
    const listed = await visit(asEnrolled(host), (session) => readCluster(session, host.address, ports)).catch(
      (thrown: unknown) => (ended.throwIfAborted(), fail(hostFailure(thrown))),
    );
    const reading = listed.ok
      ? { at, cluster: claimIn(listed.value), findings: [] }
      : { at, cluster: null, findings: listed.findings.slice(0, MAX_FINDINGS) };
    await this.database.write((tx) => this.tunnels.update(tx, host.id, { reading }));
  }
}
