import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { plainRows } from '../../platform/database/rows.ts';
import type { Presence, State } from '../../votes/rules/vote-state.ts';
import { countsSince } from '../../votes/rules/state-now.ts';
import { MAY_BE_UNWELL } from '../../votes/store/unwell-clusters.ts';
import { freshUntilOf } from '../../votes/store/shared-times/shared-time.entity.ts';

/** PostgreSQL returns 64-bit numbers as text. */
type Figure = 'nodes' | 'since' | 'fresh_until' | 'losses_with_arbiter' | 'losses_without_arbiter';

export type CandidateRow = Readonly<
  Record<'id' | 'customer_id' | 'arbiter_id' | 'stage', string> &
    Record<'findings' | 'checks', string | null> &
    Record<Figure, number | string | null> & { state: State | null; presence: Presence | null }
>;

const BATCH = 500;

const CANDIDATES = `SELECT c.id, c.customer_id, c.arbiter_id, c.state AS stage, h.checks,
    v.state, v.presence, v.findings, v.since, ${freshUntilOf('v')} AS fresh_until,
    v.losses_with_arbiter, v.losses_without_arbiter,
    (SELECT COUNT(*) FROM nodes n WHERE n.cluster_id = c.id) AS nodes
  FROM clusters c
    LEFT JOIN vote_states v ON v.cluster_id = c.id AND c.state = 'onboarded'
    LEFT JOIN conformance_results h ON h.subject_id = c.id AND h.state <> 'conformant'
  WHERE c.id > ? AND c.customer_id = COALESCE(?, c.customer_id) AND c.id IN (${MAY_BE_UNWELL}
    UNION ALL SELECT id FROM clusters WHERE state <> 'onboarded'
    UNION ALL SELECT subject_id FROM conformance_results WHERE state <> 'conformant' AND checks LIKE '%"known":{"result":"failed"%')
  ORDER BY c.id LIMIT ${BATCH}`;

@Injectable()
export class ExposureStore {
  /** All clusters except those that are ok and have failed no check, in the order of their ids. */
  async *candidates(session: Session, scope: Scope, now: Instant): AsyncGenerator<CandidateRow> {
    for (let after: string | undefined = ''; after !== undefined;) {
      const rows: CandidateRow[] = await plainRows(session, CANDIDATES, [after, customerOf(scope), countsSince(now)]);
      yield* rows;
      after = rows[BATCH - 1]?.id;
      if (after !== undefined) await nextTurn();
    }
  }
}
