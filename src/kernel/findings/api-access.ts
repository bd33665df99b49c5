import { each, type Declarations } from './declaration.ts';

export const API_ACCESS = {
  ...each(['unauthorized', 'token_invalid', 'token_expired'], { status: 401, remedy: 'Send a valid token.' }),
  ...each(['session_ended', 'sign_in_expired'], { status: 401, remedy: 'Sign in to the dashboard again.' }),
  sign_in_refused: {
    status: 401,
    remedy: 'Check the client id, its secret and its redirect URI at the identity provider.',
    see: ['dashboard.md#signing-in'],
  },
  cross_site: {
    status: 403,
    remedy:
      'Programs send a token, not the cookie. If the dashboard itself is refused, a proxy changes `Host`: set `UMPIRE_PUBLIC_URL`.',
  },
  ...each(['forbidden', 'missing_scope'], { status: 403, remedy: 'Your token may not do this.' }),
  ...each(['agents_only', 'agent_token'], {
    status: 403,
    remedy: 'Only agents on nodes send reports, each with its own token, and such a token can do nothing else.',
    see: ['agent.md'],
  }),
  scope_not_yours: {
    status: 403,
    remedy: 'You cannot give a token rights that your own lacks, or take over the secret of one with more rights.',
  },
  oidc_too_many_groups: {
    status: 403,
    remedy: 'Entra ID left your groups out of the token. An administrator can let Umpire look them up.',
    see: ['access.md#your-provider'],
  },
  ...each(['oidc_no_group', 'oidc_ambiguous'], {
    status: 403,
    remedy: 'Your groups are not mapped to anything, or belong to more than one customer.',
    see: ['access.md#an-identity-provider'],
  }),
  subject_refused: {
    status: 403,
    remedy: 'An administrator has locked out this person. `umpire api GET refused-subjects` says why.',
    see: ['access.md#an-identity-provider'],
  },
  same_person: {
    status: 403,
    remedy:
      'Another person must approve: not whoever requested it, and not with a token that the same person created or rotated.',
    see: ['access.md#two-persons'],
  },
  too_many_requests: { status: 429, remedy: 'Wait, then try again.' },
  too_many_streams: {
    status: 429,
    remedy: 'Close event streams that you no longer need.',
    see: ['access.md#limits'],
  },
  rate_limited: {
    status: 429,
    remedy:
      'The token has used up its requests for this minute (`UMPIRE_RATE_LIMIT_PER_MINUTE`). Wait for `Retry-After` seconds.',
  },
  locked_out: {
    status: 429,
    remedy:
      'Too many wrong tokens came from your address. Tokens that worked from there before still work; others must wait for `Retry-After` seconds.',
    see: ['access.md#limits'],
  },
  too_many_exports: {
    status: 429,
    remedy:
      'Four exports of the audit log are already running for this customer, or for the MSP. Wait for one to finish.',
  },
} satisfies Declarations;
