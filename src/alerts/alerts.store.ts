import { Injectable } from '@nestjs/common';
import { In, LessThan } from 'typeorm';
import type { AlertRuleName, AlertSeverity } from './rules/rule.ts';
import type { AlertSubject } from './rules/symptom.ts';
import { type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Page, PageRequest, Filter } from '../platform/database/page.ts';
import { insertRows, marks, plainRows, replaceRow, rowsWhere } from '../platform/database/rows.ts';
import { ownedBy, type Scope } from '../kernel/scope.ts';
import { Alert, PendingAlert } from './alert.entity.ts';
import { changeRows } from '../platform/database/each-row.ts';
import { listPage, type List } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

interface AlertFilter extends ListFilter, Filter<Alert, 'rule' | 'severity' | 'arbiterId' | 'incidentId'> {
  readonly clusterIds?: string[];
}

const ALERTS: List<Alert> = { table: Alert, begin: 'since', end: 'resolvedAt', common: ['resolved'] };

export interface Known {
  readonly open: readonly Alert[];
  readonly pending: readonly PendingAlert[];
}

@Injectable()
export class AlertsStore {
  find(session: Session, scope: Scope, id: string): Promise<Alert | null> {
    return session.manager.findOneBy(Alert, { id, ...ownedBy(scope) });
  }

  page(session: Session, scope: Scope, filter: AlertFilter, request: PageRequest): Promise<Page<Alert>> {
    const { clusterIds, incidentId, rule, arbiterId, severity } = filter;
    return listPage(session, ALERTS, scope, filter, request, {
      narrow: { incidentId, clusterId: clusterIds && In(clusterIds) },
      broad: { rule, arbiterId, severity },
    });
  }

  async known(session: Session, dedupKeys: readonly string[]): Promise<Known> {
    const open = await rowsWhere(session, Alert, { openKey: dedupKeys });
    const pending = await rowsWhere(session, PendingAlert, { dedupKey: dedupKeys });
    return { open, pending };
  }

  /** The open alert for a problem, or else the last one. */
  async latest(session: Session, scope: Scope, dedupKey: string): Promise<Alert | null> {
    const where = { dedupKey, ...ownedBy(scope) };
    // The id of an alert that was opened while the clock was ahead sorts after those of later ones.
    const [latest] = await rowsWhere(session, Alert, where, 'ORDER BY open_key IS NULL, id DESC LIMIT 1');
    return latest ?? null;
  }

  async linkTicket(tx: Transaction, id: string, ticket: Alert['ticket']): Promise<void> {
    await tx.manager.update(Alert, { id }, { ticket, version: () => 'version + 1' });
  }

  async ofSubject(session: Session, subjectId: string): Promise<Known> {
    const open = await session.manager.findBy(Alert, { state: 'open', subjectId });
    return { open, pending: await session.manager.findBy(PendingAlert, { subjectId }) };
  }

  /** The subjects with an open or pending alert of one of these rules. @param others come first; each subject is listed once */
  async withAlerts(
    session: Session,
    rules: readonly AlertRuleName[],
    others: readonly AlertSubject[] = [],
  ): Promise<AlertSubject[]> {
    const subjectsIn = (rows: string): Promise<Pick<AlertSubject, 'kind' | 'id'>[]> =>
      plainRows(session, `SELECT subject_kind AS kind, subject_id AS id FROM ${rows} rule IN (${marks(rules)})`, rules);
    const open = await subjectsIn(`"alerts" WHERE state = 'open' AND`);
    const subjects = [...others, ...open, ...(await subjectsIn('pending_alerts WHERE'))];
    return [...new Map(subjects.map((subject) => [`${subject.kind} ${subject.id}`, subject])).values()];
  }

  async countOpen(session: Session, scope: Scope): Promise<readonly (readonly [AlertSeverity, number])[]> {
    const rows = await session.manager
      .createQueryBuilder(Alert, 'a')
      .select('a.severity', 'severity')
      .addSelect('COUNT(*)', 'alerts')
      .where({ state: 'open', ...ownedBy(scope) })
      .groupBy('a.severity')
      .getRawMany<{ severity: AlertSeverity; alerts: string | number }>();
    return rows.map(({ severity, alerts }) => [severity, Number(alerts)]);
  }

  async insert(tx: Transaction, alert: Alert): Promise<void> {
    await insertRows(tx, Alert, alert);
  }

  /** @returns false when the row no longer has the expected version */
  update(tx: Transaction, { incidentId: _, ...alert }: Alert, expectedVersion: number): Promise<boolean> {
    return replaceRow<Omit<Alert, 'incidentId'>>(tx, Alert, alert, expectedVersion);
  }

  /** Deletes alerts of all customers. @returns how many */
  async pruneResolved(tx: Transaction, before: Instant, limit: number): Promise<number> {
    const old = await tx.manager.find(Alert, {
      select: { id: true },
      where: { resolvedAt: LessThan(before) },
      order: { resolvedAt: 'ASC' },
      take: limit,
    });
    if (old.length > 0) await tx.manager.delete(Alert, { id: In(old.map(({ id }) => id)) });
    return old.length;
  }

  async insertPending(tx: Transaction, pending: PendingAlert): Promise<void> {
    await insertRows(tx, PendingAlert, pending);
  }

  async deletePending(tx: Transaction, dedupKey: string): Promise<void> {
    await changeRows(tx, 'DELETE FROM pending_alerts WHERE dedup_key = ?', [dedupKey]);
  }
}
