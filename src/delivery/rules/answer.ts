import { error, type Finding } from '../../kernel/finding.ts';
import type { FormatName } from './receivers/formats.ts';
import { fitted } from './receivers/text.ts';
import type { Retry } from './retry.ts';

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

/** Permanent according to RFC 9110, section 15.5.11. Standard Webhooks says to stop sending. */
const GONE = 410;
const TOO_MANY_REQUESTS = 429;
const UNAVAILABLE = 503;
/** The message itself is at fault, so the same one would be rejected again. */
const REJECTED = [400, 413, 415, 422];

/** Discord restricts senders who go on after 404: https://docs.discord.com/developers/topics/rate-limits */
const isGone = (status: number, format: FormatName): boolean =>
  status === GONE || (format === 'discord' && status === 404);

/** Zammad also answers 422 when a statement of its database fails, as in a deadlock. */
const isRejected = (status: number, format: FormatName): boolean =>
  REJECTED.includes(status) && !(format === 'zammad' && status === 422);

/** What the answer of a webhook's receiver means for the delivery. */
export const meaningOf = (
  { status, answer, retryAfterMs }: Pick<AttemptOutcome, 'answer' | 'retryAfterMs'> & { readonly status: number },
  { name, format }: { readonly name: string; readonly format: FormatName },
): Pick<AttemptOutcome, 'finding' | 'retry'> => {
  if (status >= 200 && status <= 299) return { finding: null, retry: 'later' };
  if (isGone(status, format)) return { finding: error('webhook_gone', name, { status }), retry: 'gone' };
  if (isRejected(status, format)) {
    const detail = fitted(answer.replace(/[\s\p{Cc}]+/gu, ' ').trim(), 200);
    return { finding: error('webhook_rejected', name, { status, format, detail }), retry: 'never' };
  }
  if (status === TOO_MANY_REQUESTS || (status === UNAVAILABLE && retryAfterMs !== null))
    return { finding: error('webhook_answered', name, { status, isBusy: true }), retry: 'after-pause' };
  return { finding: error('webhook_answered', name, { status }), retry: 'later' };
};
