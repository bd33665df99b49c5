import { each, type Declarations } from './declaration.ts';

export const API = {
  ...each(['bad_request', 'invalid_request', 'invalid_field', 'invalid_json'], {
    status: 400,
    remedy: 'Correct the request; the findings name the field.',
  }),
  unknown_field: { status: 400, remedy: 'A typo: there is no such field, or no such option for this kind of job.' },
  invalid_size: {
    status: 400,
    remedy:
      'The audit log never had this many events, or the event is not among them. The message says which sizes are possible.',
  },
  body_too_deep: { status: 400, remedy: 'Send JSON with at most 64 levels of objects and lists.' },
  report_schedule_too_frequent: {
    status: 400,
    remedy: "A customer's token can schedule a report at most once a day. Give one minute and one hour in `cron`.",
  },
  invalid_character: { status: 400, remedy: 'Remove U+0000, and any half of a surrogate pair, from the request.' },
  invalid_cursor: { status: 400, remedy: 'Use `nextCursor` from the previous page.' },
  invalid_idempotency_key: { status: 400, remedy: '1 to 255 printable ASCII characters.' },
  ...each(['invalid_address', 'invalid_cluster_name', 'invalid_fingerprint', 'invalid_mail_address', 'invalid_user'], {
    status: 400,
    remedy: 'The message says what is allowed.',
  }),
  wrong_target: {
    status: 400,
    remedy: '`onboard` and `verify` take `clusterId`, `prepare-arbiter` takes `arbiterId`, `rotate` either.',
  },
  ...each(['reference_not_found', 'credential_not_found'], {
    status: 400,
    remedy:
      'The customer, arbiter or credential does not exist, or your token may not see it. An arbiter needs a credential of no customer; a node needs one of its own customer, or of none.',
  }),
  invalid_ssh_key: { status: 400, remedy: 'The finding says what is wrong with the key.' },
  not_found: {
    status: 404,
    remedy:
      'It does not exist, or your token may not see it. A process with the role `worker` only serves health checks.',
  },
  method_not_allowed: { status: 405, remedy: 'See `/docs` for the methods of this path.' },
  ...each(['window_backwards', 'window_in_the_past', 'window_too_long'], {
    status: 400,
    remedy: 'A maintenance window must end after it begins, in the future, and after at most 30 days.',
  }),
  ...each(['period_invalid', 'period_too_long'], {
    status: 400,
    remedy:
      'Send `month=2026-11`, or `from` and `to` at most 366 days apart, but not both. A report takes `from` and `to`.',
  }),
  period_in_future: { status: 400, remedy: 'A report covers the past. Choose an end that is now or earlier.' },
  precondition_failed: { status: 412, remedy: 'It has changed since you read it. Read it again, then decide again.' },
  body_too_large: { status: 413, remedy: '256 KiB at most.' },
  ...each(['unsupported_media_type', 'unsupported_encoding'], {
    status: 415,
    remedy: 'Send `application/json` in UTF-8.',
  }),
  rule_of_arbiters: {
    status: 422,
    remedy:
      'This alert rule is about arbiters, which belong to no customer. Set it for all customers, with a token of no customer.',
  },
  idempotency_key_reused: { status: 422, remedy: 'This key was used for a different request.' },
  precondition_required: { status: 428, remedy: 'Send `If-Match` with the ETag that you read.' },
  http_error: { remedy: 'The detail says what.' },
  head_too_large: { status: 431, remedy: 'Shorten the URL or the headers.' },
  internal_error: {
    status: 500,
    remedy: "A bug in the service. Its log has the details under this request's id. Report it.",
  },
  audit_checkpoints_unreadable: {
    status: 503,
    remedy:
      '`UMPIRE_AUDIT_CHECKPOINT_DIR` cannot be read; the detail says why. Until it can, no checkpoint, export, proof or report is signed. Mount it again, or correct its permissions.',
  },
  oidc_unavailable: {
    status: 503,
    remedy:
      "The identity provider does not answer, or not correctly. The log says more. Umpire's own tokens still work.",
    see: ['access.md#an-identity-provider'],
  },
  not_ready: { status: 503, remedy: 'The findings (`unusable`) say what does not work: `database` or `queue`.' },
} satisfies Declarations;
