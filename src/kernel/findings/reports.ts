import { type Declarations } from './declaration.ts';

export const REPORTS = {
  report_too_large: {
    message: (_subject: string, { bound }: { bound: string }) =>
      `The report would have more than ${bound}. Request a shorter period or a single customer.`,
    remedy: 'Request a shorter period, or one customer.',
  },
  report_gave_up: {
    message: () =>
      'The report failed three times. The log of the service says why. Fix the cause, then request the report again.',
    remedy:
      'The report failed three times. The log of the process (`reports`) has the reason. Fix it, and request the report again.',
  },
  report_customer_gone: {
    message: () => 'The customer was deleted before the report was created.',
    remedy: 'The customer was deleted before the report was made.',
  },
} satisfies Declarations;
