import { sharing, detailAsRefusal, refusalByReason, type Declarations } from './declaration.ts';

const UNKNOWN_TOKENS = {
  unknown: 'This token is unknown.',
  'unknown-or-revoked': 'This token is unknown or was revoked.',
  'agent-revoked': 'The token of this agent was revoked.',
};

const HOW_TO_KEEP =
  'The first admin token can keep it: run `sudo umpire tokens keep` on Umpire’s server, or `umpire tokens keep` in its container. If that token is lost, set a new `UMPIRE_ADMIN_TOKEN`.';

interface Groups {
  readonly arrived: readonly string[];
  readonly mapped: readonly string[];
  /** How many there are, including those that are not named. */
  readonly detail: { readonly arrived: number; readonly mapped: number };
}

const listed = (named: readonly string[], total: number): string =>
  [named.join(', '), total > named.length && `${total - named.length} not named here`].filter(Boolean).join(', and ') ||
  'none';

export const API_ACCESS = {
  ...sharing(
    { status: 401, remedy: 'Send a valid token.' },
    {
      unauthorized: {
        refusal: refusalByReason({
          'no-token': 'Send a token: Authorization: Bearer ump_…',
          'no-agent-token': 'Send the token of an agent: Authorization: Bearer ump_…',
        }),
      },
      token_invalid: {
        refusal: (problem: { reason: keyof typeof UNKNOWN_TOKENS } | { flaw: string }) =>
          'flaw' in problem ? `This token is not valid here: ${problem.flaw}.` : UNKNOWN_TOKENS[problem.reason],
      },
      token_expired: { refusal: () => 'This token has expired. Request a new one.' },
    },
  ),
  token_suspended: {
    refusal: () =>
      `This token is suspended, because Umpire was restored and cannot know whether it was revoked since. ${HOW_TO_KEEP}`,
    status: 401,
    remedy: HOW_TO_KEEP,
    see: ['how-to/backups.md#restore'],
  },
  ...sharing(
    { status: 401, remedy: 'Sign in to the dashboard again.' },
    {
      session_ended: { refusal: () => 'Your session has ended. Sign in again.' },
      sign_in_expired: { refusal: () => 'This browser did not begin this sign-in, or it took too long.' },
    },
  ),
  link_expired: {
    refusal: () => 'This link was already used, or has expired.',
    status: 401,
    remedy: 'Run `umpire open` for a new link.',
  },
  sign_in_refused: {
    refusal: ({ why }: { why: string }) => `The identity provider refused the sign-in. ${why}`,
    status: 401,
    remedy: 'The sign-in page and the log show the error of the provider, and what to check there.',
    see: ['how-to/people.md#single-sign-on'],
  },
  token_name_taken: {
    refusal: ({ name }: { name: string }) => `In the audit log, "${name}" would be taken for somebody else.`,
    status: 409,
    remedy: 'Choose another name. A colleague who has lost their token is removed, and added again.',
  },
  cross_site: {
    refusal: () => "A session works only from Umpire's own pages.",
    status: 403,
    remedy:
      'Programs send a token, not the cookie. If the dashboard itself is refused, a proxy changes `Host`: set `UMPIRE_PUBLIC_URL`.',
  },
  ...sharing(
    { status: 403, remedy: 'Use a token with more rights, or ask an administrator to do it.' },
    {
      forbidden: { refusal: detailAsRefusal },
      missing_scope: {
        message: (_subject: string, _params: { scope: string; field: string }) =>
          'No customer has this name. Check its spelling. To add a customer, you need the scope "admin".',
        refusal: ({ scope }: { scope: string }) => `This request needs a token with the scope "${scope}".`,
      },
    },
  ),
  ...sharing(
    {
      status: 403,
      remedy: "Send a node's reports only with the token of its agent, and everything else with an ordinary token.",
      see: ['how-to/monitoring.md#let-nodes-report-within-seconds'],
    },
    {
      agents_only: { refusal: () => 'Only agents can submit reports, with the token of their node.' },
      agent_token: { refusal: () => 'The token of an agent can only submit reports.' },
    },
  ),
  scope_not_yours: {
    refusal: (attempt: { reason: 'grant'; missing: readonly string[] } | { reason: 'rotate' }) =>
      attempt.reason === 'grant'
        ? `Your token cannot grant scopes that it lacks: ${attempt.missing.join(', ')}.`
        : 'Your token cannot rotate a token that has more scopes.',
    status: 403,
    remedy:
      'Ask an administrator: you cannot give a token rights that your own lacks, or take over the secret of one with more rights.',
  },
  oidc_too_many_groups: {
    refusal: () =>
      'You are in so many groups that Entra ID left them out of your token. Ask your administrator to let Umpire look them up, or to send only the groups that are assigned to it.',
    status: 403,
    remedy: 'Entra ID left your groups out of the token. An administrator can let Umpire look them up.',
    see: ['how-to/people.md#single-sign-on'],
  },
  ...sharing(
    {
      status: 403,
      remedy: 'Ask an administrator to map one of your groups to rights in Umpire, and to no more than one customer.',
      see: ['how-to/people.md#single-sign-on'],
    },
    {
      oidc_no_group: {
        message: (_subject: string, { arrived, mapped, detail }: Groups) =>
          `None of your groups has permissions here. Groups in your token: ${listed(arrived, detail.arrived)}. Mapped groups: ${listed(mapped, detail.mapped)}. Ask your administrator to map one of yours.`,
      },
      oidc_ambiguous: {
        message: () =>
          'Your groups are mapped to different customers, or to one customer and to all. Ask your administrator to leave you only the groups for one of them.',
      },
    },
  ),
  subject_refused: {
    refusal: () => 'An administrator has blocked your access to Umpire.',
    status: 403,
    remedy: 'An administrator has locked out this person. `umpire api GET refused-subjects` says why.',
    see: ['how-to/people.md#single-sign-on'],
  },
  same_person: {
    refusal: () => 'You cannot approve your own request, nor can a token that the same person created or rotated.',
    status: 403,
    remedy: 'Ask a colleague to approve it, with a token that the requester has not created or rotated.',
    see: ['how-to/people.md#require-a-second-person'],
  },
  too_many_requests: {
    refusal: detailAsRefusal,
    status: 429,
    remedy: 'Wait, then try again.',
  },
  too_many_streams: {
    refusal: ({ who, max }: { who: string; max: number }) =>
      `${who} already has ${max} open event streams. Close one first.`,
    status: 429,
    remedy: 'Close event streams that you no longer need.',
    see: ['reference/limits.md#requests'],
  },
  rate_limited: {
    refusal: ({ perMinute }: { perMinute: number }) => `This token is limited to ${perMinute} requests per minute.`,
    status: 429,
    remedy:
      'The token has used up its requests for this minute (`UMPIRE_RATE_LIMIT_PER_MINUTE`). Wait for `Retry-After` seconds.',
  },
  locked_out: {
    refusal: () => 'Too many invalid tokens were sent from this address. Try again later.',
    status: 429,
    remedy:
      'Too many wrong tokens came from your address. Tokens that worked from there before still work; others must wait for `Retry-After` seconds.',
    see: ['reference/limits.md#requests'],
  },
  too_many_exports: {
    refusal: ({ max }: { max: number }) => `${max} exports are already running. Wait until one has finished.`,
    status: 429,
    remedy:
      'Four exports of the audit log are already running for this customer, or for the MSP. Wait for one to finish.',
  },
} satisfies Declarations;
