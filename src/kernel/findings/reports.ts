import type { Declarations } from './declaration.ts';

const UNDELIVERED = {
  'no-channel': 'it is sent neither by mail nor by webhook',
  'no-mail-server': 'no mail server is set',
  'no-receiver': 'no receiver gets it',
  failed: 'every delivery has failed so far',
};
export type Undelivered = keyof typeof UNDELIVERED | 'pending';

export const REPORTS = {
  report_undelivered: {
    message: (_subject: string, { reason, customers }: { reason: Undelivered; customers?: number }) =>
      reason === 'pending'
        ? 'The report has not been delivered yet.'
        : `The report ${customers === undefined ? 'reaches nobody' : `does not reach ${customers} of the customers`}: ${UNDELIVERED[reason]}.`,
    remedy:
      '`umpire notify list` shows the receivers and why they fail. Add one with `umpire notify ADDRESS --reports-only`, and with `--customer NAME` for a report that only that customer gets. Mail needs `UMPIRE_SMTP_URL`. The report can still be downloaded.',
  },
  report_too_large: {
    message: (_subject: string, { bound }: { bound: string }) =>
      `The report would have more than ${bound}. Request a shorter period or a single customer.`,
    remedy: 'Request a shorter period, or one customer.',
  },
  report_gave_up: {
    message: () =>
      "The report failed three times. Umpire's log says why. Fix the cause, then request the report again.",
    remedy:
      'The report failed three times. The log of the process (`reports`) has the reason. Fix it, and request the report again.',
  },
  report_customer_gone: {
    message: () => 'The customer was deleted before the report was created.',
    remedy: 'Nothing to do: the customer was deleted before the report was made.',
  },
  report_schedule_too_frequent: {
    refusal: () => 'A customer’s schedule can run at most once a day. Give one minute and one hour, as in "0 6 * * *".',
    status: 400,
    remedy: "A customer's token can schedule a report at most once a day. Give one minute and one hour in `cron`.",
  },
  period_in_future: {
    message: (_subject: string, { now }: { now: string }) =>
      `The period of a report must not end later than now (${now}).`,
    status: 400,
    remedy: 'A report covers the past. Choose an end that is now or earlier.',
  },
  report_not_ready: {
    refusal: ({ state }: { state: string }) => `The report is ${state}. Try again when it is done.`,
    status: 409,
    remedy: 'The report is still being made. Ask again until its state is `done`.',
  },
  report_failed: {
    refusal: () => 'The report has failed.',
    status: 409,
    remedy: 'Read the finding of the report, fix its cause, and request the report again.',
  },
  too_many_report_schedules: {
    refusal: ({ max }: { max: number }) => `A customer can have at most ${max} report schedules. Delete one first.`,
    status: 409,
    remedy: "A customer's token can add report schedules until the customer has 20. Delete one.",
  },
  too_many_reports: {
    refusal: ({ max }: { max: number }) => `${max} reports are not finished yet. Wait for some of them.`,
    status: 409,
    remedy: 'Fifty reports are already waiting for this customer, or for the MSP. Wait until some are done.',
  },
} satisfies Declarations;
