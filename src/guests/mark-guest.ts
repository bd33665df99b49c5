import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { GuestsStore } from './guests.store.ts';
import { confirmationOf } from './rules/confirmations.ts';
import { singleFailures, type DecidedFailure, type Knowledge } from './rules/prediction/loss.ts';
import { evaluated, knowledgeOf, type State } from './rules/next-state.ts';
import { isConfirmable } from './rules/prediction/predict.ts';
import { protectionOf } from './rules/protection.ts';

type Kind = `cluster.guest-${'needed' | 'not-needed' | 'confirmed' | 'unconfirmed'}`;

/** @returns null if it is so already */
type Change = (state: State, knowledge: Knowledge, failures: readonly DecidedFailure[]) => Partial<State> | null;

/** What people say about a guest: that it is not needed, or that it restarts although Umpire cannot tell. */
@Injectable()
export class MarkGuest {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly guests: GuestsStore,
    private readonly votes: EvaluateVotes,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async asNeeded(caller: Caller, clusterId: string, guestId: number, isNeeded: boolean): Promise<void> {
    const kind = isNeeded ? 'cluster.guest-needed' : 'cluster.guest-not-needed';
    await this.change(caller, clusterId, guestId, kind, ({ notNeeded }) => {
      if (notNeeded.includes(guestId) !== isNeeded) return null;
      return { notNeeded: isNeeded ? notNeeded.filter((id) => id !== guestId) : [...notNeeded, guestId] };
    });
  }

  /** @throws `conflict` if Umpire can tell by itself what would become of the guest */
  async confirm(caller: Caller, clusterId: string, guestId: number): Promise<void> {
    const withConfirmation: Change = ({ confirmations }, knowledge, failures) => {
      if (confirmations.some((one) => one.guestId === guestId)) return null;
      const { predictions } = protectionOf(knowledge, failures, [], knowledge.readAt);
      const own = predictions.find(({ guest }) => guest.id === guestId);
      if (!own || !isConfirmable(own)) throw conflict('nothing_to_confirm', { guestId });
      return { confirmations: [...confirmations, confirmationOf(own.guest, knowledge.setup)] };
    };
    await this.change(caller, clusterId, guestId, 'cluster.guest-confirmed', withConfirmation);
  }

  async unconfirm(caller: Caller, clusterId: string, guestId: number): Promise<void> {
    await this.change(caller, clusterId, guestId, 'cluster.guest-unconfirmed', ({ confirmations }) => {
      const others = confirmations.filter((one) => one.guestId !== guestId);
      return others.length < confirmations.length ? { confirmations: others } : null;
    });
  }

  /** @throws `notFound` for a guest that the evidence does not have */
  private async change(
    { scope, actor }: Caller,
    clusterId: string,
    guestId: number,
    kind: Kind,
    changeOf: Change,
  ): Promise<void> {
    const cluster = await this.clusters.require(this.database.read, scope, clusterId);
    const failures = singleFailures((await this.votes.run(cluster)).views, 'healthy', cluster.nodes);
    await this.database.write(async (tx) => {
      const before = await this.guests.stateForChange(tx, clusterId);
      const knowledge = knowledgeOf(before, await this.guests.evidence(tx, clusterId));
      if (!before || !knowledge?.setup.guests.some(({ id }) => id === guestId)) throw notFound('guest');
      const change = changeOf(before, knowledge, failures);
      if (change === null) return;
      const state = evaluated({ ...before, ...change }, knowledge, failures);
      await this.guests.putState(tx, cluster, before, state, this.clock.now());
      const data = { clusterId, name: cluster.name, guestId };
      await this.audit.record(tx, actor, cluster.customerId, { kind, data });
    });
  }
}
