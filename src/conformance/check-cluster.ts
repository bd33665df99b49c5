import { Inject, Injectable } from '@nestjs/common';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import { SUPPORT_DIGEST } from '../corosync/node-support.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { clusterJob } from '../kernel/findings/actions.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import { instanceProbe } from './rules/instance-probe.ts';
import { CLUSTER_CHECKS, NODE_CHECKS, type NodeSeen } from './rules/node-checks.ts';
import { nodeProbe } from './rules/node-probe.ts';
import { withoutRefusedJobs } from './rules/pending-file.ts';
import { TUNNEL_KEYS_ONLY } from './rules/tunnel-check.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { DatabaseDirectory, TrustFlags } from '../corosync/qnetd/nss.ts';
import { RefuseOldHosts } from '../failover/refuse-old-hosts.ts';
import type { Clock } from '../kernel/time.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { CheckRestriction } from './check-restriction.ts';
import { InstalledCertificates } from './installed-certificates.ts';
import { voteAddressOf, votePortOf } from '../inventory/arbiters/rules/vote-address.ts';

export type SessionTo = (host: { readonly id: string; readonly address: string }) => HostSession;

/** An onboarded cluster with the instance that serves it. */
export interface ServedCluster {
  readonly cluster: ClusterWithNodes;
  readonly arbiter: Arbiter;
  readonly instance: QnetdInstance;
}

/** Checks the nodes of an onboarded cluster. Changes nothing. */
@Injectable()
export class CheckCluster {
  constructor(
    private readonly installed: InstalledCertificates,
    private readonly permits: CheckPermits,
    private readonly restriction: CheckRestriction,
    private readonly oldHosts: RefuseOldHosts,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * @param to opens a session on a node of the cluster or on its arbiter
   * @param offered for each node behind a tunnel, the authentication methods that its sshd offers; null until that session is open
   */
  async run(
    served: ServedCluster,
    to: SessionTo,
    offered: ReadonlyMap<string, readonly string[] | null>,
  ): Promise<readonly CheckedNow[]> {
    const arbiter = await this.arbiter(served, to(served.arbiter));
    const nodes = await Promise.all(
      served.cluster.nodes.map(async (node) => ({
        node,
        probed: await this.node(served, node, arbiter, to(node)),
      })),
    );
    const versions = nodes.map(({ node, probed }) => {
      const version = 'seen' in probed ? probed.seen.probe.packages.get('corosync-qdevice') : undefined;
      return [subjectOf(node, served.cluster.nodes), version ?? null] as const;
    });
    const unreachable = nodes.flatMap(({ probed }) => ('unreachable' in probed ? probed.unreachable : []))[0] ?? null;
    const probes = nodes.flatMap(({ probed }) => ('seen' in probed ? probed.seen.probe : []));
    const ofNodes = nodes.flatMap(({ node, probed }) =>
      runChecks(NODE_CHECKS, subjectOf(node, served.cluster.nodes), probed),
    );
    const ofTunnels = nodes.flatMap(({ node, probed }) => {
      const [subject, methods] = [subjectOf(node, served.cluster.nodes), offered.get(node.id)];
      if (methods === undefined) return [];
      return runChecks([TUNNEL_KEYS_ONLY], subject, 'seen' in probed ? { seen: { node: subject, methods } } : probed);
    });
    return [
      ...withoutRefusedJobs(ofNodes, probes),
      ...ofTunnels,
      ...(await this.restriction.run(served.cluster, to)),
      ...runChecks(CLUSTER_CHECKS, served.cluster.name, { seen: { versions: new Map(versions), unreachable } }),
    ];
  }

  private async arbiter({ arbiter, instance }: ServedCluster, session: HostSession): Promise<NodeSeen['arbiter']> {
    const read = (sections: Parameters<typeof instanceProbe>[0]) => instanceProbe(sections, arbiter.name);
    const args = [placeOf(instance).key];
    const found = await gatherFacts(session, SCRIPTS.lookConformanceInstance, this.clock, read, args);
    return 'facts' in found ? found.facts : found;
  }

  private async node(
    { cluster, arbiter: entry, instance }: ServedCluster,
    { id, address, via }: Node,
    arbiter: NodeSeen['arbiter'],
    session: HostSession,
  ): Promise<Probed<NodeSeen>> {
    const unsigned = await this.permits.signature([cluster], [SCRIPTS.lookConformanceNode, SCRIPTS.gatherCertificates]);
    if (unsigned) return { unreachable: unsigned };
    const found = await gatherFacts(session, SCRIPTS.lookConformanceNode, this.clock, nodeProbe);
    if (!('facts' in found)) return found;
    const location = { host: address, hostId: id, path: DatabaseDirectory.qdevice, instance, clusterId: cluster.id };
    const database = await this.installed.read(session, location);
    const blocked = database.certificates?.filter(({ trust }) => trust === TrustFlags.blockedCertificate);
    const refused = blocked?.map(({ sha256 }) => sha256);
    if (refused) await this.oldHosts.compare(cluster, instance, refused);
    return {
      seen: {
        address,
        isRouted: via !== null,
        arbiter,
        probe: found.facts,
        now: this.clock.now(),
        database,
        instance: { host: voteAddressOf(entry), port: votePortOf(instance) },
        supportDigest: SUPPORT_DIGEST,
        rotation: clusterJob('rotate', cluster.id),
        repair: clusterJob('reconcile', cluster.id),
      },
    };
  }
}
