import * as oidc from 'openid-client';
import { z } from 'zod';
import type { SignIn } from '../../../client/umpire.ts';
import { parseJson } from '../../kernel/json.ts';
import { explainProviderError, providerErrorIn } from '../../kernel/provider-error.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { TOKEN_ALGORITHMS } from '../../kernel/token-algorithms.ts';
import { EXIT, Stop } from '../exit.ts';
import { isLoopback } from '../this-machine.ts';
import type { Context } from './contexts.ts';

/* Signing in at the identity provider from a terminal: RFC 8628. */

type Sso = NonNullable<Context['sso']>;
type SsoClient = Pick<Sso, 'tokenEndpoint' | 'clientId' | 'clientSecret' | 'scope'>;
type Grant = Pick<Context, 'token' | 'sso'>;

const failed = (why: string): Stop => new Stop(EXIT.unknown, 'not_signed_in', `Signing in failed: ${why}`);

const failureOf = (thrown: unknown, secrets: readonly (string | undefined)[], remedy?: string): unknown => {
  if (thrown instanceof oidc.ResponseBodyError)
    return failed(
      `the identity provider refused. ${explainProviderError(providerErrorIn(thrown.cause, secrets), remedy)}`,
    );
  if (!(thrown instanceof oidc.ClientError)) return thrown;
  if (thrown.cause instanceof Stop) return thrown.cause;
  if (thrown.code === 'OAUTH_TIMEOUT') return failed('the code was not confirmed in time.');
  const { message } = thrown.cause instanceof Error ? thrown.cause : thrown;
  return failed(`the identity provider cannot be used: ${message}.`);
};

/** Drops the headers, because with `WWW-Authenticate` the library would not read why the provider refuses. */
const ask: oidc.CustomFetch = async (url, request) => {
  try {
    const answer = await fetch(url, request);
    const body = (await answer.json()) as Record<string, unknown>;
    // Google has another name for this field.
    return Response.json({ verification_uri: body['verification_url'], ...body }, { status: answer.status });
  } catch {
    throw failed(`${new URL(url).origin} does not answer as an identity provider.`);
  }
};

/** The service decides whether a token has expired, so a wrong clock on this machine does not prevent a sign-in. */
const configurationFor = (server: oidc.ServerMetadata, clientId: string, secret?: string): oidc.Configuration => {
  const client = { client_secret: secret, [oidc.clockTolerance]: Number.MAX_SAFE_INTEGER };
  const configuration = new oidc.Configuration(
    { ...server, id_token_signing_alg_values_supported: TOKEN_ALGORITHMS },
    clientId,
    client,
  );
  configuration[oidc.customFetch] = ask;
  if (isLoopback(server.token_endpoint ?? server.issuer)) oidc.allowInsecureRequests(configuration);
  return configuration;
};

/** The ID token is for our client and has the groups. Many providers' access tokens cannot be read by others. */
const grantOf = (
  got: Awaited<ReturnType<typeof oidc.refreshTokenGrant>>,
  client: SsoClient,
  previous?: string,
): Grant => {
  const { refresh_token: refreshToken = previous, expires_in: seconds = 300 } = got;
  // `expires_in` is about the access token, which can outlast the ID token.
  const { iat = 0, exp = Infinity } = got.claims() ?? {};
  const expiresAt = Date.now() + Math.min(seconds, exp - iat) * SECOND_MS;
  return {
    token: got.id_token ?? got.access_token,
    sso: refreshToken ? { ...client, refreshToken, expiresAt } : undefined,
  };
};

/**
 * After a refusal, it asks differently:
 *
 * - With PKCE. Keycloak can require it, and then answers `invalid_request` (RFC 7636, section 4.4.1). No standard has PKCE for this flow,
 *   and a provider that lists it may mean only the browser's flow, so it is not sent unasked.
 * - For less. Google and Entra ID refuse scopes that they do not list. Keycloak also lists those that this client may not have.
 */
const invite = async (server: oidc.ServerMetadata, clientId: string, scopes: readonly string[]) => {
  const optional = ['offline_access', 'groups'].filter((scope) => server.scopes_supported?.includes(scope) ?? true);
  for (let verifier = ''; ;) {
    const scope = [...scopes, ...optional].join(' ');
    const challenge = verifier && (await oidc.calculatePKCECodeChallenge(verifier));
    const form = { scope, ...(challenge && { code_challenge: challenge, code_challenge_method: 'S256' }) };
    try {
      const invitation = await oidc.initiateDeviceAuthorization(configurationFor(server, clientId), form);
      return { invitation, scope, proof: { ...(verifier && { code_verifier: verifier }) } };
    } catch (thrown) {
      if (!(thrown instanceof oidc.ResponseBodyError)) throw thrown;
      if (!verifier && thrown.error === 'invalid_request') verifier = oidc.randomPKCECodeVerifier();
      else if (optional.pop() === undefined) throw thrown;
    }
  }
};

export const signInByDevice = async (
  { issuer, clientId, clientSecret, scopes }: NonNullable<SignIn['provider']>,
  say: (text: string) => void,
): Promise<Grant> => {
  try {
    const options = { [oidc.customFetch]: ask, execute: isLoopback(issuer) ? [oidc.allowInsecureRequests] : [] };
    const server = (await oidc.discovery(new URL(issuer), clientId, undefined, undefined, options)).serverMetadata();
    const { device_authorization_endpoint: deviceEndpoint, token_endpoint: tokenEndpoint } = server;
    if (!deviceEndpoint || !tokenEndpoint)
      throw failed(`${issuer} does not offer the device flow. Use a token instead.`);
    const { invitation, scope, proof } = await invite(server, clientId, scopes);
    const page = invitation.verification_uri_complete ?? invitation.verification_uri;
    say(`Open ${page} and confirm the code ${invitation.user_code}`);
    const configuration = configurationFor(server, clientId, clientSecret);
    const got = await oidc.pollDeviceAuthorizationGrant(configuration, invitation, proof);
    return grantOf(got, { tokenEndpoint, clientId, clientSecret, scope });
  } catch (thrown) {
    throw failureOf(thrown, [clientSecret]);
  }
};

/** A renewed ID token must have the issuer of the one before (OpenID Connect Core 1.0, section 12.2). */
const serverOf = ({ tokenEndpoint }: Sso, token: string): oidc.ServerMetadata => {
  const claims = parseJson(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());
  return {
    issuer: z.object({ iss: z.string() }).safeParse(claims).data?.iss ?? tokenEndpoint,
    token_endpoint: tokenEndpoint,
  };
};

/** Okta and Entra ID send a new ID token if the scope has `openid`. */
export const renew = async (sso: Sso, token = ''): Promise<Grant> => {
  const { clientId, clientSecret, refreshToken, scope } = sso;
  try {
    const configuration = configurationFor(serverOf(sso, token), clientId, clientSecret);
    const got = await oidc.refreshTokenGrant(configuration, refreshToken, scope ? { scope } : {});
    return grantOf(got, sso, refreshToken);
  } catch (thrown) {
    throw failureOf(thrown, [refreshToken, clientSecret], 'Run "umpire login --sso" again.');
  }
};
