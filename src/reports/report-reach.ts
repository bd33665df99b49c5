import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { DeliveryOutcomes } from '../delivery/delivery-outcomes.ts';
import { EnqueueNotice } from '../delivery/enqueue-notice.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import type { Undelivered } from '../kernel/findings/reports.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import type { Session } from '../platform/database/database.ts';
import type { ReportSchedule } from './report.entity.ts';
import { ReportSchedulesStore } from './report-schedules.store.ts';
import { ReportsStore } from './reports.store.ts';

export const channelsOf = ({ byWebhook, byMail }: ReportSchedule): ('webhook' | 'mail')[] => [
  ...(byWebhook ? (['webhook'] as const) : []),
  ...(byMail ? (['mail'] as const) : []),
];

/** Whether scheduled reports reach anybody. */
@Injectable()
export class ReportReach implements OnModuleInit {
  constructor(
    private readonly schedules: ReportSchedulesStore,
    private readonly reports: ReportsStore,
    private readonly outbox: EnqueueNotice,
    private readonly outcomes: DeliveryOutcomes,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    this.outcomes.follow('report.ready', (tx, data, hasArrived) =>
      this.reports.noteDelivery(tx, String(data['reportId']), hasArrived),
    );
  }

  /** About its next run, or else its last one. */
  async warningOf(session: Session, schedule: ReportSchedule): Promise<Finding | null> {
    const { id, forEachCustomer, customerId } = schedule;
    const obstacles: Undelivered[] = [];
    for (const owner of forEachCustomer ? await this.schedules.customersFor(session, schedule) : [customerId]) {
      const obstacle = await this.obstacleTo(session, schedule, owner);
      if (obstacle) obstacles.push(obstacle);
    }
    const [reason] = obstacles;
    if (reason)
      return warning('report_undelivered', id, { reason, ...(forEachCustomer && { customers: obstacles.length }) });
    return (await this.reports.hasLastRunFailed(session, id))
      ? warning('report_undelivered', id, { reason: 'failed' })
      : null;
  }

  /** Why its report about this customer cannot be sent to anybody. */
  async obstacleTo(session: Session, schedule: ReportSchedule, customerId: string | null): Promise<Undelivered | null> {
    const channels = channelsOf(schedule);
    if (channels.length === 0) return 'no-channel';
    const notice = {
      event: 'report.ready',
      customerId,
      channels,
      isForCustomerOnly: schedule.forEachCustomer,
    } as const;
    const listeners = await this.outbox.listenersOf(session, notice);
    if (listeners.some(({ channel }) => channel === 'webhook' || this.config.smtp !== null)) return null;
    return schedule.byMail && this.config.smtp === null ? 'no-mail-server' : 'no-receiver';
  }
}
