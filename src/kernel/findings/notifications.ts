import { detailAsMessage, detailAsRefusal, type Declarations, type Detail } from './declaration.ts';
import { mailRefused, mailUnreached, type MailRefused, type MailUnreached } from './mail-failures.ts';

interface DailyLimit {
  readonly limit: number;
  readonly what: string;
  /** When the limit is reset. */
  readonly until: string;
}

const limitReached = ({ limit, what, until }: DailyLimit): string =>
  `A customer is limited to ${limit} ${what} a day. More are possible from ${until}.`;

/** By status, or by its first digit. */
const HINTS: Readonly<Record<number, string>> = {
  3: ' Redirects are not followed.',
  401: ' Check the credential.',
  403: ' Check the credential and its permissions.',
  404: ' Check the URL.',
  422: ' If that lasts, check the group and the requester. The log of the delivery has the answer.',
};

const hintFor = (status: number): string => HINTS[status] ?? HINTS[Math.floor(status / 100)] ?? '';

const UNKNOWN_CA = /SELF_SIGNED|^UNABLE_TO_(VERIFY_LEAF|GET_ISSUER)/;
const TRUST_HINT =
  ' If the certificate is from your own CA, add the receiver with "sudo umpire notify --ca-file FILE" on Umpire’s server. In a container, set NODE_EXTRA_CA_CERTS.';

export const NOTIFICATIONS = {
  invalid_webhook_url: {
    message: detailAsMessage,
    refusal: () => 'The stored URL cannot be decrypted. Send it again.',
    remedy: 'Correct the part of the URL that the message names.',
  },
  webhook_host_unknown: {
    message: () => 'The host name of the URL cannot be resolved. Check its spelling.',
    remedy:
      "The name has no address, or no answer came in 5 s. Look for a typo, or try `getent ahosts` with the name on Umpire's server.",
  },
  webhook_target_refused: {
    message: () =>
      'The URL leads to an address that is private or the MSP’s own. The MSP can allow it by adding the receiver with "sudo umpire notify" on Umpire’s server. In a container, set UMPIRE_WEBHOOK_ALLOW. Customers’ tokens need UMPIRE_CUSTOMER_ALLOW.',
    remedy:
      'The URL leads to a private address or, for a customer’s token, to your server or an arbiter. If that is intended, add the receiver with `sudo umpire notify` on Umpire’s server. Or add the range to `UMPIRE_WEBHOOK_ALLOW`, and create the webhook with a token of the MSP.',
  },
  webhook_needs_tls: {
    message: () => 'Use https://. http:// is allowed only for hosts in UMPIRE_WEBHOOK_ALLOW.',
    remedy: '`http://` is only allowed for addresses in `UMPIRE_WEBHOOK_ALLOW`. Use `https://`.',
  },
  webhook_answered: {
    message: (_subject: string, { status, isBusy }: { status: number; isBusy?: true }) =>
      isBusy
        ? `The receiver is busy (${status}), so its messages wait.`
        : `The receiver answered ${status} instead of 2xx.${hintFor(status)}`,
    remedy:
      'The receiver did not answer 2xx (the delivery log has the beginning of the answer). With 401 or 403, correct the credential.',
  },
  webhook_rejected: {
    message: (_subject: string, { status, format, detail }: Detail & { status: number; format: string }) =>
      `The receiver rejected the format "${format}" with ${status}${detail && `: ${detail}`}. Choose the format that it expects, then send the delivery again.`,
    remedy:
      'The receiver does not understand the message, so it is not retried. Choose its format, then send the delivery again.',
    see: ['how-to/alerts.md#add-a-receiver'],
  },
  invalid_webhook_format: {
    refusal: detailAsRefusal,
    remedy: 'Give the receiver the credential or the option that its format needs. The message names it.',
    see: ['how-to/alerts.md#add-a-receiver'],
  },
  webhook_secret_wrong: {
    refusal: () => 'Send the secret of an active webhook as a bearer token.',
    remedy: 'To report a ticket, send the secret of that webhook, not a token. The webhook must be active.',
    see: ['formats.md#tickets'],
  },
  webhook_timeout: {
    message: () => 'The receiver did not answer within 15 s.',
    remedy: 'No answer within 15 s. The receiver should answer before it processes the notice.',
  },
  webhook_unreached: {
    message: (_subject: string, { cause }: { cause?: string } = {}) =>
      cause === undefined
        ? 'The delivery failed for an unknown reason.'
        : `The connection failed: ${cause}.${UNKNOWN_CA.test(cause) ? TRUST_HINT : ''}`,
    remedy:
      "With `ECONNREFUSED`, `ETIMEDOUT` or `EHOSTUNREACH`, check the connection. With `CERT_…`, `…SELF_SIGNED…` or `ERR_TLS_…`, check the receiver's certificate.",
  },
  webhook_gone: {
    message: (_subject: string, { status }: { status: number }) =>
      `The receiver answered ${status}: this URL no longer exists. So the webhook was disabled.`,
    remedy:
      'Create a new URL at the receiver, and add it with `umpire notify`. If the old one is back, run `umpire notify enable NAME`.',
  },
  webhook_url_lost: {
    message: () => 'Its URL was lost with the key file, so the webhook was disabled. Remove it, and add it again.',
    remedy:
      'The URL and the secrets of the webhook were lost with the key file. Remove it, and add it again with `umpire notify`.',
  },
  webhook_secret_unreadable: {
    refusal: () =>
      'The current secret cannot be decrypted, so it cannot keep signing beside a new one. Repeat the request with overlapHours 0.',
    remedy: 'The stored secret cannot be decrypted, and the finding says why. Replace the secret, without an overlap.',
    see: ['reference/findings.md#keys'],
  },
  mail_limit_reached: {
    message: (_subject: string, limit: DailyLimit) => limitReached(limit),
    refusal: limitReached,
    remedy:
      'The customer has used up a daily limit for mail. The message says when it is reset. A mail over the limit is not retried: redeliver it then if it is still needed.',
    see: ['reference/limits.md#messages'],
  },
  mail_not_configured: {
    message: () => 'UMPIRE_SMTP_URL is not set.',
    refusal: () => 'No mail server is configured.',
    remedy:
      'On Umpire’s server, add the address with `sudo umpire notify`, which asks for the mail server, or takes it from `--smtp`. In a container, set `UMPIRE_SMTP_URL` and `UMPIRE_MAIL_FROM`, on every process.',
  },
  mail_unreached: {
    message: (_subject: string, failure: MailUnreached) => mailUnreached(failure),
    remedy:
      'Check the host and the port in `UMPIRE_SMTP_URL`, and that the mail server has a trusted certificate for that name. On Umpire’s server, `sudo umpire notify --smtp URL` changes it, and sends a test.',
    see: ['how-to/alerts.md#send-mail'],
  },
  mail_refused: {
    message: (_subject: string, refusal: MailRefused) => mailRefused(refusal),
    remedy:
      "Read the mail server's answer in the log of the delivery. If it rejects the recipient or the sender, correct that address, or let the server relay for Umpire. If it rejects the login, correct the password or the application's permissions. Microsoft 365 takes no passwords, and needs the `UMPIRE_SMTP_OAUTH_…` settings.",
    see: ['how-to/alerts.md#send-mail'],
  },
} satisfies Declarations;
