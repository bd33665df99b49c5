import { type Declarations } from './declaration.ts';

export const REPORTS = {
  report_too_large: {
    remedy: 'Request a shorter period, or one customer.',
  },
  report_gave_up: {
    remedy:
      'The report failed three times. The log of the process (`reports`) has the reason. Fix it, and request the report again.',
  },
  report_customer_gone: { remedy: 'The customer was deleted before the report was made.' },
} satisfies Declarations;
