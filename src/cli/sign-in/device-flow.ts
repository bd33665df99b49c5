import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import type { SignIn } from '../../../client/umpire.ts';
import { parseJson } from '../../kernel/json.ts';
import { explainProviderError, providerErrorIn } from '../../kernel/provider-error.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Context } from './contexts.ts';
import { challengeFor, newVerifier } from './pkce.ts';

/* Signing in at the identity provider from a terminal: RFC 8628. */

const discovery = z.object({
  device_authorization_endpoint: z.url(),
  token_endpoint: z.url(),
  scopes_supported: z.array(z.string()).optional(),
});
const invitation = z.object({
  device_code: z.string(),
  user_code: z.string(),
  verification_uri: z.string().optional(),
  /** Google's name for it. */
  verification_url: z.string().optional(),
  verification_uri_complete: z.string().optional(),
  expires_in: z.coerce.number(),
  interval: z.coerce.number().default(5),
});
const tokens = z.object({
  access_token: z.string(),
  id_token: z.string().optional(),
  refresh_token: z.string().optional(),
  expires_in: z.coerce.number().default(300),
});
const lifetime = z.object({ iat: z.number(), exp: z.number() });
const failure = z.object({ error: z.string() });

type Provider = NonNullable<SignIn['provider']>;
type Endpoints = z.output<typeof discovery>;
type Invitation = z.output<typeof invitation>;
type Tokens = z.output<typeof tokens>;
type SsoClient = Pick<NonNullable<Context['sso']>, 'tokenEndpoint' | 'clientId' | 'clientSecret' | 'scope'>;
type Form = Record<string, string>;
type Grant = Pick<Context, 'token' | 'sso'>;

const failed = (why: string): Stop => new Stop(EXIT.unknown, 'not_signed_in', `Signing in failed: ${why}`);

const errorIn = (answer: unknown): string | undefined => failure.safeParse(answer).data?.error;

const refused = (answer: unknown, secrets: readonly (string | undefined)[] = [], remedy?: string): Stop =>
  failed(`the identity provider refused. ${explainProviderError(providerErrorIn(answer, secrets), remedy)}`);

const ask = async (url: string, form?: Form): Promise<unknown> => {
  try {
    const request = form ? { method: 'POST', body: new URLSearchParams(form) } : {};
    return await (await fetch(url, { ...request, signal: AbortSignal.timeout(30 * SECOND_MS) })).json();
  } catch {
    throw failed(`${new URL(url).origin} does not answer as an identity provider.`);
  }
};

/** `expires_in` is about the access token, which can outlast the ID token. */
const secondsOf = ({ id_token: token = '', expires_in: seconds }: Tokens): number => {
  const times = lifetime.safeParse(parseJson(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString())).data;
  return times ? Math.min(seconds, times.exp - times.iat) : seconds;
};

/** The ID token is for our client and has the groups. Many providers' access tokens cannot be read by others. */
const grantOf = (got: Tokens, client: SsoClient, previous?: string): Grant => {
  const { refresh_token: refreshToken = previous } = got;
  const expiresAt = Date.now() + secondsOf(got) * SECOND_MS;
  return {
    token: got.id_token ?? got.access_token,
    sso: refreshToken ? { ...client, refreshToken, expiresAt } : undefined,
  };
};

const askForTokens = ({ tokenEndpoint, clientId, clientSecret }: SsoClient, grant: Form): Promise<unknown> =>
  ask(tokenEndpoint, { ...grant, client_id: clientId, ...(clientSecret && { client_secret: clientSecret }) });

/**
 * After a refusal, it asks differently:
 *
 * - With PKCE. Keycloak can require it, and then answers `invalid_request` (RFC 7636, section 4.4.1). No standard has PKCE for this flow,
 *   and a provider that lists it may mean only the browser's flow, so it is not sent unasked.
 * - For less. Google and Entra ID refuse scopes that they do not list. Keycloak also lists those that this client may not have.
 */
const invite = async (
  endpoints: Endpoints,
  { clientId, scopes }: Provider,
): Promise<Invitation & { scope: string; verifier: string }> => {
  const optional = ['offline_access', 'groups'].filter((scope) => endpoints.scopes_supported?.includes(scope) ?? true);
  let verifier = '';
  for (;;) {
    // Services before 1.0 name no scopes.
    const scope = [...(scopes ?? ['openid', 'profile']), ...optional].join(' ');
    const form = { client_id: clientId, scope, ...(verifier && challengeFor(verifier)) };
    const answer = await ask(endpoints.device_authorization_endpoint, form);
    const invited = invitation.safeParse(answer).data;
    if (invited) return { ...invited, scope, verifier };
    if (!verifier && errorIn(answer) === 'invalid_request') verifier = newVerifier();
    else if (optional.pop() === undefined) throw refused(answer);
  }
};

export const signInByDevice = async (provider: Provider, say: (text: string) => void): Promise<Grant> => {
  const { issuer, clientId, clientSecret } = provider;
  const found = discovery.safeParse(await ask(`${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`)).data;
  if (!found) throw failed(`${issuer} does not offer the device flow. Use a token instead.`);
  const invited = await invite(found, provider);
  const page = invited.verification_uri_complete ?? invited.verification_uri ?? invited.verification_url;
  if (page === undefined) throw failed('the identity provider names no page to open.');
  say(`Open ${page} and confirm the code ${invited.user_code}`);
  const client = { tokenEndpoint: found.token_endpoint, clientId, clientSecret, scope: invited.scope };
  const grant = {
    grant_type: 'urn:ietf:params:oauth:grant-type:device_code',
    device_code: invited.device_code,
    ...(invited.verifier && { code_verifier: invited.verifier }),
  };
  for (let { interval } = invited, left = invited.expires_in; left > 0; left -= interval) {
    await wait(interval * SECOND_MS);
    const answer = await askForTokens(client, grant);
    const got = tokens.safeParse(answer).data;
    if (got) return grantOf(got, client);
    const error = errorIn(answer);
    if (error === 'slow_down') interval += 5;
    else if (error !== 'authorization_pending') throw refused(answer);
  }
  throw failed('the code was not confirmed in time.');
};

/** Okta and Entra ID send a new ID token if the scope has `openid`. */
export const renew = async (sso: NonNullable<Context['sso']>): Promise<Grant> => {
  const { refreshToken, scope } = sso;
  const grant = { grant_type: 'refresh_token', refresh_token: refreshToken, ...(scope && { scope }) };
  const answer = await askForTokens(sso, grant);
  const got = tokens.safeParse(answer).data;
  if (!got) throw refused(answer, [refreshToken], 'Run "umpire login --sso" again.');
  return grantOf(got, sso, refreshToken);
};
