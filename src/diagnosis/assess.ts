import { Injectable } from '@nestjs/common';
import { RefusedClients } from '../certificates/refused-clients.ts';
import type { Refusal } from '../certificates/rules/refusal.ts';
import { placeOf, STOCK_INSTANCE } from '../corosync/qnetd/instance-place.ts';
import { QNETD_PORT } from '../corosync/qnetd/nss.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { votePortOf } from '../inventory/arbiters/rules/vote-address.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { isJobOfLock } from '../inventory/reboot-locks/rules/jobs.ts';
import { NamesStore } from '../names/names.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { startFailureIn } from '../votes/rules/view-rules.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { ArbiterClocks } from './arbiter-clocks.ts';
import { DiagnosisStore } from './diagnosis.store.ts';
import {
  isCutOff,
  isFallingSilent,
  isJumpHostFailure,
  isUnrecognised,
  mayBeCutOff,
  type LoginFacts,
  type Reachability,
} from './rules/access.ts';
import { assessArbiter } from './rules/arbiter-causes.ts';
import { assessCluster } from './rules/assess-cluster.ts';
import type { Assessment } from './rules/cause.ts';
import { reasonOf, type ClusterFacts, type KnownNode, type Vote } from './rules/cluster-facts.ts';

export interface ClusterAndVote {
  readonly cluster: ClusterWithNodes;
  readonly vote: Vote;
}

const LOGIN_REFUSED = 'ssh_authentication_failed';

const lacksConnection = ({ findings }: Vote): boolean =>
  findings.some(({ code }) => ['cluster_absent_at_arbiter', 'client_absent', 'device_not_connected'].includes(code));

/** Collects what is known about clusters and arbiters, and has the rules find the causes. No host is contacted. */
@Injectable()
export class Assess {
  constructor(
    private readonly database: Database,
    private readonly store: DiagnosisStore,
    private readonly names: NamesStore,
    private readonly refused: RefusedClients,
    private readonly clocks: ArbiterClocks,
    private readonly views: NewestViews,
    private readonly locks: RebootLocksStore,
  ) {}

  /** @returns the assessments by the id of the cluster; none for those that are ok */
  async clusters(all: readonly ClusterAndVote[]): Promise<Map<string, Assessment>> {
    const unwell = all.filter(({ vote }) => vote.state !== 'ok');
    const assessments = new Map<string, Assessment>();
    if (unwell.length === 0) return assessments;
    const session = this.database.read;
    const clusters = unwell.map(({ cluster }) => cluster);
    const idsIn = (field: 'customerId' | 'arbiterId' | 'instanceId') => [...new Set(clusters.map((one) => one[field]))];
    const customers = await this.names.of(session, EVERYTHING, 'customer', idsIn('customerId'));
    const arbiters = await this.names.of(session, EVERYTHING, 'arbiter', idsIn('arbiterId'));
    const instances = await this.store.instances(session, idsIn('instanceId'));
    const refusals = await this.refusalsByNode(unwell);
    const isUmpireCutOff = await this.isUmpireCutOff();
    const reasons = new Set(unwell.flatMap(({ vote }) => vote.findings.map(reasonOf)));
    const isTunnelPortBlocked = reasons.has('tunnel_absent') && (await this.isTunnelPortBlocked());
    const behindJumpHosts = [...reasons].some(isJumpHostFailure) ? idsIn('arbiterId') : [];
    const jumpHosts = await this.store.jumpHostsOf(session, behindJumpHosts);
    const strangers = [...reasons].some(isUnrecognised) ? idsIn('arbiterId') : [];
    const withoutVotes = new Set<string>();
    for (const id of strangers) if (await this.store.givesNoVotes(session, id)) withoutVotes.add(id);
    const standbys = await this.store.standbysInPlaceOf(session, strangers);
    const locks = new Map((await this.locks.held(session)).map((lock) => [lock.clusterId, lock]));
    for (const { cluster, vote } of unwell) {
      const { id, name, kind, customerId, arbiterId, instanceId } = cluster;
      const instance = instances.get(instanceId);
      const assessment = assessCluster({
        id,
        name,
        kind,
        vote,
        isRestricted: Boolean(cluster.restriction),
        customer: { id: customerId, name: customers.get(customerId) ?? '' },
        nodes: await Promise.all(cluster.nodes.map((node) => this.knownNode(node, { cluster, vote }, refusals))),
        arbiter: {
          id: arbiterId,
          name: arbiters.get(arbiterId) ?? '',
          jumpHost: jumpHosts.get(arbiterId),
          givesNoVotes: withoutVotes.has(arbiterId),
          standbyInPlace: standbys.get(arbiterId),
          hasWrongClock: lacksConnection(vote) && (await this.clocks.refusesCluster(cluster)),
        },
        qnetd: instance ? await this.knownQnetd(instance) : { port: QNETD_PORT, unit: STOCK_INSTANCE.unit },
        job: await this.jobOn(cluster, instance),
        rebootLock: locks.get(id),
        isUmpireCutOff,
        isTunnelPortBlocked,
        callsIn:
          vote.findings.some(({ code }) => code === 'unexpected_member') && (await this.store.callsIn(session, id)),
      });
      if (assessment) assessments.set(id, assessment);
    }
    return assessments;
  }

  /** @returns null if nothing is wrong */
  async arbiter({ id, name, via, credentialId }: Arbiter): Promise<Assessment | null> {
    const session = this.database.read;
    const states = await this.store.failingInstances(session, id);
    const hasWrongClock = await this.clocks.refusesAnyCluster(id);
    if (states.length === 0 && !hasWrongClock) return null;
    const instanceIds = states.map(({ instanceId }) => instanceId);
    const instances = await this.store.instances(session, instanceIds);
    const ownerIds = states
      .filter(({ findings }) => findings.some((one) => startFailureIn(one).failure))
      .flatMap(({ instanceId }) => instances.get(instanceId)?.customerId ?? []);
    const owners = ownerIds.length > 0 ? await this.names.of(session, EVERYTHING, 'customer', ownerIds) : null;
    const qnetds = states.flatMap(({ instanceId, findings }) => {
      const instance = instances.get(instanceId);
      if (instance?.state !== 'prepared') return [];
      const { customerId } = instance;
      const customer = customerId && owners ? { id: customerId, name: owners.get(customerId) ?? '' } : undefined;
      return [{ unit: placeOf(instance).unit, customer, findings }];
    });
    const isRefusing = qnetds.some(({ findings }) => findings.some(({ code }) => code === LOGIN_REFUSED));
    const isStranger = qnetds.some(({ findings }) => findings.some(({ code }) => isUnrecognised(code)));
    return assessArbiter({
      id,
      name,
      qnetds,
      hasWrongClock,
      jumpHost: (await this.store.jumpHostsOf(session, via === null ? [] : [id])).get(id),
      login: isRefusing ? await this.store.login(session, credentialId) : null,
      givesNoVotes: isStranger && (await this.store.givesNoVotes(session, id)),
      standbyInPlace: (await this.store.standbysInPlaceOf(session, isStranger ? [id] : [])).get(id),
      isVoteMissing: await this.store.isVoteMissingAt(session, id),
      isUmpireCutOff: await this.isUmpireCutOff(),
    });
  }

  isUmpireCutOff(): Promise<boolean> {
    return this.isUnknownFleet(isCutOff);
  }

  mayUmpireBeCutOff(): Promise<boolean> {
    return this.isUnknownFleet(mayBeCutOff);
  }

  isFleetFallingSilent(): Promise<boolean> {
    return this.isUnknownFleet(isFallingSilent);
  }

  /** Counts the silent clusters only if none is known, because that reads every state. */
  private async isUnknownFleet(rule: (fleet: Reachability) => boolean): Promise<boolean> {
    const session = this.database.read;
    return !(await this.store.hasKnownCluster(session)) && rule(await this.store.reachability(session));
  }

  /** The tunnels of a single customer are more likely stopped at its own site. */
  private async isTunnelPortBlocked(): Promise<boolean> {
    const session = this.database.read;
    return (
      !(await this.store.hasWorkingTunnel(session)) && (await this.store.countCustomersWithoutTunnels(session)) > 1
    );
  }

  /** A certificate matters only while the arbiter answers, so an outage of the arbiter loads none. */
  private async refusalsByNode(unwell: readonly ClusterAndVote[]): Promise<ReadonlyMap<string, Refusal>> {
    const clusters = unwell.filter(({ vote }) => vote.arbiterVote !== 'unknown').map(({ cluster }) => cluster);
    const refused = clusters.length === 0 ? [] : await this.refused.of(this.database.read, clusters);
    return new Map(refused.map((client) => [client.hostId, client]));
  }

  private async knownQnetd(instance: QnetdInstance): Promise<ClusterFacts['qnetd']> {
    const { id: instanceId, arbiterId, redirect } = instance;
    const view = redirect && (await this.views.of({ kind: 'arbiter', arbiterId, instanceId }));
    const missingRedirect = view?.content.isRedirectMissing ? redirect : null;
    return { port: votePortOf(instance), unit: placeOf(instance).unit, missingRedirect };
  }

  private async knownNode(
    node: Node,
    { cluster, vote }: ClusterAndVote,
    refusals: ReadonlyMap<string, Refusal>,
  ): Promise<KnownNode> {
    const { id, address, via, name, credentialId } = node;
    const session = this.database.read;
    const subject = subjectOf(node, cluster.nodes);
    const reasons = vote.findings.filter((finding) => finding.subject === subject).map(reasonOf);
    const login: LoginFacts | null = reasons.includes(LOGIN_REFUSED)
      ? await this.store.login(session, credentialId)
      : null;
    const failed = via !== null && reasons.some(isJumpHostFailure) ? [via] : [];
    const [jumpHost] = (await this.names.of(session, EVERYTHING, 'jumpHost', failed)).values();
    const isClosed = reasons.includes('ssh_connection_refused');
    const hasTunnel = via !== null && (isClosed || login !== null) && (await this.store.isTunnel(session, via));
    const access = { jumpHost, isTunnelOpen: hasTunnel && isClosed, login: login && { ...login, hasTunnel } };
    const isRevoked = refusals.get(id)?.cause === 'revoked';
    return { subject, name: name ?? address, isRefused: refusals.has(id), isRevoked, ...access };
  }

  private async jobOn(cluster: ClusterWithNodes, instance: QnetdInstance | undefined): Promise<ClusterFacts['job']> {
    const id = cluster.jobId ?? instance?.jobId ?? null;
    if (id === null) return null;
    const job = await this.store.job(this.database.read, id);
    const frozen = job?.state === 'frozen' ? job : null;
    const isOfLock = job !== null && isJobOfLock(job);
    return { id, isFrozen: frozen !== null, isOfLock, isOnCluster: cluster.jobId !== null, finding: frozen?.finding };
  }
}
