import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { noticeData, noticeWords, urgencyOf, type AlertAction, type Names, type NoticeAlert } from './rules/notice.ts';
import type { Instant } from '../kernel/time.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { EnqueueNotice } from './delivery/enqueue-notice.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { Alert } from './alert.entity.ts';
import type { Notice } from './delivery/rules/notice.ts';

const EVENTS = { open: 'alert.opened', update: 'alert.updated', resolve: 'alert.resolved' } as const;

/** Records the change of an alert in the audit log and sends its notice, with the names and references that ticket systems need. */
@Injectable()
export class SendAlertNotice {
  constructor(
    private readonly customers: CustomersStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
    private readonly outbox: EnqueueNotice,
  ) {}

  async run(tx: Transaction, action: AlertAction, alert: Alert, occurredAt: Instant): Promise<void> {
    const { id: alertId, customerId, rule, severity, dedupKey, resolution } = alert;
    const data = { alertId, rule, severity, dedupKey, resolution };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: EVENTS[action], data });
    await this.outbox.run(tx, await this.noticeOf(tx, action, alert, occurredAt));
  }

  async noticeOf(session: Session, action: AlertAction, alert: Alert, occurredAt: Instant): Promise<Notice> {
    const { id: alertId, subjectKind: kind, subjectId: id, customerId } = alert;
    const noticed: NoticeAlert = { ...alert, subject: { kind, id } };
    const names = await this.namesOf(session, alert);
    const contentWith = (shown: Names) => ({
      data: noticeData(action, noticed, shown),
      ...noticeWords(action, noticed, shown),
    });
    return {
      event: EVENTS[action],
      customerId,
      occurredAt,
      urgency: urgencyOf(alert),
      page: `/alerts/${alertId}`,
      thread: alert.dedupKey,
      isForPeopleToo: action === 'resolve' && alert.predatesIncidents === true,
      ...contentWith(names),
      forCustomer: contentWith({ ...names, arbiter: null }),
    };
  }

  async namesOf(
    session: Session,
    { customerId, clusterId, arbiterId }: Pick<Alert, 'customerId' | 'clusterId' | 'arbiterId'>,
  ): Promise<Names> {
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
