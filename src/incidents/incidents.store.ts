import { Injectable } from '@nestjs/common';
import { In, IsNull, LessThan, MoreThanOrEqual, Raw, type FindOptionsWhere } from 'typeorm';
import { customerOf, narrowed, EVERYTHING, type Scope } from '../kernel/scope.ts';
import { instant, type Instant, type Period } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows, replaceRow, rowsWhere } from '../platform/database/rows.ts';
import { allPages, definedOnly, pageFrom, type Page, type PageRequest } from '../platform/database/page.ts';
import { Incident, SightingRow } from './incident.entity.ts';
import { listPage, type List } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

export type IncidentFilter = ListFilter & { readonly arbiterId?: string };

const INCIDENTS: List<Incident> = { table: Incident, begin: 'since', end: 'resolvedAt', common: ['resolved'] };

/**
 * An incident concerns its own customer and cluster, and those of its alerts and sightings. The condition is attached to `key`, because paging sets the
 * one on `id`.
 */
const concerning = (customerId: string | null, clusterId: string | null): FindOptionsWhere<Incident> => {
  const terms = [customerId && 'customer_id = :customerId', clusterId && 'cluster_id = :clusterId'].filter(Boolean);
  const matches = terms.join(' AND ');
  const ids = `SELECT id FROM incidents WHERE ${matches} UNION SELECT incident_id FROM alerts WHERE ${matches}
    UNION SELECT incident_id FROM sightings WHERE ${matches}`;
  return terms.length === 0 ? {} : { key: Raw(() => `"incidents"."id" IN (${ids})`, { customerId, clusterId }) };
};

export const isReplaced = ({ replacedBy, notified, state }: Incident): boolean =>
  Boolean(replacedBy) && notified === null && state === 'resolved';

const visibleIn = (scope: Scope): FindOptionsWhere<Incident> => concerning(customerOf(scope), null);

@Injectable()
export class IncidentsStore {
  find(session: Session, scope: Scope, id: string): Promise<Incident | null> {
    return session.manager.findOneBy(Incident, { id, ...visibleIn(scope) });
  }

  async page(session: Session, scope: Scope, filter: IncidentFilter, request: PageRequest): Promise<Page<Incident>> {
    const { customerId, clusterId = null, arbiterId, ...rest } = filter;
    const visible = narrowed(scope, customerId);
    if (visible === null) return { items: [], next: null };
    const own = { narrow: concerning(customerOf(visible), clusterId), broad: { arbiterId } };
    const page = await listPage(session, INCIDENTS, EVERYTHING, rest, request, own);
    // Few are left out, and a condition in the query would let it read past any number of rows.
    return { ...page, items: page.items.filter((incident) => !isReplaced(incident)) };
  }

  open(session: Session): Promise<Incident[]> {
    return rowsWhere(session, Incident, { state: 'open' }, 'ORDER BY id');
  }

  /** Newest first. */
  allOpen(session: Session, scope: Scope, filter: IncidentFilter = {}): Promise<Incident[]> {
    return allPages((page) => this.page(session, scope, { ...filter, state: 'open' }, page));
  }

  /** The open ones that are more than a warning, or may be about guests that run twice. */
  grave(session: Session, scope: Scope): Promise<Incident[]> {
    const isGrave = (column: string): string =>
      `(${column} IN ('critical', 'error') OR assessment LIKE '%split_brain_unchecked%')`;
    return session.manager.findBy(Incident, { state: 'open', severity: Raw(isGrave), ...visibleIn(scope) });
  }

  /** Of those that overlap the period, with the replaced ones. The last to be resolved comes first. */
  async lastResolved(
    session: Session,
    scope: Scope,
    { customerId, clusterId, arbiterId, from = instant(0), to }: IncidentFilter & Partial<Period>,
    limit: number,
  ): Promise<Page<Incident>> {
    const visible = narrowed(scope, customerId);
    if (visible === null) return { items: [], next: null };
    const where = {
      ...concerning(customerOf(visible), clusterId ?? null),
      ...definedOnly({ arbiterId, since: to === undefined ? undefined : LessThan(to) }),
      resolvedAt: MoreThanOrEqual(from),
    };
    const order = { resolvedAt: 'DESC' } as const;
    return pageFrom(await session.manager.find(Incident, { where, order, take: limit + 1 }), limit);
  }

  /** Whether the cause of some incident is still there. */
  hasLasting(session: Session, scope: Scope): Promise<boolean> {
    return session.manager.existsBy(Incident, { state: 'open', clearedAt: IsNull(), ...visibleIn(scope) });
  }

  /** The open incident with this key, or else the last one. */
  async latest(session: Session, scope: Scope, key: string): Promise<Incident | null> {
    const [latest] = await rowsWhere(session, Incident, { key }, 'ORDER BY open_key IS NULL, id DESC LIMIT 1');
    return latest && scope.kind !== 'all' ? this.find(session, scope, latest.id) : (latest ?? null);
  }

  /** The last incident with this key that people were told about. */
  async lastNotified(session: Session, key: string): Promise<Incident | null> {
    const where = 'WHERE cause_key = ? AND notified IS NOT NULL ORDER BY id DESC LIMIT 1';
    return (await entityRows(session, Incident, where, [key]))[0] ?? null;
  }

  /** Those that have sent no message, and are open or were resolved since then. @param key null for all */
  async silentSince(session: Session, since: Instant, key: string | null): Promise<Incident[]> {
    const silent = `WHERE notified IS NULL ${key === null ? '' : 'AND cause_key = ?'}`;
    const keys = key === null ? [] : [key];
    return [
      ...(await entityRows(session, Incident, `${silent} AND resolved_at > ?`, [...keys, since])),
      ...(await entityRows(session, Incident, `${silent} AND state = 'open'`, keys)),
    ];
  }

  /** The incidents of one customer that are open, or were resolved since then. */
  ofCustomer(session: Session, customerId: string, since: Instant): Promise<Incident[]> {
    const where = 'WHERE customer_id = ? AND (resolved_at IS NULL OR resolved_at >= ?) ORDER BY id';
    return entityRows(session, Incident, where, [customerId, since]);
  }

  /** Not those resolved later, while the clock was ahead: to Alertmanager, they would still be firing. */
  resolvedIn(session: Session, { from, to }: Period): Promise<Incident[]> {
    return entityRows(session, Incident, 'WHERE resolved_at > ? AND resolved_at < ? ORDER BY id', [from, to]);
  }

  async insert(tx: Transaction, incident: Incident): Promise<void> {
    await insertRows(tx, Incident, incident);
  }

  /** @returns false if it has changed since it was read */
  change(tx: Transaction, incident: Incident, change: Partial<Incident>): Promise<boolean> {
    return replaceRow(tx, Incident, { ...incident, ...change, version: incident.version + 1 }, incident.version);
  }

  async noteNoReceiver(tx: Transaction, id: string): Promise<void> {
    await tx.manager.update(Incident, { id }, { hadNoReceiver: true });
  }

  async linkTicket(tx: Transaction, id: string, ticket: Incident['ticket']): Promise<void> {
    await tx.manager.update(Incident, { id }, { ticket, version: () => 'version + 1' });
  }

  /** @returns how many */
  async pruneResolved(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager.find(Incident, {
      select: { id: true },
      where: { resolvedAt: LessThan(before) },
      order: { resolvedAt: 'ASC' },
      take: limit,
    });
    if (old.length === 0) return 0;
    const ids = In(old.map(({ id }) => id));
    await tx.manager.delete(SightingRow, { incidentId: ids });
    await tx.manager.delete(Incident, { id: ids });
    return old.length;
  }
}
