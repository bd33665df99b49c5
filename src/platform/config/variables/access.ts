import { z } from 'zod';
import { approvalTopics } from '../access-config.ts';
import { cidrs, whole } from '../values.ts';

export const ACCESS = {
  UMPIRE_ADMIN_TOKEN: z
    .string()
    .min(32, 'must have at least 32 characters')
    .regex(/^[\x21-\x7e]+$/, 'must be printable ASCII without blanks')
    .optional()
    .describe(
      'The first admin token: 32 or more ASCII characters, not of the form `a.b.c`. Without it, one is printed once.',
    ),
  UMPIRE_RATE_LIMIT_PER_MINUTE: z
    .string()
    .default('1200')
    .pipe(whole(1, 1_000_000))
    .describe('Requests for each token and process.'),
  UMPIRE_LOCKOUT_AFTER: z
    .string()
    .default('10')
    .pipe(whole(2, 1_000_000))
    .describe('So many different wrong tokens lock an address out.'),
  UMPIRE_TRUST_PROXY: z
    .string()
    .pipe(cidrs)
    .optional()
    .describe('Ranges of the proxies whose `X-Forwarded-For` counts.'),
  UMPIRE_METRICS_ALLOW: z
    .string()
    .pipe(cidrs)
    .optional()
    .describe('Ranges that read the metrics of all customers without a token. Never that of a proxy.'),
  UMPIRE_CUSTOMER_ALLOW: z
    .string()
    .pipe(cidrs)
    .optional()
    .describe('Private ranges in which every customer’s token may name hosts and receivers.'),
  UMPIRE_CUSTOMER_DENY: z
    .string()
    .pipe(cidrs)
    .optional()
    .describe('Public ranges of your own network, which then count as private for customers.'),
  UMPIRE_REQUIRE_APPROVAL: z
    .string()
    .pipe(approvalTopics)
    .optional()
    .describe('What needs a second person: `offboard`, `campaigns`, `ca-rollover`, with commas.'),
};

export const IDENTITY_PROVIDER = {
  UMPIRE_OIDC_ISSUER: z.string().optional().describe('Its URL, exactly as in its tokens.'),
  UMPIRE_OIDC_AUDIENCE: z.string().optional().describe('The audience of its tokens. Required with an issuer.'),
  UMPIRE_OIDC_MAPPING_FILE: z.string().optional().describe('What each group may do, as JSON. Required with an issuer.'),
  UMPIRE_OIDC_CLIENT_ID: z.string().optional().describe('The client for signing in; by default the audience.'),
  UMPIRE_OIDC_CLIENT_SECRET_FILE: z.string().optional().describe('The secret of that client, if it has one.'),
  UMPIRE_OIDC_DEVICE_CLIENT_ID: z
    .string()
    .optional()
    .describe('The client of `umpire login --sso`, if the provider wants a separate one.'),
  UMPIRE_OIDC_DEVICE_CLIENT_SECRET_FILE: z
    .string()
    .optional()
    .describe('The secret of that client, for Google. Everybody who asks is told it.'),
  UMPIRE_OIDC_GROUPS_CLAIM: z
    .string()
    .optional()
    .describe('Claims or paths, with commas. By default `groups`; `cognito:groups` at Cognito; `hd,email` at Google.'),
};
