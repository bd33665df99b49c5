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
import { isQuorumRule, type MemberAlert, type Subject } from './rules/alert-cause.ts';

/** What is known about clusters and arbiters now, by their ids. */
export interface FleetEvidence {
  readonly subjects: ReadonlyMap<string, Subject>;
  /** None for what is healthy. */
  readonly assessments: ReadonlyMap<string, Assessment>;
}

export const subjectIdOf = ({ clusterId, arbiterId }: Pick<MemberAlert, 'clusterId' | 'arbiterId'>): string =>
  clusterId ?? arbiterId ?? '';

/** Finds out what is behind some alerts. */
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

  async ofArbiters(ids: Iterable<string>): Promise<FleetEvidence> {
    const subjects = new Map<string, Subject>();
    const assessments = new Map<string, Assessment>();
    for (const id of new Set(ids)) {
      const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, id);
      if (!arbiter) continue;
      const assessment = await this.assess.arbiter(arbiter);
      const isAway = causeIs(assessment?.causes[0]?.code, 'hostAway');
      subjects.set(id, { id, name: arbiter.name, customer: null, nodes: [], isAway });
      if (assessment) assessments.set(id, assessment);
    }
    return { subjects, assessments };
  }

  async ofClusters(alerts: readonly MemberAlert[]): Promise<FleetEvidence> {
    const session = this.database.read;
    const byCluster = Map.groupBy(alerts, ({ clusterId }) => clusterId);
    const ids = [...byCluster.keys()].filter((id) => id !== null);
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
    const subjectOf = ({
      id,
      name,
      kind,
      customerId,
      nodes,
      restriction,
      jobId,
    }: ClusterWithNodes): [string, Subject] => [
      id,
      {
        id,
        name,
        kind,
        nodes,
        findings: voteNow(stored.get(id), this.clock.now()).findings,
        voteChangedAt: stored.get(id)?.judgedAt,
        lock: jobId === null ? null : { action: null },
        isRestricted: Boolean(restriction),
        customer: { id: customerId, name: customers.get(customerId) ?? '' },
      },
    ];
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
