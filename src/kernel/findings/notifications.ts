import { type Declarations } from './declaration.ts';

export const NOTIFICATIONS = {
  invalid_webhook_url: { remedy: 'The message says which part of the URL is not allowed.' },
  webhook_host_unknown: {
    message: () => 'The host name of the URL cannot be resolved. Check its spelling.',
    remedy:
      "The name has no address, or no answer came in 5 s. Look for a typo, or try `getent ahosts` with the name on the service's host.",
  },
  webhook_target_refused: {
    message: () =>
      'The URL leads to an address that is not public. The MSP can allow such addresses with UMPIRE_WEBHOOK_ALLOW.',
    remedy:
      'The URL leads to a private address. If that is intended, add the range to `UMPIRE_WEBHOOK_ALLOW`, and set the URL with a token of the MSP.',
  },
  webhook_needs_tls: {
    message: () => 'Use https://. http:// is allowed only for hosts in UMPIRE_WEBHOOK_ALLOW.',
    remedy: '`http://` is only allowed for addresses in `UMPIRE_WEBHOOK_ALLOW`. Use `https://`.',
  },
  webhook_answered: {
    remedy:
      'The receiver did not answer 2xx (the delivery log has the beginning of the answer). With 401 or 403, correct the credential.',
  },
  webhook_rejected: {
    remedy:
      'The receiver does not understand the message, so it is not retried. Choose its format, then send the delivery again.',
    see: ['receivers.md#formats'],
  },
  invalid_webhook_format: {
    remedy: 'The message says which credential or option this format needs.',
    see: ['receivers.md#formats'],
  },
  webhook_secret_wrong: {
    remedy: 'To report a ticket, send the secret of that webhook, not a token. The webhook must be active.',
    see: ['receivers.md#any-ticket-system'],
  },
  webhook_timeout: { remedy: 'No answer within 15 s. The receiver should answer before it processes the notice.' },
  webhook_unreached: {
    remedy:
      "With `ECONNREFUSED`, `ETIMEDOUT` or `EHOSTUNREACH`, check the connection. With `CERT_…`, `…SELF_SIGNED…` or `ERR_TLS_…`, check the receiver's certificate.",
  },
  webhook_gone: {
    remedy: 'The receiver answered 410, so the webhook was disabled. Enable it when the receiver is back.',
  },
  webhook_secret_unreadable: {
    remedy: 'The stored secret cannot be decrypted, and the finding says why. Replace the secret, without an overlap.',
    see: ['reference/findings.md#keys'],
  },
  mail_limit_reached: {
    remedy:
      'The customer has used up a daily limit for mail. The message says when it is reset. A mail over the limit is not retried: redeliver it then if it is still needed.',
    see: ['notifications.md#limits-for-customers'],
  },
  mail_not_configured: { remedy: 'Set `UMPIRE_SMTP_URL` and `UMPIRE_MAIL_FROM`, on every process.' },
  mail_unreached: {
    remedy:
      "With `ESOCKET`, `ETIMEDOUT` or `EDNS`, check the connection to the mail server. With `ETLS`, it offers no STARTTLS, or its certificate is not trusted (`NODE_EXTRA_CA_CERTS`). With an `AADSTS` code, check the application's id and secret.",
  },
  mail_refused: {
    remedy:
      "The log has the mail server's answer. With 5xx to the address, correct the address. With 535, correct the password, or the application's permissions.",
    see: ['notifications.md#microsoft-365'],
  },
} satisfies Declarations;
