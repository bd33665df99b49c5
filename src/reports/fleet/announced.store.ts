import { Injectable } from '@nestjs/common';
import { MaintenanceWindowRow } from '../../inventory/maintenance/maintenance-window.entity.ts';
import { chunksOf } from '../../kernel/chunks.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { entityRows, marks, plainRows } from '../../platform/database/rows.ts';
import { countsSince } from '../../votes/rules/state-now.ts';
import { MAY_BE_UNWELL } from '../../votes/store/unwell-clusters.ts';
import { VoteStateRow } from '../../votes/store/vote.entity.ts';
import type { InstanceHealth } from './fleet.store.ts';
import { isAnnounced, isVoteAnnounced } from './rules/announced.ts';

type Place = Readonly<Record<'id' | 'customer_id' | 'arbiter_id', string>>;

const IDS_PER_QUERY = 1_000;

/** No window has silenced an alert that is open. With `|| ''`, only the index of open alerts can be used. */
const WITHOUT_SERIOUS_ALERT = `id NOT IN (SELECT COALESCE(cluster_id, '') FROM alerts
  WHERE state = 'open' AND cleared_at IS NULL AND severity || '' IN ('critical', 'error'))`;

const UNWELL = `SELECT id, customer_id, arbiter_id FROM clusters WHERE id IN (${MAY_BE_UNWELL})
  AND state = 'onboarded' AND customer_id = COALESCE(?, customer_id) AND ${WITHOUT_SERIOUS_ALERT}`;

const OPEN_WINDOWS = 'FROM maintenance_windows WHERE +from_at <= ? AND to_at > ?';

/** The condition for clusters with an open window: their own, their arbiter's or their customer's. */
export const inMaintenanceAt = (now: Instant): readonly [sql: string, ...values: Instant[]] => [
  `(id IN (SELECT cluster_id ${OPEN_WINDOWS}) OR arbiter_id IN (SELECT arbiter_id ${OPEN_WINDOWS})
    OR customer_id IN (SELECT customer_id ${OPEN_WINDOWS} AND cluster_id IS NULL))`,
  ...Array<Instant>(6).fill(now),
];

/** Finds what is not ok, but needs no attention because a maintenance window has announced it. */
@Injectable()
export class AnnouncedStore {
  /** Also counts those that are ok. */
  async countInMaintenance(session: Session, scope: Scope, now: Instant): Promise<number> {
    const [condition, ...values] = inMaintenanceAt(now);
    const sql = `SELECT COUNT(*) AS n FROM clusters WHERE ${condition} AND customer_id = COALESCE(?, customer_id)`;
    return Number((await plainRows(session, sql, [...values, customerOf(scope)]))[0]?.['n']);
  }

  /** @returns their ids */
  async clusters(session: Session, scope: Scope, now: Instant): Promise<ReadonlySet<string>> {
    const windows = await this.openWindows(session, now);
    if (windows.size === 0) return new Set();
    const unwell = await plainRows<Place>(session, UNWELL, [countsSince(now), customerOf(scope)]);
    const windowsOf = new Map(
      unwell.map((one) => [one.id, [one.id, one.customer_id, one.arbiter_id].flatMap((id) => windows.get(id) ?? [])]),
    );
    const covered = [...windowsOf].flatMap(([id, own]) => (own.length > 0 ? id : []));
    const announced = new Set<string>();
    for (const ids of chunksOf(covered, IDS_PER_QUERY))
      for (const vote of await entityRows(session, VoteStateRow, `WHERE cluster_id IN (${marks(ids)})`, ids))
        if (isVoteAnnounced(vote, windowsOf.get(vote.clusterId) ?? [], now)) announced.add(vote.clusterId);
    return announced;
  }

  /** @returns their ids */
  async instances(session: Session, all: readonly InstanceHealth[], now: Instant): Promise<ReadonlySet<string>> {
    const unwell = all.filter(({ row }) => row?.state !== 'ok');
    if (unwell.length === 0) return new Set();
    const windows = await this.openWindows(session, now);
    const announced = unwell.filter(({ arbiterId, row, readAt }) => {
      const since = row?.since ?? readAt;
      return since !== null && isAnnounced(since, windows.get(arbiterId) ?? [], now);
    });
    return new Set(announced.map(({ instanceId }) => instanceId));
  }

  /** By the id of their cluster, arbiter or customer. */
  async openWindows(session: Session, now: Instant): Promise<Map<string | null, MaintenanceWindowRow[]>> {
    const rows = await entityRows(session, MaintenanceWindowRow, 'WHERE to_at > ? AND +from_at <= ?', [now, now]);
    return Map.groupBy(rows, ({ clusterId, arbiterId, customerId }) => clusterId ?? arbiterId ?? customerId);
  }
}
