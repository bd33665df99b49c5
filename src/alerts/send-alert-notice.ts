import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { UseNames } from '../changes/advice/use-names.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Notice } from '../kernel/notice.ts';
import { EVERYTHING, onlyCustomer, type Scope } from '../kernel/scope.ts';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { Alert } from './alert.entity.ts';
import { Outbox } from './outbox.ts';
import { noticeData, describe, urgencyOf, type AlertAction, type Names, type NoticeAlert } from './rules/notice.ts';
import type { Owner } from './rules/symptom.ts';

const EVENTS = { open: 'alert.opened', update: 'alert.updated', resolve: 'alert.resolved' } as const;

/** Records the change of an alert in the audit log and sends its notice, with the names and references that ticket systems need. */
@Injectable()
export class SendAlertNotice {
  constructor(
    private readonly customers: CustomersStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly useNames: UseNames,
    private readonly audit: AuditStore,
    private readonly outbox: Outbox,
  ) {}

  async run(tx: Transaction, action: AlertAction, alert: Alert, occurredAt: Instant, dueAt?: Instant): Promise<void> {
    const { id: alertId, customerId, rule, severity, dedupKey, resolution } = alert;
    const data = { alertId, rule, severity, dedupKey, resolution };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: EVENTS[action], data });
    await this.outbox.run(tx, { ...(await this.noticeOf(tx, action, alert, occurredAt)), dueAt });
  }

  async noticeOf(session: Session, action: AlertAction, alert: Alert, occurredAt: Instant): Promise<Notice> {
    const { id: alertId, customerId } = alert;
    const names = await this.namesOf(session, alert);
    const contentWith = async (shown: Names, scope: Scope) => {
      const noticed = await this.asNoticed(session, scope, alert);
      return { data: noticeData(action, noticed, shown), subject: alert.summary, text: describe(noticed) };
    };
    return {
      event: EVENTS[action],
      customerId,
      occurredAt,
      urgency: urgencyOf(alert),
      page: `/alerts/${alertId}`,
      thread: alert.dedupKey,
      ...(await contentWith(names, EVERYTHING)),
      forCustomer: await contentWith({ ...names, arbiter: null }, onlyCustomer(customerId ?? '')),
    };
  }

  /** @param scope of the reader, who must not learn other names from the findings */
  async asNoticed(session: Session, scope: Scope, alert: Alert): Promise<NoticeAlert> {
    const findings = await this.useNames.inFindings(session, scope, alert.clusterId, alert.findings);
    return { ...alert, subject: { kind: alert.subjectKind, id: alert.subjectId }, findings };
  }

  async namesOf(session: Session, { customerId, clusterId, arbiterId }: Owner): Promise<Names> {
    const customer = customerId === null ? null : await this.customers.find(session, EVERYTHING, customerId);
    const cluster = clusterId === null ? null : await this.clusters.find(session, EVERYTHING, clusterId);
    const arbiter = arbiterId === null ? null : await this.arbiters.find(session, EVERYTHING, arbiterId);
    return {
      customer: customer && { id: customer.id, name: customer.name, externalRefs: customer.externalRefs },
      cluster: cluster && { id: cluster.id, name: cluster.name },
      arbiter: arbiter && { id: arbiter.id, name: arbiter.name },
    };
  }
}
