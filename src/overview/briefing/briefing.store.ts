import { Injectable } from '@nestjs/common';
import { Incident } from '../../incidents/incident.entity.ts';
import { MaintenanceWindowRow } from '../../inventory/maintenance/maintenance-window.entity.ts';
import { customerOf, type Scope } from '../../kernel/scope.ts';
import type { Instant, Period } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { entityRows, plainRows } from '../../platform/database/rows.ts';
import type { Condition } from '../cluster-list.store.ts';

/** How many there are, and the first few. */
export interface Excerpt<Item> {
  readonly total: number;
  readonly first: readonly Item[];
}

const OWN = 'customer_id = ?';
/** A customer also sees the provider's incidents that affected it. */
const OWN_OR_AFFECTING = `(${OWN} OR id IN (SELECT incident_id FROM alerts WHERE ${OWN}
  UNION SELECT incident_id FROM sightings WHERE ${OWN}))`;

const within = (scope: Scope, owned: string, [sql, ...values]: Condition): Condition => {
  const customerId = customerOf(scope);
  if (customerId === null) return [sql, ...values];
  return [`${sql} AND ${owned}`, ...values, ...(owned.match(/\?/g) ?? []).map(() => customerId)];
};

const count = async (session: Session, table: string, [sql, ...values]: Condition): Promise<number> => {
  const [row] = await plainRows(session, `SELECT COUNT(*) AS total FROM ${table} WHERE ${sql}`, values);
  return Number(row?.['total']);
};

@Injectable()
export class BriefingStore {
  /** The latest first. Leaves out those that were merged, because their problem went on in another one. */
  async endedIncidents(
    session: Session,
    scope: Scope,
    { since, isNotified, limit }: { since: Instant; isNotified: boolean; limit: number },
  ): Promise<Excerpt<Incident>> {
    const ended = `resolved_at >= ? AND resolution <> 'merged' AND notified IS ${isNotified ? 'NOT NULL' : 'NULL'}`;
    const condition = within(scope, OWN_OR_AFFECTING, [ended, since]);
    const [sql, ...values] = condition;
    return {
      total: await count(session, 'incidents', condition),
      first: await entityRows(session, Incident, `WHERE ${sql} ORDER BY resolved_at DESC LIMIT ?`, [...values, limit]),
    };
  }

  /** Those that overlap the period, in the order in which they end. */
  async windows(
    session: Session,
    scope: Scope,
    { from, to }: Period,
    limit: number,
  ): Promise<Excerpt<MaintenanceWindowRow>> {
    const condition = within(scope, OWN, ['to_at > ? AND +from_at < ?', from, to]);
    const [sql, ...values] = condition;
    return {
      total: await count(session, 'maintenance_windows', condition),
      first: await entityRows(session, MaintenanceWindowRow, `WHERE ${sql} ORDER BY to_at LIMIT ?`, [...values, limit]),
    };
  }

  async renewals(session: Session, scope: Scope, until: Instant): Promise<{ due: number; failing: number }> {
    return {
      due: await count(session, 'renewals', within(scope, OWN, ['due_at < ?', until])),
      failing: await count(session, 'renewals', within(scope, OWN, [`state <> 'resting' AND failures > 0`])),
    };
  }
}
