import { Injectable } from '@nestjs/common';
import { AlertRulesStore } from '../alerts/alert-rules.store.ts';
import { rulesInForce } from '../alerts/rules/settings.ts';
import { Assess, type ClusterAndVote } from '../diagnosis/assess.ts';
import { DiagnosisStore } from '../diagnosis/diagnosis.store.ts';
import { KEYS, causeIs, type Assessment } from '../diagnosis/rules/cause.ts';
import { MaintenanceStore } from '../inventory/maintenance/maintenance.store.ts';
import { isInFuture } from '../kernel/clock-change.ts';
import { Clock, instant, SECOND_MS, type Instant } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { concernsAnyCluster, showsQuorumProblem } from '../diagnosis/rules/assess-cluster.ts';
import type { Vote } from '../diagnosis/rules/cluster-facts.ts';
import { voteNow } from '../diagnosis/stored-vote.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { NamesStore } from '../names/names.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { hasProbablyStopped } from '../votes/rules/split-brain.ts';
import type { Incident } from './incident.entity.ts';
import { IncidentsStore } from './incidents.store.ts';
import { MembersStore } from './members.store.ts';
import {
  isSilenceRule,
  subjectIdOf,
  isAboutArbiterLine,
  isQuorumRule,
  type MemberAlert,
  type Subject,
} from './rules/alert-cause.ts';
import type { Facts, Watched, FleetEvidence } from './rules/facts.ts';
import type { Sighting } from './rules/sighting.ts';
import { SightingsStore } from './sightings.store.ts';

/** The alerts of a cluster follow a change of its vote within this time, unless thousands change at once. */
const LATELY_MS = 5 * SECOND_MS;
/** For this long after a start, the stored states of unhealthy clusters may be from before the downtime. */
const STARTING_MS = 15 * SECOND_MS;
/** Of the clusters that wait unchanged for their arbiter or for Umpire, so many are assessed in a round, in turn. */
const MOST_UNCHANGED = 50;
/** Each round reads all sightings, so with more than these every other round is skipped. */
const MANY_SIGHTINGS = 1_000;

/** Finds out what is wrong with some clusters and arbiters. */
@Injectable()
export class GatherEvidence {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly names: NamesStore,
    private readonly states: DiagnosisStore,
    private readonly assess: Assess,
    private readonly clock: Clock,
  ) {}

  /** Includes the arbiters that these clusters blame. @param alerts the open ones, by the id of their subject */
  async run(ids: ReadonlySet<string>, alerts: ReadonlyMap<string, readonly MemberAlert[]>): Promise<FleetEvidence> {
    const clusters = await this.ofClusters([...ids], alerts);
    const blamesArbiter = ({ id }: Subject): boolean =>
      (clusters.assessments.get(id)?.causes ?? []).some((cause) => cause.isAboutArbiter) ||
      (alerts.get(id) ?? []).some(isAboutArbiterLine);
    const blamed = [...clusters.subjects.values()].filter(blamesArbiter).flatMap(({ owner }) => owner?.arbiterId ?? []);
    const others = [...ids].filter((id) => id !== '' && !clusters.subjects.has(id));
    const arbiters = await this.ofArbiters([...others, ...blamed]);
    return {
      subjects: new Map([...clusters.subjects, ...arbiters.subjects]),
      assessments: new Map([...clusters.assessments, ...arbiters.assessments]),
    };
  }

  private async ofArbiters(ids: Iterable<string>): Promise<FleetEvidence> {
    const subjects = new Map<string, Subject>();
    const assessments = new Map<string, Assessment>();
    for (const id of new Set(ids)) {
      const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, id);
      if (!arbiter) continue;
      const assessment = await this.assess.arbiter(arbiter);
      const isAway = causeIs(assessment?.causes[0]?.code, 'hostAway');
      const owner = { customerId: null, clusterId: null, arbiterId: id };
      subjects.set(id, { id, name: arbiter.name, customer: null, nodes: [], isAway, owner });
      if (assessment) assessments.set(id, assessment);
    }
    return { subjects, assessments };
  }

  private async ofClusters(
    ids: string[],
    byCluster: ReadonlyMap<string, readonly MemberAlert[]>,
  ): Promise<FleetEvidence> {
    const session = this.database.read;
    const clusters = await this.clusters.findAll(session, EVERYTHING, ids);
    const customerIds = [...new Set(clusters.map(({ customerId }) => customerId))];
    const customers = await this.names.of(session, EVERYTHING, 'customer', customerIds);
    const tokenIds = [...byCluster.values()].flat().flatMap(({ details }) => details?.rebootLock?.tokenId ?? []);
    const tokens = await this.names.of(session, EVERYTHING, 'token', tokenIds);
    const stored = await this.states.votes(session, ids);
    const votes = clusters.flatMap((cluster): ClusterAndVote[] => {
      const own = byCluster.get(cluster.id) ?? [];
      const vote = cluster.state === 'onboarded' ? voteNow(stored.get(cluster.id), this.clock.now()) : null;
      const known = vote && showsQuorumProblem(vote) ? vote : (reportedVote(own, vote === null) ?? vote);
      return known ? [{ cluster, vote: known }] : [];
    });
    const subjectOf = (cluster: ClusterWithNodes): [string, Subject] => {
      const { id, name, kind, nodes, customerId, arbiterId, restriction, jobId } = cluster;
      const { findings, state } = voteNow(stored.get(id), this.clock.now());
      const customer = { id: customerId, name: customers.get(customerId) ?? '' };
      const lock = jobId === null ? null : { action: null };
      const conditions = { findings, lock, isRestricted: Boolean(restriction), tokens };
      const vote = { voteChangedAt: stored.get(id)?.judgedAt, isUnknown: stored.has(id) && state === 'unknown' };
      const owner = { customerId, clusterId: id, arbiterId };
      return [id, { id, name, kind, nodes, customer, ...conditions, ...vote, owner }];
    };
    return { subjects: new Map(clusters.map(subjectOf)), assessments: await this.assess.clusters(votes) };
  }
}

/**
 * The vote as alerts report it. A cluster that is not onboarded has no stored state. And a new alert about the quorum sends its message at
 * once, which needs the cause and the advice even if the latest reading no longer shows them.
 */
const reportedVote = (alerts: readonly MemberAlert[], isRegistered: boolean): Vote | null => {
  const telling = alerts.filter(({ rule, findings, incidentId, clearedAt }) =>
    isRegistered ? clearedAt === null && concernsAnyCluster(findings) : incidentId === null && isQuorumRule(rule),
  );
  if (telling.length === 0) return null;
  const findings = telling.flatMap((alert) => alert.findings);
  const worst = hasProbablyStopped({ findings }) ? 'unknown' : 'lost';
  const state = telling.some(({ rule }) => isQuorumRule(rule)) ? worst : 'at-risk';
  return { state, presence: 'absent', findings, arbiterVote: 'unknown' };
};

/** It may have thousands of clusters. */
const isFleetWide = ({ key, arbiterId }: Pick<Sighting, 'key' | 'arbiterId'>): boolean =>
  key === KEYS.umpire || key === KEYS.arbiter(arbiterId ?? '');

const onlyWaits = (sightings: readonly Sighting[]): boolean =>
  sightings.every((one) => isFleetWide(one) && one.clusterId !== null && one.incidentId !== null);

/** Reads what a round of incidents decides by. */
@Injectable()
export class GatherFacts {
  private readonly startedAt: Instant;
  private lastRoundAt: Instant | null = null;
  private turn = 0;
  private skipsRound = false;

  constructor(
    private readonly database: Database,
    private readonly incidents: IncidentsStore,
    private readonly sightings: SightingsStore,
    private readonly members: MembersStore,
    private readonly votes: DiagnosisStore,
    private readonly settings: AlertRulesStore,
    private readonly calendar: MaintenanceStore,
    private readonly evidence: GatherEvidence,
    private readonly assess: Assess,
    private readonly clock: Clock,
  ) {
    this.startedAt = clock.now();
  }

  /** @returns null if there is nothing to decide */
  async run(): Promise<Facts<Incident> | 'skipped' | null> {
    const [session, now] = [this.database.read, this.clock.now()];
    const stored = this.skipsRound ? null : await this.sightings.open(session);
    this.skipsRound = stored !== null && stored.length > MANY_SIGHTINGS;
    if (stored === null) return 'skipped';
    const uptimeMs = isInFuture(this.startedAt, now) ? Infinity : Math.max(0, now - this.startedAt);
    if (uptimeMs < STARTING_MS && stored.length > 0 && this.lastRoundAt === null) return null;
    const lastRoundAt = instant(Math.min(this.lastRoundAt ?? this.startedAt, now));
    this.lastRoundAt = now;
    const open = await this.incidents.open(session);
    const bySubject = Map.groupBy(stored, subjectIdOf);
    const sighted = new Set(stored.map(({ incidentId }) => incidentId));
    const wideIds = open.filter((one) => isFleetWide(one) && sighted.has(one.id)).map(({ id }) => id);
    const outside = await this.members.openOutside(session, wideIds);
    const unwell = await this.votes.unwell(session, instant(lastRoundAt - LATELY_MS));
    if (open.length + stored.length + outside.length + unwell.length === 0) return null;

    const resolved = await this.members.clustersResolvedSince(session, instant(lastRoundAt - SECOND_MS));
    const changed = [...unwell, ...resolved.filter((id) => bySubject.has(id))];
    const ids = new Set([...changed, ...outside.map(subjectIdOf), ...this.inTurn(bySubject)]);
    const sightedIds = [...ids].filter((id) => bySubject.has(id));
    const inside = await this.members.openInside(session, wideIds, sightedIds);
    // A loss of quorum from before a downtime counts only if it still shows. Otherwise it is reported from the journals.
    const isOld = ({ rule, incidentId, openedAt }: MemberAlert): boolean =>
      rule === 'vote_lost' && incidentId === null && openedAt < now - uptimeMs;
    const alerts = Map.groupBy([...outside.filter((one) => !isOld(one)), ...inside], subjectIdOf);
    const { subjects, assessments } = await this.evidence.run(ids, alerts);
    for (const alert of outside.filter((one) => isOld(one) && one.clearedAt === null)) {
      const id = subjectIdOf(alert);
      if (assessments.get(id)?.key === KEYS.quorum(id)) alerts.set(id, [...(alerts.get(id) ?? []), alert]);
    }
    const set = await this.settings.all(session);
    const setRulesOf: Facts['setRulesOf'] = (customerId) =>
      set.length === 0 ? [] : rulesInForce(set, customerId).filter(({ source }) => source !== 'default');
    const watched = [...new Set([...ids, ...subjects.keys()])].map((id): Watched => {
      const [own, sightings, subject] = [alerts.get(id) ?? [], bySubject.get(id) ?? [], subjects.get(id)];
      const { customerId = null, clusterId = null, arbiterId = null } = subject?.owner ?? own[0] ?? sightings[0] ?? {};
      const changedAt = instant(Math.min(now, Math.max(lastRoundAt, subject?.voteChangedAt ?? now)));
      const setRules = setRulesOf(customerId);
      return { id, customerId, clusterId, arbiterId, changedAt, alerts: own, sightings, setRules };
    });
    const isSilenceNew = outside.some(({ rule, incidentId }) => isSilenceRule(rule) && incidentId === null);
    const isAnyDark = assessments.values().some(({ causes }) => causes.some(({ code }) => code === 'site_dark'));
    return {
      now,
      uptimeMs,
      open: new Map(open.map((incident) => [incident.key, incident])),
      subjects,
      assessments,
      watched,
      otherSightings: stored.filter((one) => !ids.has(subjectIdOf(one))),
      windows: await this.calendar.openAt(session, now),
      isFallingSilent: isSilenceNew && (await this.assess.isFleetFallingSilent()),
      mayBeCutOff: isAnyDark && (await this.assess.mayUmpireBeCutOff()),
      setRulesOf,
      newId: randomUUIDv7,
    };
  }

  /** The subjects with sightings that are assessed although they may not have changed. */
  private inTurn(bySubject: ReadonlyMap<string, readonly Sighting[]>): string[] {
    const { waiting = [], others = [] } = Object.groupBy(bySubject, ([, own]) =>
      onlyWaits(own) ? 'waiting' : 'others',
    );
    this.turn = this.turn + MOST_UNCHANGED < waiting.length ? this.turn + MOST_UNCHANGED : 0;
    return [...others, ...waiting.slice(this.turn, this.turn + MOST_UNCHANGED)].map(([id]) => id);
  }
}
