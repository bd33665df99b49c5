import { events } from './event-of.ts';

/** Events about reports and their schedules. */
export const REPORT_EVENTS = [
  events('report.requested', 'report.deleted').with<{
    reportId: string;
    reportKind: string;
    from: string;
    to: string;
    format: string;
    scheduleId: string | null;
  }>(),
  events('report-schedule.created', 'report-schedule.changed', 'report-schedule.deleted').with<{
    scheduleId: string;
    reportKind: string;
    format: string;
    cron: string;
    timeZone: string;
    forEachCustomer?: boolean;
  }>(),
];
