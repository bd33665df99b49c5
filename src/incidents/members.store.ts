import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { instant, type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, marks, rowsWhere } from '../platform/database/entity-rows.ts';
import { plainRows } from '../platform/database/plain-rows.ts';
import { countsSince } from '../votes/rules/state-now.ts';
import { ownerKey } from '../alerts/alert-rules.store.ts';
import { Alert } from '../alerts/alert.entity.ts';
import type { Notes } from '../alerts/rules/notes.ts';
import { ALERT_RULE_NAMES, ALERT_SEVERITIES, type AlertSeverity } from '../alerts/rules/rule.ts';
import type { Incident } from './incident.entity.ts';
import type { AffectedCluster } from './rules/affected.ts';
import type { Part } from './rules/waiting.ts';
import { freshUntilOf } from '../votes/store/shared-times/shared-time.entity.ts';

/** The open alerts of an incident that have the same severity and customer. */
export interface Tally extends Part {
  readonly incidentId: string;
  readonly severity: AlertSeverity;
  readonly customerId: string | null;
  /** The qnetd of one of their clusters has a fault, or could not be read. */
  readonly hasFailedQnetd: boolean;
}

const AT_ONCE = 500;
const STOPPED = `SELECT cluster_id FROM alerts WHERE state = 'open' AND rule = 'vote_lost'`;

const rank = (column: string, values: readonly string[]): string =>
  `CASE ${column} ${values.map((value, at) => `WHEN '${value}' THEN ${at}`).join(' ')} END`;
const MOST_URGENT_FIRST = `${rank('severity', ALERT_SEVERITIES)}, ${rank('rule', ALERT_RULE_NAMES)}, id`;

/** The alerts of incidents, and their clusters. The methods take no scope, because callers have found the incident before. */
@Injectable()
export class MembersStore {
  /** The open alerts that are in none of these incidents. */
  openOutside(session: Session, incidentIds: readonly string[]): Promise<Alert[]> {
    const outside =
      incidentIds.length === 0 ? '' : `AND (incident_id IS NULL OR incident_id NOT IN (${marks(incidentIds)}))`;
    return entityRows(session, Alert, `WHERE state = 'open' ${outside} ORDER BY id`, incidentIds);
  }

  /** The lasting alerts in these incidents whose qnetd works: since before that time, or while a node is missing. */
  withWorkingQnetd(session: Session, incidentIds: readonly string[], before: Instant): Promise<Alert[]> {
    const clustersOf = `SELECT c.id FROM instance_states i JOIN clusters c ON c.instance_id = i.instance_id WHERE i.state = 'ok'`;
    const where = `WHERE incident_id IN (${marks(incidentIds)}) AND state = 'open' AND cleared_at IS NULL
      AND (cluster_id IN (${clustersOf} AND i.since <= ?) OR (findings LIKE '%"node_offline"%' AND cluster_id IN (${clustersOf})))`;
    return entityRows(session, Alert, `${where} ORDER BY id`, [...incidentIds, before]);
  }

  async tallies(session: Session): Promise<Tally[]> {
    const sql = `SELECT a.incident_id AS "incidentId", a.severity, a.customer_id AS "customerId", COUNT(r.rule) AS settings,
        MIN(a.lasting_since) AS since, COUNT(i.instance_id) AS failed
      FROM alerts a LEFT JOIN alert_rules r ON r.rule = a.rule AND r.whose IN (?, a.customer_id)
        LEFT JOIN clusters c ON c.id = a.cluster_id
        LEFT JOIN instance_states i ON i.instance_id = c.instance_id AND i.state <> 'ok'
      WHERE a.state = 'open' AND a.incident_id IS NOT NULL GROUP BY a.incident_id, a.severity, a.customer_id`;
    type Counts = Record<'settings' | 'failed', number | string> & { since: number | string | null };
    type Row = Pick<Tally, 'incidentId' | 'severity' | 'customerId'> & Counts;
    return (await plainRows<Row>(session, sql, [ownerKey(null)])).map(({ settings, failed, since, ...rest }) => ({
      ...rest,
      since: since === null ? null : instant(Number(since)),
      hasSetRule: Number(settings) > 0,
      hasFailedQnetd: Number(failed) > 0,
    }));
  }

  /** Its most urgent alert, preferring open ones. @param customerId only of this customer */
  async lead(session: Session, incidentId: string, customerId: string | null): Promise<Alert | null> {
    const where = { incidentId, ...(customerId !== null && { customerId }) };
    const [lead] = await rowsWhere(session, Alert, where, `ORDER BY open_key IS NULL, ${MOST_URGENT_FIRST} LIMIT 1`);
    return lead ?? null;
  }

  hasHealthyAlert(session: Session, incidentId: string): Promise<boolean> {
    return session.manager.existsBy(Alert, { incidentId, resolution: 'healthy' });
  }

  async lastResolved(session: Session, incidentId: string): Promise<Alert | null> {
    const [last] = await rowsWhere(
      session,
      Alert,
      { incidentId, state: 'resolved' },
      'ORDER BY resolved_at DESC LIMIT 1',
    );
    return last ?? null;
  }

  /**
   * Its own cluster, and those of its alerts. If its cause is an arbiter, also those on the failed qnetds, whose alerts may not have opened yet.
   * @param customerId only of this customer
   */
  async affected(
    session: Session,
    incident: Incident,
    customerId: string | null,
    now: Instant,
  ): Promise<AffectedCluster[]> {
    const { id, key, clusterId, arbiterId, clearedAt, state } = incident;
    const isAboutQnetds = key === `arbiter:${arbiterId}` && state === 'open' && clearedAt === null;
    const onFailedQnetds = `UNION SELECT c.id FROM clusters c JOIN instance_states i ON i.instance_id = c.instance_id
      WHERE i.arbiter_id = ? AND i.state <> 'ok' AND c.state = 'onboarded'`;
    const sql = `SELECT c.id, c.name, c.customer_id, o.name AS customer,
        CASE WHEN v.state = 'lost' OR c.id IN (${STOPPED}) THEN 0
          WHEN ${freshUntilOf('v')} >= ? THEN v.${isAboutQnetds ? 'losses_without_arbiter' : 'losses_with_arbiter'} END AS losses
      FROM clusters c JOIN customers o ON o.id = c.customer_id LEFT JOIN vote_states v ON v.cluster_id = c.id
      WHERE c.id IN (SELECT id FROM clusters WHERE id = ?
        UNION SELECT cluster_id FROM alerts WHERE incident_id = ? ${isAboutQnetds ? onFailedQnetds : ''})
      ${customerId === null ? '' : 'AND c.customer_id = ?'}`;
    const values = [
      countsSince(now),
      clusterId,
      id,
      ...(isAboutQnetds ? [arbiterId] : []),
      ...(customerId === null ? [] : [customerId]),
    ];
    type Row = Record<'id' | 'name' | 'customer_id' | 'customer', string> & { losses: number | string | null };
    return (await plainRows<Row>(session, sql, values)).map((row) => ({
      customerId: row.customer_id,
      customerName: row.customer,
      clusterId: row.id,
      clusterName: row.name,
      survivesAnotherFailure: row.losses === null ? null : Number(row.losses) > 0,
    }));
  }

  /** Leaves their versions alone, because nothing has changed that a user could have edited. */
  async move(tx: Transaction, alertIds: readonly string[], incidentId: string): Promise<void> {
    for (let first = 0; first < alertIds.length; first += AT_ONCE)
      await tx.manager.update(Alert, { id: In(alertIds.slice(first, first + AT_ONCE)) }, { incidentId });
  }

  /** For programs that read only alerts. */
  async annotate(tx: Transaction, incidentId: string, notes: Partial<Notes>): Promise<void> {
    await tx.manager.update(Alert, { incidentId }, { ...notes, version: () => 'version + 1' });
  }
}
