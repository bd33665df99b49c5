import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { StoredCheck } from '../../conformance/rules/judge.ts';
import { GuestsStore, type StoredTally } from '../../guests/guests.store.ts';
import { NO_GUESTS, tallyNow, type Tally } from '../../guests/rules/protection.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock, instant, type Instant } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { countsSince } from '../../votes/rules/state-now.ts';
import { ExposureStore, type CandidateRow } from './exposure.store.ts';
import { exposureOf, rankOf, type Candidate, type ExposureVerdict } from './rules/exposure.ts';

export interface ExposedCluster extends ExposureVerdict {
  readonly clusterId: string;
  readonly customerId: string;
  readonly arbiterId: string;
  /** When its state last changed; null if it has none. */
  readonly since: Instant | null;
}

export interface ClusterGuests extends Tally, Omit<StoredTally, 'isProxmox' | 'stored'> {
  /** After the loss of any one node; null if that is unknown. */
  readonly keepsQuorum: boolean | null;
}

const numberOf = (figure: number | string | null): number | null => (figure === null ? null : Number(figure));

const candidateOf = (row: CandidateRow, now: Instant): Candidate => ({
  isOnboarded: row.stage === 'onboarded',
  nodeCount: Number(row.nodes),
  isArbiterInside: (JSON.parse(row.checks ?? '[]') as StoredCheck[]).some(
    ({ code, known }) => code === 'arbiter_apart' && known?.result === 'failed',
  ),
  vote:
    row.state && row.presence && Number(row.fresh_until) >= countsSince(now)
      ? {
          state: row.state,
          presence: row.presence,
          findings: JSON.parse(row.findings ?? '[]') as Finding[],
          lossesWithArbiter: numberOf(row.losses_with_arbiter),
          lossesWithoutArbiter: numberOf(row.losses_without_arbiter),
        }
      : null,
});

/** Which clusters and guests would not survive the next failure, by their last judged states. No host is contacted. */
@Injectable()
export class FindExposure {
  constructor(
    private readonly database: Database,
    private readonly store: ExposureStore,
    private readonly guestsStore: GuestsStore,
    private readonly clock: Clock,
  ) {}

  /** @returns the most urgent first, and among those the cheapest to fix */
  async clusters(scope: Scope): Promise<ExposedCluster[]> {
    const now = this.clock.now();
    const exposed: ExposedCluster[] = [];
    for await (const row of this.store.candidates(this.database.read, scope, now)) {
      const verdict = exposureOf(candidateOf(row, now));
      const ids = { clusterId: row.id, customerId: row.customer_id, arbiterId: row.arbiter_id };
      const isStale = verdict?.exposure === 'unknown' && row.state !== 'unknown';
      const since = numberOf(isStale ? row.fresh_until : row.since);
      if (verdict) exposed.push({ ...ids, ...verdict, since: since === null ? null : instant(since) });
    }
    return exposed.toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  /** Whether the guests of each onboarded cluster are protected, by the stored evidence and votes. In the order of their ids. */
  async guests(scope: Scope): Promise<ClusterGuests[]> {
    const exposures = new Map((await this.clusters(scope)).map((one) => [one.clusterId, one.exposure]));
    const all: ClusterGuests[] = [];
    for (;;) {
      const page = await this.guestsStore.tallies(this.database.read, scope, all.at(-1)?.clusterId ?? '');
      if (page.length === 0) return all;
      for (const { isProxmox, stored, ...cluster } of page) {
        const exposure = exposures.get(cluster.clusterId);
        const keepsQuorum = exposure === 'unknown' ? null : exposure === undefined;
        const tally: Tally = isProxmox
          ? tallyNow(stored, keepsQuorum, this.clock.now())
          : { verdict: 'not_applicable', counts: NO_GUESTS };
        all.push({ ...cluster, ...tally, keepsQuorum });
      }
      await nextTurn();
    }
  }
}
