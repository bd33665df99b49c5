import type { z } from 'zod';
import { error, type Finding } from '../kernel/finding.ts';
import type { Mistake } from '../kernel/findings/declaration.ts';

/** For a refinement that limits how many of a customer, a cluster and an arbiter are named. A form shows it at its first field. */
export const ONE_SUBJECT: Mistake = { mistake: 'subject', field: 'clusterId' };

const mistakeIn = (issue: z.core.$ZodIssue): Mistake => {
  if (issue.code === 'too_small')
    return issue.origin === 'number'
      ? { minimum: Number(issue.minimum) + Number(!issue.inclusive) }
      : { mistake: 'short' };
  if (issue.code === 'too_big')
    return issue.origin === 'number'
      ? { maximum: Number(issue.maximum) - Number(!issue.inclusive) }
      : { mistake: 'long' };
  if (issue.code === 'custom' && issue.params) return issue.params;
  if (issue.message.endsWith('received undefined')) return { mistake: 'short' };
  // Any other message was written for its field, and says more.
  return issue.message.startsWith('Invalid ') ? { mistake: 'form' } : {};
};

export const invalidField = (path: string, issue: z.core.$ZodIssue): Finding =>
  error('invalid_field', path, { detail: issue.message, ...mistakeIn(issue) });
