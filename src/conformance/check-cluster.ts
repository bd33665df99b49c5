import { Injectable } from '@nestjs/common';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import { SUPPORT_DIGEST } from '../corosync/node-support.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { clusterJob } from '../kernel/findings/actions.ts';
import { runChecks, type CheckedNow, type Probed } from './rules/check.ts';
import { CLUSTER_CHECKS } from './rules/cluster-checks.ts';
import { instanceProbe } from './rules/instance-probe.ts';
import { NODE_CHECKS, type NodeSeen } from './rules/node-checks.ts';
import { nodeProbe } from './rules/node-probe.ts';
import { withoutRefusedJobs } from './rules/pending-file.ts';
import { CAN_RECONNECT, TUNNEL_KEYS_ONLY, type NewConnection } from './rules/connection-checks.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { DatabaseDirectory, TrustFlags } from '../corosync/qnetd/nss.ts';
import { RefuseOldHosts } from '../failover/refuse-old-hosts.ts';
import { Clock } from '../kernel/time.ts';
import { hostFailure, type HostSession } from '../inventory/hosts/host-session.ts';
import { SCRIPTS, UMPIRE_GATE } from '../corosync/scripts.ts';
import { gatherFacts } from '../changes/engine/hosts/gather-facts.ts';
import { AuthorizedKeys } from '../changes/steps/access/authorized-keys.ts';
import { keysOf } from '../changes/steps/access/rules/keys-on-node.ts';
import { InstalledCertificates } from './installed-certificates.ts';
import { voteAddressOf, votePortOf } from '../inventory/arbiters/rules/vote-address.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import { findAccess } from '../inventory/hosts/read-access.ts';
import { Permits } from '../inventory/permits/permits.ts';
import { Database } from '../platform/database/database.ts';
import {
  REFUSED_CHECK,
  RESTRICTION_CHECKS,
  type RestrictionOnRecord,
  type RestrictionSeen,
} from './rules/restriction-checks.ts';
import { hasVote, nodeGlance } from '../changes/rules/gates/step-gates.ts';
import { tryOnce } from '../changes/steps/certificates/try-certificate.ts';
import { handshakeFailed, portClosed } from '../changes/steps/port/rules/findings.ts';
import { connectFailureIn } from '../corosync/qnetd/port-test.ts';
import { couldNotConnect, gotNoAnswer, type Trial } from '../corosync/qnetd/trial.ts';

/** Each waits five seconds for a dropped connection. By the last, a device whose whole line was cut has noticed that. */
const TRIES = 4;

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
    private readonly database: Database,
    private readonly installed: InstalledCertificates,
    private readonly checkPermits: CheckPermits,
    private readonly oldHosts: RefuseOldHosts,
    private readonly permits: Permits,
    private readonly authorized: AuthorizedKeys,
    private readonly hosts: HostsStore,
    private readonly installation: Installation,
    private readonly clock: Clock,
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
    const { cluster } = served;
    const arbiter = await this.arbiter(served, to(served.arbiter));
    const nodes = await Promise.all(
      cluster.nodes.map(async (node) => ({
        node,
        subject: subjectOf(node, cluster.nodes),
        probed: await this.node(served, node, arbiter, to(node)),
      })),
    );
    const byName = new Map(nodes.map(({ subject, probed }) => [subject, probed]));
    const probes = nodes.flatMap(({ probed }) => ('seen' in probed ? probed.seen.probe : []));
    const ofNodes = nodes.flatMap(({ subject, probed }) => runChecks(NODE_CHECKS, subject, probed));
    const ofTunnels = nodes.flatMap(({ node, subject, probed }) => {
      const methods = offered.get(node.id);
      if (methods === undefined) return [];
      return runChecks([TUNNEL_KEYS_ONLY], subject, 'seen' in probed ? { seen: { node: subject, methods } } : probed);
    });
    const ofConnections = await Promise.all(
      nodes.map(async ({ node, subject, probed }) => {
        const tried = 'seen' in probed ? await this.newConnection(cluster, node, probed.seen, to(node)) : probed;
        return runChecks([CAN_RECONNECT], subject, tried);
      }),
    );
    return [
      ...withoutRefusedJobs(ofNodes, probes, clusterJob('reconcile', cluster.id)),
      ...ofConnections.flat(),
      ...ofTunnels,
      ...(await this.checkRestriction(cluster, to)),
      ...runChecks(CLUSTER_CHECKS, cluster.name, { seen: byName }),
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
    const scripts = [SCRIPTS.lookConformanceNode, SCRIPTS.gatherCertificates];
    const unsigned = await this.checkPermits.signature([cluster], scripts);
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

  /**
   * Has a node make a test handshake beside the connection of its device. Only the way to qnetd is judged: certificates have their own
   * checks, and a vote that is missing already has its own alert.
   */
  private async newConnection(
    cluster: ClusterWithNodes,
    { address: subject, name }: Node,
    { instance: { host: address, port }, database }: NodeSeen,
    session: HostSession,
  ): Promise<Probed<NewConnection>> {
    const unsigned = await this.checkPermits.signature([cluster], [SCRIPTS.tryCertificate]);
    if (unsigned) return { unreachable: unsigned };
    const dial = { subject, name, address, port, clusterName: cluster.name };
    for (let tries = 1; ; tries += 1) {
      let trial: Trial;
      try {
        trial = await tryOnce({ host: () => session, input: dial });
      } catch (thrown) {
        return { unreachable: hostFailure(thrown) };
      }
      if (trial.verdict !== 'unclear' || !gotNoAnswer(trial)) return { seen: { port, obstacle: null } };
      const { why } = trial;
      const obstacle = couldNotConnect(trial)
        ? portClosed(dial, connectFailureIn(why), why)
        : handshakeFailed(dial, why);
      const found = await gatherFacts(session, SCRIPTS.lookGates, this.clock, (sections) =>
        nodeGlance(sections, subject),
      );
      // Without a database, the handshake ends as if qnetd had not answered.
      if (!database.certificates?.length || !hasVote({ found })) return { unreachable: obstacle };
      if (tries === TRIES) return { seen: { port, obstacle } };
    }
  }

  /** Whether the nodes of a restricted cluster still are. */
  private async checkRestriction(cluster: ClusterWithNodes, to: SessionTo): Promise<CheckedNow[]> {
    const { nodes, restriction } = cluster;
    if (!restriction) return [];
    const unsigned = await this.checkPermits.signature([cluster], [SCRIPTS.lookAccess]);
    const ofCluster = {
      recorded: restriction,
      signers: await this.permits.signers(),
      permitIssuedAt: (await this.permits.routine())?.issuedAt,
      isGateOutdated: restriction.gate !== UMPIRE_GATE.sha256,
      repair: clusterJob('restrict', cluster.id),
    };
    const check = async (node: Node): Promise<readonly CheckedNow[]> => {
      const onRecord = { ...ofCluster, subject: subjectOf(node, nodes) };
      const probed = unsigned ? { unreachable: unsigned } : await this.readAccess(node, onRecord, to(node));
      const checked = runChecks(RESTRICTION_CHECKS, onRecord.subject, probed);
      if (unsigned || 'seen' in probed || probed.unreachable.code !== 'signature_needed') return checked;
      const refused = runChecks([REFUSED_CHECK], onRecord.subject, { seen: onRecord });
      return checked.flatMap((one) => (one.code === REFUSED_CHECK.code ? refused : one));
    };
    return (await Promise.all(nodes.map(check))).flat();
  }

  private async readAccess(
    node: Node,
    onRecord: RestrictionOnRecord,
    session: HostSession,
  ): Promise<Probed<RestrictionSeen>> {
    const found = await findAccess(session);
    if (!('facts' in found)) return found;
    return {
      seen: {
        ...onRecord,
        facts: found.facts,
        installation: await this.installation.id(),
        ownKeys: keysOf(await this.authorized.credentialOf(node)),
        heldKeys: await this.hosts.heldAmong(this.database.read, found.facts.lines ?? []),
      },
    };
  }
}
