import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import type { GuestRecovery } from '../votes/rules/events/guest-recovery.ts';
import type { WhatIfAnswer } from '../votes/rules/what-if-answer.ts';
import { ClusterEventsStore } from '../votes/store/events/cluster-events.store.ts';
import { GuestsStore } from './guests.store.ts';
import { failureIn, singleFailures, type DecidedFailure } from './rules/prediction/loss.ts';
import { eventsNeededSince, knowledgeOf, type ReadingProblem, type State } from './rules/next-state.ts';
import { NO_GUESTS, protectionOf, type Protection } from './rules/protection.ts';
import { recoveriesIn } from './rules/recovery.ts';

export interface GuestsAnswer extends Protection {
  readonly readAt: Instant | null;
  /** Why the evidence is missing, or has not been confirmed. */
  readonly problem: ReadingProblem | 'not_onboarded' | 'not_read_yet' | null;
  readonly notNeeded: readonly number[];
  readonly confirmed: readonly number[];
  /** The predictions are then about one more failure, and their nodes are those from before the first. */
  readonly isNodeDown: boolean;
  /** The guests of the nodes that are down, and those that HA has left down since an earlier failure. */
  readonly recoveries: readonly GuestRecovery[];
}

const NOTHING = {
  counts: NO_GUESTS,
  predictions: [],
  warnings: [],
  readAt: null,
  notNeeded: [],
  confirmed: [],
  isNodeDown: false,
  recoveries: [],
};

/** What failures would do to the guests of a cluster, by the stored evidence and the votes as they are now. */
@Injectable()
export class PredictGuests {
  constructor(
    private readonly database: Database,
    private readonly guests: GuestsStore,
    private readonly events: ClusterEventsStore,
    private readonly votes: EvaluateVotes,
    private readonly clock: Clock,
  ) {}

  /** For each guest, the worst that the loss of any one node would do to it. */
  afterAnyLoss(cluster: ClusterWithNodes): Promise<GuestsAnswer> {
    return this.after(cluster, async () => singleFailures((await this.votes.run(cluster)).views, 'now', cluster.nodes));
  }

  /** @param down the ids of the nodes that were to fail */
  async afterFailure(cluster: ClusterWithNodes, answer: WhatIfAnswer, down: readonly number[]): Promise<GuestsAnswer> {
    const guests = await this.after(cluster, () => [failureIn(answer, down, cluster.nodes)]);
    return {
      ...guests,
      // If the cluster stops, so do the guests of the nodes that have not failed.
      ...(answer.verdict === 'unknown' &&
        guests.verdict === 'protected' &&
        guests.counts.total === 0 && { verdict: 'unknown' }),
      ...(answer.from === 'healthy' && guests.problem === 'node_absent' && { problem: null }),
    };
  }

  private async after(
    cluster: ClusterWithNodes,
    failures: () => DecidedFailure[] | Promise<DecidedFailure[]>,
  ): Promise<GuestsAnswer> {
    if (cluster.kind !== 'pve') return { ...NOTHING, verdict: 'not_applicable', problem: null };
    if (cluster.state !== 'onboarded') return { ...NOTHING, verdict: 'unknown', problem: 'not_onboarded' };
    const state = await this.guests.state(this.database.read, cluster.id);
    const knowledge = knowledgeOf(state, await this.guests.evidence(this.database.read, cluster.id));
    if (!state || !knowledge) return { ...NOTHING, verdict: 'unknown', problem: state?.problem ?? 'not_read_yet' };
    const { readAt, problem, notNeeded } = state;
    const { confirmed = [] } = knowledge;
    const protection = protectionOf(knowledge, await failures(), notNeeded, this.clock.now());
    return { ...protection, ...(await this.sinceFailure(cluster.id, state)), readAt, problem, notNeeded, confirmed };
  }

  private async sinceFailure(
    clusterId: string,
    state: State,
  ): Promise<Pick<GuestsAnswer, 'isNodeDown' | 'recoveries'>> {
    const events = await this.events.since(this.database.read, clusterId, eventsNeededSince(state));
    const isNodeDown = events.some(({ kind, to }) => kind === 'node_down' && to === null);
    const leftDown = new Set(state.down.map(({ guestId }) => guestId));
    return { isNodeDown, recoveries: recoveriesIn(events).filter(({ id }) => isNodeDown || leftDown.has(id)) };
  }
}
