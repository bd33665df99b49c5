import { Injectable } from '@nestjs/common';
import { chunksOf } from '../kernel/chunks.ts';
import { customerOf, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { eachRow } from '../platform/database/each-row.ts';
import { entityRows, forUpdateIfShared, marks, plainRows, rowsWhere } from '../platform/database/rows.ts';
import type { ClusterEvent } from '../votes/rules/events/event.ts';
import { ClusterEventRow } from '../votes/store/events/cluster-event.entity.ts';
import type { EventFilter } from '../votes/store/events/cluster-events.store.ts';
import { Incident } from './incident.entity.ts';
import { SLACK_MS } from './rules/event-links.ts';

/** The own cluster of an incident, and those that have shown its cause. */
const ITS_CLUSTERS = `SELECT cluster_id FROM incidents WHERE id = ? UNION SELECT cluster_id FROM sightings WHERE incident_id = ?`;

/** The plus stops SQLite from using the indexes on the times, which would read the events of the whole fleet. */
const FIRST_EVENT = `SELECT 1 AS found FROM cluster_events WHERE cluster_id IN (${ITS_CLUSTERS})
  AND incident_ids LIKE ? AND kind <> 'unchecked' AND +from_at <= ? AND (+to_at > ? OR +to_at IS NULL)
  AND customer_id = COALESCE(?, customer_id) AND cluster_id = COALESCE(?, cluster_id)`;
const AT_ARBITER = 'AND EXISTS (SELECT 1 FROM clusters c WHERE c.id = cluster_events.cluster_id AND c.arbiter_id = ?)';

/** Which incidents are about which events. */
@Injectable()
export class EventLinksStore {
  async clustersOf(session: Session, incidentId: string): Promise<string[]> {
    const rows = await plainRows<{ cluster_id: string | null }>(session, ITS_CLUSTERS, [incidentId, incidentId]);
    return rows.flatMap((row) => row.cluster_id ?? []);
  }

  /** The events of these clusters that had not ended before this time. */
  events(session: Session, clusterIds: readonly string[], since: Instant): Promise<ClusterEvent[]> {
    const own = `SELECT id FROM cluster_events WHERE cluster_id IN (${marks(clusterIds)})`;
    const where = `WHERE id IN (${own} AND to_at >= ? UNION ALL ${own} AND to_at IS NULL)`;
    return entityRows(session, ClusterEventRow, where, [...clusterIds, since, ...clusterIds]);
  }

  /** The incidents that have affected each of these clusters, and were not resolved before this time. */
  async incidents(session: Session, clusterIds: readonly string[], since: number): Promise<Map<string, Incident[]>> {
    const chosen = `cluster_id IN (${marks(clusterIds)})`;
    const sql = `SELECT m.cluster_id, m.id FROM (SELECT cluster_id, id FROM incidents WHERE ${chosen}
        UNION SELECT cluster_id, incident_id FROM sightings WHERE ${chosen}) AS m
      JOIN incidents i ON i.id = m.id WHERE COALESCE(i.resolved_at, ?) >= ?`;
    const values = [...clusterIds, ...clusterIds, since, since];
    const pairs = await plainRows<{ cluster_id: string; id: string }>(session, sql, values);
    const byIncident = Map.groupBy(pairs, ({ id }) => id);
    const byCluster = new Map<string, Incident[]>();
    for (const id of chunksOf([...byIncident.keys()]))
      for (const incident of await rowsWhere(session, Incident, { id }))
        for (const pair of byIncident.get(incident.id) ?? []) byCluster.getOrInsert(pair.cluster_id, []).push(incident);
    return byCluster;
  }

  /** Waiting for a locked event could deadlock with the checks. Whoever is changing it links it too. */
  async put(tx: Transaction, links: ReadonlyMap<string, readonly string[]>): Promise<void> {
    const lock = forUpdateIfShared(tx);
    const sql = `UPDATE cluster_events SET incident_ids = ?
      WHERE id = (SELECT id FROM cluster_events WHERE id = ? ${lock && `${lock} SKIP LOCKED`})`;
    const rows = [...links].map(([id, ids]) => [ids.length > 0 ? JSON.stringify(ids) : null, id]);
    await eachRow(tx, sql, rows);
  }

  /** Whether one of the events that match the filter shows how the incident began. */
  async hasFirstEvent(session: Session, scope: Scope, { id, since }: Incident, filter: EventFilter): Promise<boolean> {
    const { clusterId = null, customerId = null, arbiterId, from = 0 } = filter;
    const values = [id, id, `%${id}%`, since + SLACK_MS, from, customerOf(scope) ?? customerId, clusterId];
    const sql = `${FIRST_EVENT} ${arbiterId ? AT_ARBITER : ''} LIMIT 1`;
    return (await plainRows(session, sql, arbiterId ? [...values, arbiterId] : values)).length > 0;
  }
}
