import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { seenCertificates } from '../../../certificates/seen-certificates.ts';
import type { Sections } from '../../../corosync/facts/sections.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { DatabaseDirectory, Nickname } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { portsOf, voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { FoundCluster } from '../../../inventory/clusters/rules/found-cluster.ts';
import { fail, succeed, warning, type Finding, type Result } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { clusterOf, type Destination, type PlanRequest } from '../../engine/job-kind.ts';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import { databaseObstacle } from '../../rules/gates/database-gates.ts';
import { seenArbiter, whyUnreachable, type ArbiterFound } from '../../rules/gates/situation.ts';
import type { ReadConfig } from '../../rules/gates/node-config.ts';
import { otherVoteOf } from '../../../votes/rules/other-qnetd.ts';
import { FindNodes } from './find-nodes.ts';
import type { ReachedNode } from './node-records.ts';
import type { ReconcileOptions } from './reconcile-options.ts';
import { nameOf, type ReconcilingSituation } from './rules/membership.ts';
import { isClientOf } from './rules/rules.ts';
import { isLeftBehind } from '../../../inventory/arbiters/rules/dependency.ts';
import { awaitsNewHost } from '../../../inventory/arbiters/rules/former-host.ts';
import { departureFindings, type ServingHost } from '../../steps/former-hosts/rules/departure.ts';
import { qnetdArguments } from '../../steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../../steps/former-hosts/server-certificates.ts';

export interface Inspection {
  readonly situation: ReconcilingSituation;
  readonly found: FoundCluster;
  readonly members: readonly ReachedNode[];
  /** The certificates that nodes may have, with the inventory id of the node that can still use each. */
  readonly certificates: readonly { readonly certificate: Certificate; readonly holder: string | null }[];
  /** The other qnetd of a move that was given up, which accepts the same certificates as before. null if it cannot be reached. */
  readonly otherQnetd: ArbiterFound | null;
  /** Whether the cluster gets its vote from a qnetd on the arbiter that the stock tools have set up. */
  readonly usesStockQnetd: boolean;
}

/** For an onboarded cluster that no qnetd of this service lists. Somebody else may be meant to give its vote now. */
const takeBackFindings = ({ target }: PlanRequest<unknown>, members: readonly ReachedNode[]): Finding[] => {
  const { name, dependencies } = clusterOf(target);
  const other = otherVoteOf(
    { host: voteAddressOf(target.arbiter), ports: portsOf(target.instance) },
    members.flatMap(({ facts: { device } }) => (device.kind === 'known' ? device.value.net : [])),
  );
  const isFormerHost = dependencies.some(({ address }) => address === other?.host);
  return other && !isFormerHost ? [warning('takes_cluster_back', name, { ...other })] : [];
};

/** Gathers everything on which a reconciliation is decided. */
@Injectable()
export class InspectCluster {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly dependencies: DependenciesStore,
    private readonly certificates: CertificatesStore,
    private readonly nodes: FindNodes,
    private readonly servers: ServerCertificates,
    private readonly clock: Clock,
  ) {}

  async run(request: PlanRequest<ReconcileOptions>, to: Destination): Promise<Result<Inspection>> {
    const { target, options, openOther } = request;
    const { instance } = to;
    const cluster = clusterOf(target);
    const census = await this.nodes.run(request, cluster);
    if (!census.ok) return census;
    const { config, members, dead } = census.value;
    const name = config.view.clusterName;
    const kind = members[0]?.facts.pve ? 'pve' : 'corosync';
    const onboarded = cluster.state === 'onboarded';
    const isNewThere = !onboarded || instance.id !== cluster.instanceId;
    const [arbiter, before, other, certificates, unrecorded, there] = await Promise.all([
      probeArbiter(to.arbiter, instance, () => openOther(to.arbiter), this.clock),
      this.probeFormer(request, to, config),
      this.probeOther(request, to, members),
      this.certificatesOf(cluster, isNewThere ? [] : members, name),
      this.unrecordedOfOthers(cluster, members),
      this.clusters.namesAtInstance(this.database.read, EVERYTHING, instance.id),
    ]);
    // It has to refuse the old certificates.
    if (onboarded && before && 'unreachable' in before.found) return fail(before.found.unreachable);
    const unseen = other ? whyUnreachable(other) : [];
    // Only the qnetd that votes can tell whether the dead nodes are dead.
    const isNeeded = other !== null && dead.length > 0 && members.some((member) => isClientOf(member, other));
    if (isNeeded && unseen.length > 0) return fail(...unseen);
    const connected = clientsOf(before ?? arbiter, name);
    const situation: ReconcilingSituation = {
      ...options,
      cluster: { name, kind, onboarded },
      nodes: members.map(({ id, address, record, facts }) => ({
        id,
        address,
        isRouted: record.via !== null,
        found: { facts },
      })),
      absent: dead.map((node) => ({ id: '', address: nameOf(node), nodeId: node.nodeId })),
      arbiter: { ...arbiter, isNext: arbiter.id !== cluster.arbiterId },
      config,
      dead,
      certified: certificates.flatMap(({ holder }) => holder ?? []),
      isNewThere,
      namesThere: there.filter(({ id }) => id !== cluster.id).map((one) => one.name),
      connected: [...connected, ...(other ? clientsOf(other, name) : [])],
    };
    const usesStockQnetd = before !== null && seenArbiter(before)?.database === 'database' && connected.length > 0;
    const found: FoundCluster = { name, kind, nodes: members.map(({ record }) => record) };
    const otherQnetd = unseen.length === 0 ? other : null;
    const ours = [arbiter, other, before?.place.key === placeOf(target.instance).key ? before : null];
    const isServed = ours.some((qnetd) => qnetd && clientsOf(qnetd, name).length > 0);
    return succeed(
      { situation, found, members, certificates: [...certificates, ...unrecorded], otherQnetd, usesStockQnetd },
      [
        ...census.findings,
        ...(onboarded && !isServed ? takeBackFindings(request, members) : []),
        ...unseen.map((finding): Finding => ({ ...finding, severity: 'warning' })),
      ],
    );
  }

  /** Checks that the nodes of a cluster can be made to tell the former hosts of its instance from the present one. */
  async checkDeparture(
    cluster: Cluster,
    { arbiter, instance }: Destination,
    oldHostIsOff: boolean,
  ): Promise<Finding[]> {
    const left = cluster.dependencies.filter((dependency) => isLeftBehind(dependency, instance.id));
    if (left.length === 0) return [];
    return departureFindings({
      cluster: cluster.name,
      qnetd: qnetdArguments(arbiter.address, instance.customerId),
      from: await Promise.all(left.map(({ address, certificateId }) => this.hostWith(address, certificateId))),
      to: awaitsNewHost(instance) ? null : await this.hostWith(voteAddressOf(arbiter), instance.serverCertificateId),
      oldHostIsOff,
      now: this.clock.now(),
    });
  }

  private async hostWith(address: string, certificateId: string | null): Promise<ServingHost> {
    const [certificate] = await this.servers.withIds([certificateId]);
    return { address, notBefore: certificate?.notBefore ?? null, notAfter: certificate?.notAfter ?? null };
  }

  /** After several moves that were given up, the one that the nodes use comes first. A job works on two arbiters at most. */
  private async probeOther(
    { target, openOther }: PlanRequest<unknown>,
    to: Destination,
    members: readonly ReachedNode[],
  ): Promise<ArbiterFound | null> {
    const all = await this.dependencies.otherQnetdsOf(this.database.read, clusterOf(target));
    const inReach = all.filter(({ arbiter }) => new Set([arbiter.id, target.arbiter.id, to.arbiter.id]).size <= 2);
    const isUsed = ({ arbiter, instance }: Destination): boolean =>
      members.some((member) => isClientOf(member, { address: voteAddressOf(arbiter), port: votePortOf(instance) }));
    const other = inReach.find(isUsed) ?? inReach[0];
    return other ? probeArbiter(other.arbiter, other.instance, () => openOther(other.arbiter), this.clock) : null;
  }

  /** A job that was given up may have left these on nodes that are gone. */
  private async unrecordedOfOthers(
    { id }: Cluster,
    members: readonly ReachedNode[],
  ): Promise<Inspection['certificates']> {
    const unrecorded = await this.certificates.unrecordedOf(this.database.read, EVERYTHING, id);
    return unrecorded
      .filter(({ nodeId }) => !members.some((member) => member.id === nodeId))
      .map((certificate) => ({ certificate, holder: null }));
  }

  /** The qnetd on the recorded arbiter that the cluster is leaving; null if it stays where it is. Any unknown port may be the stock one. */
  private async probeFormer(
    { target: { arbiter, instance }, openHost }: PlanRequest<unknown>,
    to: Destination,
    { view }: ReadConfig,
  ): Promise<ArbiterFound | null> {
    const port = view.quorum.device?.net?.port ?? instance.port;
    const isRecorded = portsOf(instance).includes(port);
    if (to.instance.id === instance.id && isRecorded) return null;
    return probeArbiter(arbiter, isRecorded ? instance : { ...instance, customerId: null, port }, openHost, this.clock);
  }

  private async certificatesOf(
    { id }: Cluster,
    members: readonly ReachedNode[],
    name: string,
  ): Promise<Inspection['certificates']> {
    const installed = await this.certificates.installedOf(this.database.read, EVERYTHING, id);
    return Promise.all(
      installed.map(async (certificate) => {
        const { nodeId, subject, notAfter } = certificate;
        const member = members.find((candidate) => candidate.id === nodeId);
        const isValid = subject === `CN=${name}` && (notAfter ?? 0) > this.clock.now();
        return { certificate, holder: member && isValid && (await this.holds(member, certificate)) ? member.id : null };
      }),
    );
  }

  /** A database that cannot be read is as good as none. */
  private async holds({ facts, session }: ReachedNode, { sha256 }: Certificate): Promise<boolean> {
    if (databaseObstacle(facts.database, DatabaseDirectory.qdevice, '')) return false;
    const read = (sections: Sections) => seenCertificates(sections, 'node') ?? [];
    const found = await gatherFacts(session, SCRIPTS.gatherCertificates, this.clock, read, [
      DatabaseDirectory.qdevice,
      Nickname.clusterCert,
    ]);
    return 'facts' in found && found.facts.some(({ description }) => description.sha256 === sha256);
  }
}

const clientsOf = (arbiter: ArbiterFound, cluster: string): number[] => {
  const listed = seenArbiter(arbiter)?.clusters;
  const own = listed?.kind === 'known' ? listed.value.find(({ name }) => name === cluster) : undefined;
  return own?.clients.map(({ nodeId }) => nodeId) ?? [];
};
