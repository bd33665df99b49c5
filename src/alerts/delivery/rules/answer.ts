import { error, type Finding } from '../../../kernel/finding.ts';
import type { FindingCode } from '../../../kernel/findings/catalogue.ts';
import type { FormatName } from './receivers/format.ts';
import { fitted } from './receivers/text.ts';
import type { Retry } from './retry.ts';

/** Permanent according to RFC 9110, section 15.5.11. Standard Webhooks says to stop sending. */
const GONE = 410;
const TOO_MANY_REQUESTS = 429;
const UNAVAILABLE = 503;
/** The message itself is at fault, so the same one would be rejected again. */
const REJECTED = [400, 413, 415, 422];

const HINTS: Readonly<Record<number, string>> = {
  3: ' Redirects are not followed.',
  401: ' Check the credential.',
  403: ' Check the credential and its permissions.',
  404: ' Check the URL.',
};

/** What the answer of a webhook's receiver means for the delivery. */
export const meaningOf = (
  {
    status,
    answer,
    retryAfterMs,
  }: { readonly status: number; readonly answer: string; readonly retryAfterMs: number | null },
  { name, format }: { readonly name: string; readonly format: FormatName },
): { readonly finding: Finding | null; readonly retry: Retry } => {
  if (status >= 200 && status <= 299) return { finding: null, retry: 'later' };
  const finding = (code: FindingCode, message: string): Finding => error(code, name, message, { status });
  if (status === GONE) {
    const message = 'The receiver answered 410 (Gone), so the webhook was disabled.';
    return { finding: finding('webhook_gone', message), retry: 'gone' };
  }
  if (REJECTED.includes(status)) {
    const said = fitted(answer.replace(/[\s\p{Cc}]+/gu, ' ').trim(), 200);
    const message = `The receiver rejected the format "${format}" with ${status}${said && `: ${said}`}. Choose the format that it expects, then send the delivery again.`;
    return { finding: finding('webhook_rejected', message), retry: 'never' };
  }
  if (status === TOO_MANY_REQUESTS || (status === UNAVAILABLE && retryAfterMs !== null)) {
    const message = `The receiver is busy (${status}), so its messages wait.`;
    return { finding: finding('webhook_answered', message), retry: 'after-pause' };
  }
  const hint = HINTS[status] ?? HINTS[Math.floor(status / 100)] ?? '';
  return {
    finding: finding('webhook_answered', `The receiver answered ${status} instead of 2xx.${hint}`),
    retry: 'later',
  };
};
