import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import type { SignIn } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Context } from './contexts.ts';

/* Signing in at the identity provider from a terminal: RFC 8628. */

const endpoints = z.object({ device_authorization_endpoint: z.url(), token_endpoint: z.url() });
const invitation = z.object({
  device_code: z.string(),
  user_code: z.string(),
  verification_uri: z.string(),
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
const failure = z.object({ error: z.string(), error_description: z.string().optional() });

type Grant = Pick<Context, 'token' | 'sso'>;

const failed = (why: string): Stop => new Stop(EXIT.unknown, 'not_signed_in', `Signing in failed: ${why}`);

const reasonIn = (answer: unknown): string => {
  const { error = 'the identity provider sent an unexpected answer', error_description: more } =
    failure.safeParse(answer).data ?? {};
  return more ?? error;
};

const ask = async (url: string, form?: Record<string, string>): Promise<unknown> => {
  try {
    const request = form ? { method: 'POST', body: new URLSearchParams(form) } : {};
    return await (await fetch(url, { ...request, signal: AbortSignal.timeout(30 * SECOND_MS) })).json();
  } catch {
    throw failed(`${new URL(url).origin} does not answer as an identity provider.`);
  }
};

/** The ID token is for our client and has the groups. Many providers' access tokens cannot be read by others. */
const grantOf = (got: z.output<typeof tokens>, tokenEndpoint: string, clientId: string, previous?: string): Grant => {
  const { refresh_token: refreshToken = previous } = got;
  const expiresAt = Date.now() + got.expires_in * SECOND_MS;
  return {
    token: got.id_token ?? got.access_token,
    sso: refreshToken ? { tokenEndpoint, clientId, refreshToken, expiresAt } : undefined,
  };
};

export const signInByDevice = async (
  { issuer, clientId }: NonNullable<SignIn['provider']>,
  say: (text: string) => void,
): Promise<Grant> => {
  const found = endpoints.safeParse(await ask(`${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`)).data;
  if (!found) throw failed(`${issuer} does not offer the device flow. Use a token instead.`);
  const invite = (scope: string) => ask(found.device_authorization_endpoint, { client_id: clientId, scope });
  // Some providers send groups only on request, and others refuse that scope.
  let answer = await invite('openid offline_access groups');
  if (failure.safeParse(answer).data?.error === 'invalid_scope') answer = await invite('openid offline_access');
  const invited = invitation.safeParse(answer).data;
  if (!invited) throw failed(reasonIn(answer));
  say(
    `Open ${invited.verification_uri_complete ?? invited.verification_uri} and confirm the code ${invited.user_code}`,
  );
  const form = {
    grant_type: 'urn:ietf:params:oauth:grant-type:device_code',
    device_code: invited.device_code,
    client_id: clientId,
  };
  for (let { interval } = invited, left = invited.expires_in; left > 0; left -= interval) {
    await wait(interval * SECOND_MS);
    answer = await ask(found.token_endpoint, form);
    const [got, error] = [tokens.safeParse(answer).data, failure.safeParse(answer).data?.error];
    if (got) return grantOf(got, found.token_endpoint, clientId);
    if (error === 'slow_down') interval += 5;
    else if (error !== 'authorization_pending') throw failed(reasonIn(answer));
  }
  throw failed('the code was not confirmed in time.');
};

export const renew = async ({ tokenEndpoint, clientId, refreshToken }: NonNullable<Context['sso']>): Promise<Grant> => {
  const answer = await ask(tokenEndpoint, {
    grant_type: 'refresh_token',
    refresh_token: refreshToken,
    client_id: clientId,
  });
  const got = tokens.safeParse(answer).data;
  if (!got) throw failed(`${reasonIn(answer)}. Run "umpire login --sso" again.`);
  return grantOf(got, tokenEndpoint, clientId, refreshToken);
};
