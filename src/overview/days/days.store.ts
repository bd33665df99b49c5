import { Injectable } from '@nestjs/common';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import { DAY_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { marks, plainRows } from '../../platform/database/rows.ts';
import type { EventKind } from '../../votes/rules/events/event.ts';
import type { State } from '../../votes/rules/vote-state.ts';
import { BY_SEVERITY, worstDays } from './rules/worst-days.ts';

const SEVERITY = `CASE to_state ${BY_SEVERITY.map((state, rank) => `WHEN '${state}' THEN ${rank}`).join(' ')} END`;

const statesBefore = (ids: readonly string[]): string => `SELECT c.id,
    (SELECT to_state FROM vote_transitions t WHERE t.cluster_id = c.id AND t.at < ? AND t.corrected_at IS NULL
      ORDER BY t.at DESC, t.id DESC LIMIT 1) AS state
  FROM clusters c WHERE c.id IN (${marks(ids)}) AND c.customer_id = COALESCE(?, c.customer_id) ORDER BY c.id`;

/** A flapping vote changes thousands of times a day, so the database condenses them. Times have 13 digits, and ids 36. */
const changesByDay = (
  ids: readonly string[],
): string => `SELECT cluster_id, (at - CAST(? AS bigint)) / ${DAY_MS} AS day,
    MAX(${SEVERITY}) AS worst, SUBSTR(MAX(at || id || to_state), 50) AS last
  FROM vote_transitions WHERE cluster_id IN (${marks(ids)}) AND at >= ? AND corrected_at IS NULL GROUP BY 1, 2`;

/** The history of a flapping vote is `unknown`, but its events remain. */
const eventsByDay = (ids: readonly string[]): string => `SELECT DISTINCT cluster_id, kind,
    (from_at - CAST(? AS bigint)) / ${DAY_MS} AS first, (to_at - CAST(? AS bigint)) / ${DAY_MS} AS last
  FROM cluster_events WHERE cluster_id IN (${marks(ids)}) AND (to_at IS NULL OR to_at > ?) AND kind <> 'unchecked'`;

/** PostgreSQL returns 64-bit numbers as text. */
type DayRow = { cluster_id: string; day: number | string; worst: number; last: State };
type EventRow = { cluster_id: string; kind: EventKind; first: number | string; last: number | string | null };

@Injectable()
export class DaysStore {
  /** Leaves out clusters that do not exist within the scope. */
  async worst(session: Session, scope: Scope, ids: readonly string[], from: Instant) {
    const values = [from, ...ids, customerOf(scope)];
    const clusters = await plainRows<{ id: string; state: State | null }>(session, statesBefore(ids), values);
    const changed = await plainRows<DayRow>(session, changesByDay(ids), [from, ...ids, from]);
    const rows = Map.groupBy(changed, (row) => row.cluster_id);
    const happened = await plainRows<EventRow>(session, eventsByDay(ids), [from, from, ...ids, from]);
    const eventRows = Map.groupBy(happened, (row) => row.cluster_id);
    return clusters.map(({ id, state }) => {
      const changes = (rows.get(id) ?? []).map(({ day, worst, last }) => ({
        day: Number(day),
        worst: BY_SEVERITY[worst] ?? 'unknown',
        last,
      }));
      const events = (eventRows.get(id) ?? []).map(({ kind, first, last }) => ({
        kind,
        first: Number(first),
        last: Number(last ?? Infinity),
      }));
      return { id, days: worstDays(state, changes, events) };
    });
  }
}
