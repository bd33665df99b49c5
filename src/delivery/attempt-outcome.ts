import type { Finding } from '../kernel/finding.ts';
import type { Retry } from './rules/retry.ts';

export interface AttemptOutcome {
  /** HTTP or SMTP status; null without an answer. */
  readonly status: number | null;
  readonly answer: string;
  /** Why the attempt failed; null if it succeeded. */
  readonly finding: Finding | null;
  /** The delay that the receiver asked for. */
  readonly retryAfterMs: number | null;
  readonly retry: Retry;
}

export const unanswered = (finding: Finding): AttemptOutcome => ({
  status: null,
  answer: '',
  finding,
  retryAfterMs: null,
  retry: 'later',
});
