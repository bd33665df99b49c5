import { Injectable } from '@nestjs/common';
import { presentAnyLoss } from '../guests/guests.schema.ts';
import { PredictGuests } from '../guests/predict-guests.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Scope } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { evidenceIn } from '../votes/rules/evidence.ts';
import { unreadyNodes } from '../votes/rules/readiness.ts';
import { evaluateLines } from '../votes/rules/lines/line.ts';
import type { VoteState } from '../votes/rules/vote-state.ts';
import { presentVote } from '../votes/serve/votes.schema.ts';
import { VotesStore } from '../votes/store/votes.store.ts';
import { WatchRegistered } from '../votes/watch/watch-registered.ts';
import { Assess } from './assess.ts';
import { presentDiagnosis } from './diagnosis.schema.ts';
import { concernsAnyCluster } from './rules/assess-cluster.ts';
import type { Diagnosis } from './rules/diagnosis.ts';

/** The vote of one cluster as it is now, with its lines, its diagnosis and its guests. */
@Injectable()
export class DiagnoseVote {
  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly evaluate: EvaluateVotes,
    private readonly watch: WatchRegistered,
    private readonly assess: Assess,
    private readonly guests: PredictGuests,
  ) {}

  async of(scope: Scope, cluster: ClusterWithNodes) {
    const { verdict, headline, headlines, counts } = presentAnyLoss(await this.guests.afterAnyLoss(cluster));
    const guests = { verdict, headline, headlines, counts };
    if (cluster.state !== 'onboarded') {
      const found = await this.evaluate.stateOf(cluster, await this.watch.onRequest(cluster));
      const diagnosis = concernsAnyCluster(found.findings) ? await this.diagnose(cluster, found, scope) : null;
      return { ...presentVote(found, null), notReady: [], lines: [], guests, diagnosis };
    }
    const { vote, views } = await this.evaluate.run(cluster);
    const known = await this.votes.findState(this.database.read, scope, cluster.id);
    // Views may have expired since the last judgement, so the state may differ from the stored one.
    const since = known?.state === vote.state ? known.since : null;
    const lines = evaluateLines(cluster.nodes, known?.lines);
    const notReady = unreadyNodes(evidenceIn(views));
    const diagnosis = await this.diagnose(cluster, vote, scope);
    return { ...presentVote(vote, since), notReady, lines, guests, diagnosis };
  }

  private async diagnose(cluster: ClusterWithNodes, vote: VoteState, scope: Scope): Promise<Diagnosis | null> {
    const assessments = await this.assess.clusters([{ cluster, vote: { ...vote, arbiterVote: vote.arbiter.vote } }]);
    return presentDiagnosis(assessments.get(cluster.id), scope);
  }
}
