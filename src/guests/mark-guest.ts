import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { GuestsStore } from './guests.store.ts';
import { singleFailures } from './rules/failures.ts';
import { evaluated, knowledgeOf } from './rules/next-state.ts';

/** Marks a guest as not needed, so that it no longer counts, or takes that back. */
@Injectable()
export class MarkGuest {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly guests: GuestsStore,
    private readonly votes: EvaluateVotes,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @throws `notFound` for a guest that the evidence does not have */
  async run({ scope, actor }: Caller, clusterId: string, guestId: number, isNeeded: boolean): Promise<void> {
    const cluster = await this.clusters.require(this.database.read, scope, clusterId);
    const failures = singleFailures((await this.votes.run(cluster)).views, 'healthy', cluster.nodes);
    await this.database.write(async (tx) => {
      const before = await this.guests.stateForChange(tx, clusterId);
      const knowledge = knowledgeOf(before, await this.guests.evidence(tx, clusterId));
      if (!before || !knowledge?.setup.guests.some(({ id }) => id === guestId)) throw notFound('guest');
      if (before.notNeeded.includes(guestId) !== isNeeded) return;
      const notNeeded = isNeeded ? before.notNeeded.filter((id) => id !== guestId) : [...before.notNeeded, guestId];
      const state = evaluated({ ...before, notNeeded }, knowledge, failures);
      await this.guests.putState(tx, cluster, before, state, this.clock.now());
      const kind = isNeeded ? 'cluster.guest-needed' : 'cluster.guest-not-needed';
      await this.audit.record(tx, actor, cluster.customerId, {
        kind,
        data: { clusterId, name: cluster.name, guestId },
      });
    });
  }
}
