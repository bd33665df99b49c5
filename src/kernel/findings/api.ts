import {
  reportBug,
  sharing,
  detailAsRefusal,
  refusalByReason,
  type Declarations,
  type Detail,
  type Mistake,
} from './declaration.ts';

const NOT_SERVED = {
  'no-dashboard': 'The dashboard has not been built.',
  'no-api': 'This process does not serve the API.',
  'no-route': 'There is nothing at this path.',
};

export const API = {
  ...sharing(
    { status: 400, remedy: 'Correct the request; the findings name the field.' },
    {
      bad_request: {
        refusal: refusalByReason({
          'body-unreadable': 'The request could not be read.',
          'too-slow': 'The request did not arrive in time.',
          'not-http': 'This is not an HTTP request. Umpire does not speak TLS.',
          'path-unreadable': 'The path is not percent-encoded UTF-8.',
        }),
      },
      invalid_request: { refusal: detailAsRefusal },
      invalid_field: { message: (subject: string, { detail }: Detail & Mistake) => `${subject}: ${detail}` },
      invalid_json: { refusal: () => 'The body is not a JSON object.' },
    },
  ),
  unknown_field: {
    message: (subject: string, { kind, options = [] }: { kind?: string; options?: readonly string[] } = {}) =>
      kind === undefined
        ? `Unknown field "${subject}". /docs lists the fields.`
        : `A job of kind ${kind} has no option ${options.join(', ')}.`,
    refusal: detailAsRefusal,
    status: 400,
    remedy:
      'Correct the name of the field or the option, or leave it out. `/docs` lists those of each request and each kind of job.',
  },
  invalid_size: {
    refusal: ({ most, least }: { most: number; least: number }) =>
      `The log has ${most} events. Use a size from ${least} to ${most}.`,
    status: 400,
    remedy:
      'Ask for a size within the limits that the message names. The audit log never had this many events, or the event is not among them.',
  },
  body_too_deep: {
    refusal: ({ max }: { max: number }) => `The body is nested more than ${max} levels deep.`,
    status: 400,
    remedy: 'Send JSON with at most 64 levels of objects and lists.',
  },
  invalid_character: {
    refusal: () => 'The request contains the character U+0000, or half of a surrogate pair. Remove it.',
    status: 400,
    remedy: 'Remove U+0000, and any half of a surrogate pair, from the request.',
  },
  invalid_cursor: {
    refusal: () => 'Invalid cursor. Use `nextCursor` from the previous page.',
    status: 400,
    remedy: 'Use `nextCursor` from the previous page.',
  },
  invalid_idempotency_key: {
    refusal: () => 'An Idempotency-Key must consist of 1 to 255 printable ASCII characters.',
    status: 400,
    remedy: 'Send an `Idempotency-Key` of 1 to 255 printable ASCII characters.',
  },
  ...sharing(
    { status: 400, remedy: 'Correct that value. The message says what is allowed.' },
    {
      invalid_address: {
        message: () => 'An address is a DNS name, an IPv4 address or an IPv6 address without brackets.',
      },
      invalid_cluster_name: {
        message: () =>
          'A cluster name is 1 to 63 letters, digits, "-" or "_" and begins with a letter or digit. Enter the value of totem.cluster_name in corosync.conf.',
      },
      invalid_fingerprint: {
        message: () =>
          'A host key fingerprint is "SHA256:" and 43 characters of base64 without padding, as `ssh-keygen -lf` prints it.',
      },
      invalid_mail_address: {
        message: () => 'Enter an e-mail address such as name@domain.example, without a display name.',
      },
      invalid_user: {
        message: () =>
          'A user name is 1 to 64 letters, digits, ".", "-", "_" or "@", and begins with a letter, a digit or "_".',
      },
    },
  ),
  wrong_target: {
    message: (_subject: string, { kind, about }: { kind: string; about: 'cluster' | 'arbiter' }) =>
      `A ${kind} job is about ${about === 'cluster' ? 'a cluster. Send clusterId' : 'an arbiter. Send arbiterId'}.`,
    status: 400,
    remedy: '`onboard` and `verify` take `clusterId`, `prepare-arbiter` takes `arbiterId`, `rotate` either.',
  },
  ...sharing(
    {
      status: 400,
      remedy:
        'Name a customer, an arbiter or a credential that exists, and that your token may see. An arbiter needs a credential of no customer; a node needs one of its own customer, or of none.',
    },
    {
      reference_not_found: {
        message: (subject: string, { what }: { what: string }) => `${subject}: there is no such ${what}.`,
      },
      credential_not_found: {
        message: () => 'The provider has no such SSH credential. An arbiter cannot use a customer’s credential.',
      },
    },
  ),
  invalid_ssh_key: {
    refusal: ({ cause }: { cause: string | undefined }) => cause ?? 'The private key cannot be used.',
    status: 400,
    remedy: 'Send a whole private key without a passphrase, or let Umpire generate one.',
  },
  not_found: {
    refusal: (missing: { what: string } | { reason: keyof typeof NOT_SERVED }) =>
      'what' in missing ? `There is no such ${missing.what}.` : NOT_SERVED[missing.reason],
    status: 404,
    remedy: 'Check the name or the id, and that your token may see it.',
  },
  method_not_allowed: {
    refusal: detailAsRefusal,
    status: 405,
    remedy: 'See `/docs` for the methods of this path.',
  },
  ...sharing(
    {
      status: 400,
      remedy:
        'Give the maintenance window an end that is after its beginning, in the future, and at most 30 days after the beginning.',
    },
    {
      window_backwards: { refusal: () => 'A maintenance window must end after it begins.' },
      window_in_the_past: { refusal: () => 'A maintenance window must end in the future.' },
      window_too_long: {
        refusal: () => 'A maintenance window can last at most 30 days. Plan several windows instead.',
      },
    },
  ),
  ...sharing(
    {
      status: 400,
      remedy:
        'Send `month=2026-11`, or `from` and `to` at most 366 days apart, but not both. A report takes `period` instead of `month`.',
    },
    {
      period_invalid: {
        message: () => '`to` must be later than `from`.',
        refusal: refusalByReason({
          'no-period': 'Enter either a month (2026-11), or both from and to, with to after from.',
          'no-report-period': 'Enter either a period (2026-Q4), or both from and to.',
          'bad-name': 'Enter the period like 2026, 2026-Q4 or 2026-11, or as two existing days, the earlier one first.',
          'bad-month': 'Enter the month in the form 2026-11.',
        }),
      },
      period_too_long: {
        message: (_subject: string, { maxDays }: { maxDays: number }) =>
          `A report can cover at most ${maxDays} days. Request several reports instead.`,
        refusal: () => 'A period can have at most 366 days. Send several requests instead.',
      },
    },
  ),
  precondition_failed: {
    refusal: () => 'The resource has changed since you read it. Read it again before you change it.',
    status: 412,
    remedy: 'It has changed since you read it. Read it again, then decide again.',
  },
  body_too_large: {
    refusal: () => 'The body is larger than 256 KiB, or than 20 MiB for the provider’s fleet file.',
    status: 413,
    remedy: 'Send a smaller body. A fleet file can be split into several.',
  },
  ...sharing(
    { status: 415, remedy: 'Send `application/json` in UTF-8.' },
    {
      unsupported_media_type: { refusal: () => 'Send the body as application/json.' },
      unsupported_encoding: {
        refusal: refusalByReason({
          'not-utf-8': 'The body is not valid UTF-8. Convert it, for example with `iconv -f WINDOWS-1252 -t UTF-8`.',
          'other-charset': 'Send the body in UTF-8.',
          'other-compression': 'Send the body uncompressed or compressed with gzip.',
        }),
      },
    },
  ),
  rule_of_arbiters: {
    refusal: () => 'This rule is about arbiters, which belong to no customer. Set it for all customers.',
    status: 422,
    remedy:
      'This alert rule is about arbiters, which belong to no customer. Set it for all customers, with a token of no customer.',
  },
  idempotency_key_reused: {
    refusal: () => 'This Idempotency-Key was already used for a different request. Use a new key.',
    status: 422,
    remedy: 'Send a new `Idempotency-Key` with each different request.',
  },
  precondition_required: {
    refusal: () =>
      'Send If-Match with the ETag of the version that you read. This prevents you from overwriting changes made by others.',
    status: 428,
    remedy: 'Send `If-Match` with the ETag that you read.',
  },
  http_error: {
    refusal: detailAsRefusal,
    remedy: 'Compare the request with its description at `/docs`, and correct it.',
  },
  head_too_large: {
    refusal: ({ maxKiB }: { maxKiB: number }) => `The URL and the headers are larger than ${maxKiB} KiB.`,
    status: 431,
    remedy: 'Shorten the URL or the headers.',
  },
  internal_error: {
    refusal: () => "Internal error. Umpire's log has the details under this request id.",
    status: 500,
    ...reportBug("A bug in Umpire. Its log has the details under this request's id."),
  },
  audit_checkpoints_unreadable: {
    refusal: ({ why }: { why: string }) =>
      `UMPIRE_AUDIT_CHECKPOINT_DIR cannot be read, so Umpire signs no checkpoints: ${why}.`,
    status: 503,
    remedy:
      '`UMPIRE_AUDIT_CHECKPOINT_DIR` cannot be read. Until it can, no checkpoint, export, proof or report is signed. Mount it again, or correct its permissions.',
  },
  oidc_unavailable: {
    refusal: () => 'The identity provider does not answer, so its tokens cannot be checked. Try again later.',
    status: 503,
    remedy:
      "Check that the identity provider is up, and that Umpire's server reaches it. The log says more. Umpire's own tokens still work.",
    see: ['how-to/people.md#single-sign-on'],
  },
  database_full: {
    refusal: () => 'The disk of Umpire’s database is full, so nothing can be stored. Make room.',
    status: 507,
    remedy: 'Enlarge the disk, or delete old backups. Umpire then recovers by itself.',
    see: ['how-to/operate.md#the-disk-is-full'],
  },
  not_ready: {
    refusal: () => 'Umpire is not ready.',
    status: 503,
    remedy: 'The findings say what does not work. Umpire recovers by itself when that is repaired.',
  },
} satisfies Declarations;
