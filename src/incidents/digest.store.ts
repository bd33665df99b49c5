import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { DAY_MS, plus, type Instant } from '../kernel/time.ts';
import type { Session } from '../platform/database/database.ts';
import { entityRows, plainRows } from '../platform/database/rows.ts';
import { Incident } from './incident.entity.ts';
import { LONGEST_WAIT_MS } from './rules/digest.ts';
import { isAboutOutage } from './rules/outages.ts';

/** What is learned later than this after a restore is reported as usual. */
const AFTER_RESTORE_MS = 7 * DAY_MS;

/** A cursor moves only when all nodes have told their part of the events after it. */
const UNREAD = `SELECT o.name AS customer, c.name FROM journal_cursors j
  JOIN clusters c ON c.id = j.cluster_id JOIN customers o ON o.id = c.customer_id
  WHERE j.at < ? AND EXISTS (SELECT 1 FROM cluster_events e WHERE e.cluster_id = c.id AND (e.to_at IS NULL OR e.to_at > j.at))
  ORDER BY o.name, c.name`;

/** The digest is the provider's, so these take no scope. */
@Injectable()
export class DigestStore {
  constructor(private readonly audit: AuditStore) {}

  /** A comparison that a person has asked for does not count, because no record was lost then. @returns null without a recent restore */
  async restoredAt(session: Session, now: Instant): Promise<Instant | null> {
    const filter = { kind: 'restore.noticed', from: plus(now, -AFTER_RESTORE_MS), to: now };
    const { items } = await this.audit.page(session, EVERYTHING, filter, { after: null, limit: 100 });
    return items.find(({ data }) => data['cause'] !== 'request')?.at ?? null;
  }

  /** The outages that were recorded for its digest, whether that was sent or not, and those that still waited in the backup. */
  async oldOutages(session: Session, restoredAt: Instant): Promise<Incident[]> {
    const where = 'WHERE resolved_at >= ? AND cleared_at <= ? AND (resolved_at >= ? OR notified IS NULL)';
    const ended = await entityRows(session, Incident, where, [restoredAt - LONGEST_WAIT_MS, restoredAt, restoredAt]);
    return ended.filter((incident) => isAboutOutage(incident) && incident.resolution === 'healthy');
  }

  /** The paths of the clusters whose journals may show more from before the restore. */
  async unread(session: Session, restoredAt: Instant): Promise<string[]> {
    const rows = await plainRows<Record<'customer' | 'name', string>>(session, UNREAD, [restoredAt]);
    return rows.map(({ customer, name }) => `${customer}/${name}`);
  }
}
