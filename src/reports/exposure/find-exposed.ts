import { Injectable } from '@nestjs/common';
import type { StoredCheck } from '../../conformance/rules/judge.ts';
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

/** Which clusters would not survive the next failure, by their last judged states. No host is contacted. */
@Injectable()
export class FindExposed {
  constructor(
    private readonly database: Database,
    private readonly store: ExposureStore,
    private readonly clock: Clock,
  ) {}

  /** @returns the most urgent first, and among those the cheapest to fix */
  async run(scope: Scope): Promise<ExposedCluster[]> {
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
}
