import { Injectable } from '@nestjs/common';
import { Alert } from '../../alerts/alert.entity.ts';
import { ALERT_RULE_NAMES, ruleIs } from '../../alerts/rules/rule.ts';
import { AuditEventRow } from '../../audit/audit-event.entity.ts';
import { Job } from '../../changes/engine/records/job.entity.ts';
import type { Delivery } from '../../delivery/delivery.entity.ts';
import type { Incident } from '../../incidents/incident.entity.ts';
import type { Period } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { entityRows, marks, plainRows } from '../../platform/database/rows.ts';
import { optional } from '../../platform/database/index-choice.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { ClusterEventRow } from '../../votes/store/events/cluster-event.entity.ts';
import { VoteTransition } from '../../votes/store/vote.entity.ts';
import { ACTIONS } from './rules/entries.ts';

/** What to read. The incident was found within the caller's scope before. */
export interface TimelineQuery extends Period {
  readonly incident: Incident;
  /** Only this customer's part; null for all. */
  readonly customerId: string | null;
  readonly limit: number;
}

type MessageRow = Pick<Delivery, 'event' | 'channel' | 'state'> & { at: number | string; recipient: string };

const OWN = 'customer_id = COALESCE(?, customer_id)';

/** Its own cluster, those of its site, and those of its alerts and sightings. */
const OF_ITS_CLUSTERS = `cluster_id IN (SELECT id FROM clusters WHERE id = ? UNION SELECT id FROM clusters WHERE customer_id = ?
  UNION SELECT cluster_id FROM alerts WHERE incident_id = ? UNION SELECT cluster_id FROM sightings WHERE incident_id = ?) AND ${OWN}`;

const itsClusters = ({ incident: { id, clusterId, customerId: site }, customerId }: TimelineQuery) =>
  [clusterId, clusterId === null ? site : null, id, id, customerId] as const;

/** The events and the changes of the vote already tell what the other alerts of a cluster say. */
const NOT_ABOUT_VOTES = ALERT_RULE_NAMES.filter((rule) => ruleIs(rule, 'ownCause') || ruleIs(rule, 'endedByPerson'));

/** Each method returns the most important rows first, because the limit may cut off the rest. */
@Injectable()
export class TimelineStore {
  events(session: Session, query: TimelineQuery): Promise<ClusterEvent[]> {
    // The plus stops SQLite from using the index on `from_at`, which would read all earlier events of the fleet.
    const tail = `WHERE ${OF_ITS_CLUSTERS} AND +from_at <= ? AND (to_at IS NULL OR to_at >= ?)
      ORDER BY kind <> 'no_quorum', kind <> 'node_down', from_at, id LIMIT ?`;
    return entityRows(session, ClusterEventRow, tail, [...itsClusters(query), query.to, query.from, query.limit]);
  }

  /** What Umpire saw at the time. The events have what the journals showed later. */
  transitions(session: Session, query: TimelineQuery): Promise<VoteTransition[]> {
    const tail = `WHERE ${OF_ITS_CLUSTERS} AND at >= ? AND at <= ? AND learned_at IS NULL
      ORDER BY at DESC, id DESC LIMIT ?`;
    return entityRows(session, VoteTransition, tail, [...itsClusters(query), query.from, query.to, query.limit]);
  }

  alerts(session: Session, { incident, customerId, limit }: TimelineQuery): Promise<Alert[]> {
    const tail = `WHERE incident_id = ? AND (subject_kind <> 'cluster' OR rule IN (${marks(NOT_ABOUT_VOTES)}))
      ${customerId === null ? '' : 'AND customer_id = ?'} ORDER BY id LIMIT ?`;
    const values = [incident.id, ...NOT_ABOUT_VOTES, ...(customerId === null ? [] : [customerId]), limit];
    return entityRows(session, Alert, tail, values);
  }

  /** Those on its clusters, and for the incident of an arbiter also those on that arbiter. */
  jobs(session: Session, query: TimelineQuery): Promise<Job[]> {
    const { incident, customerId, from, to, limit } = query;
    const arbiterId = incident.clusterId === null && customerId === null ? incident.arbiterId : null;
    const tail = `WHERE id IN (SELECT id FROM jobs WHERE ended_at IS NULL UNION ALL SELECT id FROM jobs WHERE ended_at >= ?)
      AND created_at <= ? AND (${OF_ITS_CLUSTERS} OR (cluster_id IS NULL AND arbiter_id = ?))
      ORDER BY cluster_id IS NOT NULL, id DESC LIMIT ?`;
    return entityRows(session, Job, tail, [from, to, ...itsClusters(query), arbiterId, limit]);
  }

  /** People can still annotate an incident after its end. */
  actions(session: Session, { incident, limit }: TimelineQuery): Promise<AuditEventRow[]> {
    const tail = `WHERE kind IN (${marks(ACTIONS)}) AND ${optional('kind')} AND at >= ? AND (data LIKE ? OR EXISTS
      (SELECT 1 FROM alerts a WHERE a.incident_id = ? AND data LIKE '%' || a.id || '%')) ORDER BY seq DESC LIMIT ?`;
    const values = [...ACTIONS, incident.openedAt, `%"incidentId":"${incident.id}"%`, incident.id, limit];
    return entityRows(session, AuditEventRow, tail, values);
  }

  /** Those about the incident, and those about its alerts, which programs get. A customer sees only its own receivers. */
  messages(session: Session, { incident, customerId, from, to, limit }: TimelineQuery): Promise<MessageRow[]> {
    const own = 'AND (m.customer_id = ? OR (w.customer_id = ? AND NOT w.may_be_inside))';
    const sql = `SELECT n.created_at AS at, n.event, d.channel, d.state, COALESCE(w.name, m.address) AS recipient
      FROM notices n JOIN deliveries d ON d.notice_id = n.id
        LEFT JOIN webhooks w ON w.id = d.target_id LEFT JOIN mail_recipients m ON m.id = d.target_id
      WHERE n.created_at >= ? AND n.created_at <= ? AND (n.event LIKE 'incident.%' AND n.data LIKE ? OR n.event LIKE 'alert.%' AND EXISTS
        (SELECT 1 FROM alerts a WHERE a.dedup_key = d.thread AND a.incident_id = ? AND n.data LIKE '%' || a.id || '%'))
        ${customerId === null ? '' : own}
      ORDER BY n.event LIKE 'alert.%', COALESCE(w.customer_id, m.customer_id) IS NOT NULL, d.id LIMIT ?`;
    const about = [`%"incidentId":"${incident.id}"%`, incident.id];
    const owner = customerId === null ? [] : [customerId, customerId];
    return plainRows(session, sql, [from, to, ...about, ...owner, limit]);
  }
}
