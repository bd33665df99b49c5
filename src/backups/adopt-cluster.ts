import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { AuditEvent } from '../audit/rules/event.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { NO_DEVICE, recordDevice } from '../changes/steps/device/record-device.ts';
import type { ConfView } from '../corosync/conf/read.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore, newDependency } from '../inventory/arbiters/dependencies.store.ts';
import { isLeftBehind, type Dependency } from '../inventory/arbiters/rules/dependency.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { StoreStates } from '../votes/evaluate/store-states.ts';
import { deviceFor } from '../votes/rules/arithmetic.ts';
import { AdoptCertificates } from './adopt-certificates.ts';
import { adopted, adoptedDetail, differs, leftBehind } from './rules/differences.ts';
import { configuredQnetd, keysOf, namedQnetds, namesInstance, qnetdFor } from './rules/serving-host.ts';
import type { SeenCluster, SeenNode } from './survey-hosts.ts';
import { valuesOf } from '../audit/rules/values.ts';

/** An instance with the address of its present host. */
type PlacedInstance = QnetdInstance & { readonly address: string };

/** Makes the records of a cluster say what its nodes have: whether a device, from which qnetd, and with which certificates. */
@Injectable()
export class AdoptCluster {
  constructor(
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly store: CertificatesStore,
    private readonly certificates: AdoptCertificates,
    private readonly dependencies: DependenciesStore,
    private readonly votes: StoreStates,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Each instance by its address and port, also by those of the hosts that it has left. */
  async preparedByPlace(session: Session): Promise<ReadonlyMap<string, PlacedInstance>> {
    const addresses = new Map((await this.arbiters.all(session)).map((one) => [one.id, voteAddressOf(one)]));
    const prepared = await this.arbiters.preparedInstances(session);
    const placed = prepared.map((instance) => ({ ...instance, address: addresses.get(instance.arbiterId) ?? '' }));
    const at = (address: string, one: PlacedInstance) => keysOf(address, one).map((key) => [key, one] as const);
    const former = placed.flatMap((one) => one.formerHosts.flatMap(({ address }) => at(address, one)));
    return new Map([...former, ...placed.flatMap((one) => at(one.address, one))]);
  }

  /** @param instances the prepared ones, by address and port */
  async run(tx: Transaction, seen: SeenCluster, instances: ReadonlyMap<string, PlacedInstance>): Promise<Finding[]> {
    const { cluster, nodes } = seen;
    const [first] = nodes;
    if (!first) return [];
    const { name } = cluster;
    const { view } = first;
    const where = configuredQnetd(view);
    const instanceAt = (qnetd: string | null): PlacedInstance | undefined =>
      instances.get(qnetdFor(cluster.customerId, qnetd)) ?? instances.get(qnetd ?? '');
    // Nodes that name the old and the new host of one instance are between two steps of following it.
    const meant = (qnetd: string | null): string | null => instanceAt(qnetd)?.id ?? qnetd;
    if (nodes.some((node) => meant(configuredQnetd(node.view)) !== meant(where)))
      return [
        differs(name, 'Its nodes disagree on the device. Make corosync.conf the same on all, and compare again.'),
      ];
    if (where === null) return cluster.state === 'onboarded' ? this.offboard(tx, cluster) : [];
    const instance = instanceAt(where);
    const isOurs =
      instance &&
      [null, cluster.customerId].includes(instance.customerId) &&
      (await this.holdsAny(tx, instance, nodes));
    // Umpire has never given a device to a registered cluster with a stock one.
    if (!isOurs && cluster.state === 'registered' && nodes.every(({ jobId }) => jobId === null)) return [];
    if (!isOurs)
      return [
        differs(
          name,
          `Its device uses ${where}, which is no qnetd on record for it. Register that arbiter or correct its address, and compare again.`,
        ),
      ];
    const hasChanged = view.clusterName !== name || view.nodes.length !== cluster.nodes.length;
    return [
      ...(await this.move(tx, cluster, instance)),
      ...(await this.onboard(tx, cluster, nodes, view)),
      ...(await this.adoptCertificates(tx, cluster, nodes, instance)),
      ...(await this.adoptDependencies(tx, seen, instance)),
      ...(hasChanged
        ? [differs(name, 'Its name or its nodes have changed. Run "umpire reconcile" after "umpire unfreeze".')]
        : []),
    ];
  }

  private async holdsAny(tx: Transaction, { id }: QnetdInstance, nodes: readonly SeenNode[]): Promise<boolean> {
    for (const { certificate } of nodes)
      if (certificate && (await this.certificates.issuerOf(tx, id, certificate))) return true;
    return false;
  }

  private async offboard(tx: Transaction, cluster: Cluster): Promise<Finding[]> {
    const { id: clusterId, name } = cluster;
    await recordDevice(tx, this.clusters, clusterId, NO_DEVICE, this.clock.now());
    await this.votes.forget(tx, [clusterId]);
    // Those that the arbiter refuses are recorded as revoked afterwards.
    for (const certificate of await this.store.installedOf(tx, EVERYTHING, clusterId))
      await this.certificates.supersede(tx, certificate);
    await this.record(tx, cluster, { kind: 'cluster.offboarded', data: { clusterId, name } });
    return [adopted(name, 'It has no device any more.')];
  }

  private async move(
    tx: Transaction,
    cluster: Cluster,
    { id: instanceId, arbiterId, port }: QnetdInstance,
  ): Promise<Finding[]> {
    const { id: clusterId, name, instanceId: fromInstanceId } = cluster;
    if (fromInstanceId === instanceId) return [];
    await this.clusters.moveTo(tx, { id: clusterId, arbiterId, instanceId, updatedAt: this.clock.now() });
    await this.record(tx, cluster, {
      kind: 'cluster.moved',
      data: { clusterId, name, fromInstanceId, toInstanceId: instanceId },
      values: valuesOf({ arbiterId: cluster.arbiterId, instanceId: fromInstanceId }, { arbiterId, instanceId }),
    });
    const arbiter = await this.arbiters.find(tx, EVERYTHING, arbiterId);
    return [adopted(name, `It has moved to ${arbiter?.name}:${port}.`)];
  }

  /** What the onboarding took out of corosync.conf is lost with its job, so an off-boarding will add no two_node. */
  private async onboard(
    tx: Transaction,
    cluster: Cluster,
    nodes: readonly SeenNode[],
    view: ConfView,
  ): Promise<Finding[]> {
    const { id: clusterId, name } = cluster;
    const nodeCount = view.nodes.length;
    const device =
      view.quorum.device?.net?.algorithm === 'ffsplit'
        ? ({ algorithm: 'ffsplit', votes: 1 } as const)
        : deviceFor(nodeCount);
    const onRecord = { state: 'onboarded', device, setAside: { nodeCount, lines: [] } } as const;
    if (!(await recordDevice(tx, this.clusters, clusterId, onRecord, this.clock.now()))) return [];
    for (const { node, identity } of nodes) await this.clusters.updateNode(tx, { id: node.id, ...identity });
    await this.record(tx, cluster, {
      kind: 'cluster.onboarded',
      data: { clusterId, name, algorithm: device.algorithm },
    });
    return [adopted(name, 'It has been onboarded.')];
  }

  private async adoptCertificates(
    tx: Transaction,
    cluster: Cluster,
    nodes: readonly SeenNode[],
    instance: QnetdInstance,
  ): Promise<Finding[]> {
    const { id: clusterId, name, customerId } = cluster;
    const before = await this.store.installedOf(tx, EVERYTHING, clusterId);
    const findings: Finding[] = [];
    for (const { node, view, certificate: seen, jobId } of nodes) {
      const place = {
        purpose: 'client',
        state: 'installed',
        customerId,
        arbiterId: instance.arbiterId,
        clusterId,
        nodeId: node.id,
        jobId: jobId ?? '',
      } as const;
      const isOwn = seen?.description.subject === `CN=${view.clusterName}`;
      const found = isOwn ? await this.certificates.one(tx, instance.id, seen, place) : null;
      if (!found)
        findings.push(
          differs(
            name,
            `${node.address} has no certificate for its qnetd. Run "umpire reconcile" after "umpire unfreeze".`,
          ),
        );
      else if (found.isChanged)
        findings.push(
          adoptedDetail('certificates', name, `${node.address} has certificate ${found.certificate.serial}.`),
        );
      for (const old of before)
        if (found && old.nodeId === node.id && old.id !== found.certificate.id)
          await this.certificates.supersede(tx, old);
    }
    return findings;
  }

  /** Records which former hosts of its instance the cluster still needs: each one that any of its nodes may name. */
  private async adoptDependencies(tx: Transaction, seen: SeenCluster, instance: PlacedInstance): Promise<Finding[]> {
    const { cluster, nodes, unread } = seen;
    const named = namedQnetds(nodes);
    const needed = instance.formerHosts.filter(
      (host) =>
        host.kind === 'left' && host.address !== instance.address && namesInstance(named, host.address, instance),
    );
    const isOver = (one: Dependency): boolean =>
      isLeftBehind(one, instance.id) && unread.length === 0 && !namesInstance(named, one.address, instance);
    await this.dependencies.change(tx, cluster.id, (before) => [
      ...before.filter((one) => !isOver(one)),
      ...needed
        .filter((host) => !before.some((one) => isLeftBehind(one, instance.id) && one.address === host.address))
        .map((host) => newDependency('left-behind', instance, host)),
    ]);
    return needed.slice(-1).map((host) => leftBehind(cluster, host.address));
  }

  private record(tx: Transaction, { customerId }: Cluster, event: AuditEvent): Promise<void> {
    return this.audit.record(tx, THE_SERVICE, customerId, event);
  }
}
