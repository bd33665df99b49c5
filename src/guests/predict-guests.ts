import { Inject, Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Clock, Instant } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import type { WhatIfAnswer } from '../votes/rules/what-if-answer.ts';
import { GuestsStore } from './guests.store.ts';
import { failureIn, singleFailures } from './rules/failures.ts';
import { knowledgeOf, type Problem } from './rules/next-state.ts';
import type { Failure } from './rules/prediction/loss.ts';
import { NO_GUESTS, protectionOf, type Protection } from './rules/protection.ts';

export interface GuestsAnswer extends Protection {
  readonly readAt: Instant | null;
  /** Why the evidence is missing, or has not been confirmed. */
  readonly problem: Problem | 'not_onboarded' | 'not_read_yet' | null;
  readonly notNeeded: readonly number[];
}

const NOTHING = { counts: NO_GUESTS, predictions: [], warnings: [], readAt: null, notNeeded: [] };

/** What failures would do to the guests of a cluster, by the stored evidence and the votes as they are now. */
@Injectable()
export class PredictGuests {
  constructor(
    private readonly database: Database,
    private readonly guests: GuestsStore,
    private readonly votes: EvaluateVotes,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** For each guest, the worst that the loss of any one node would do to it. */
  afterAnyLoss(cluster: ClusterWithNodes): Promise<GuestsAnswer> {
    return this.after(cluster, async () => singleFailures((await this.votes.run(cluster)).views, 'now', cluster.nodes));
  }

  /** @param down the ids of the nodes that were to fail */
  afterFailure(cluster: ClusterWithNodes, answer: WhatIfAnswer, down: readonly number[]): Promise<GuestsAnswer> {
    return this.after(cluster, () => [failureIn(answer, down, cluster.nodes)]);
  }

  private async after(
    cluster: ClusterWithNodes,
    failures: () => Failure[] | Promise<Failure[]>,
  ): Promise<GuestsAnswer> {
    if (cluster.kind !== 'pve') return { ...NOTHING, verdict: 'not_applicable', problem: null };
    if (cluster.state !== 'onboarded') return { ...NOTHING, verdict: 'unknown', problem: 'not_onboarded' };
    const state = await this.guests.state(this.database.read, cluster.id);
    const knowledge = knowledgeOf(state, await this.guests.evidence(this.database.read, cluster.id));
    if (!state || !knowledge) return { ...NOTHING, verdict: 'unknown', problem: state?.problem ?? 'not_read_yet' };
    const { readAt, problem, notNeeded } = state;
    return { ...protectionOf(knowledge, await failures(), notNeeded, this.clock.now()), readAt, problem, notNeeded };
  }
}
