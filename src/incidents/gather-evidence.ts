import { Inject, Injectable } from '@nestjs/common';
import { Assess, type ClusterAndVote } from '../diagnosis/assess.ts';
import { DiagnosisStore } from '../diagnosis/diagnosis.store.ts';
import { concernsAnyCluster, showsQuorumProblem } from '../diagnosis/rules/assess-cluster.ts';
import { causeIs, type Assessment } from '../diagnosis/rules/cause.ts';
import type { Vote } from '../diagnosis/rules/cluster-facts.ts';
import { voteNow } from '../diagnosis/stored-vote.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { NamesStore } from '../inventory/names/names.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { hasProbablyStopped } from '../votes/rules/split-brain.ts';
import { isAboutArbiterLine, isQuorumRule, type MemberAlert, type Subject } from './rules/alert-cause.ts';
import type { FleetEvidence } from './rules/facts.ts';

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
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Includes the arbiters that these clusters blame. @param alerts the open ones, by the id of their subject */
  async run(ids: ReadonlySet<string>, alerts: ReadonlyMap<string, readonly MemberAlert[]>): Promise<FleetEvidence> {
    const clusters = await this.ofClusters([...ids], alerts);
    const blamesArbiter = ({ id }: Subject): boolean =>
      [
        ...(clusters.assessments.get(id)?.causes ?? []).map((cause) => cause.isAboutArbiter),
        alerts.get(id)?.some(isAboutArbiterLine),
      ].includes(true);
    const blamed = [...clusters.subjects.values()].filter(blamesArbiter).flatMap(({ owner }) => owner?.arbiterId ?? []);
    const arbiters = await this.ofArbiters([
      ...[...ids].filter((id) => id !== '' && !clusters.subjects.has(id)),
      ...blamed,
    ]);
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
      const conditions = {
        findings,
        lock: jobId === null ? null : { action: null },
        isRestricted: Boolean(restriction),
      };
      const vote = { voteChangedAt: stored.get(id)?.judgedAt, isUnknown: stored.has(id) && state === 'unknown' };
      return [
        id,
        { id, name, kind, nodes, customer, ...conditions, ...vote, owner: { customerId, clusterId: id, arbiterId } },
      ];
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
