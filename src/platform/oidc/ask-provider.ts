import * as oidc from 'openid-client';
import { parseJson } from '../../kernel/json.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { isTrustworthyUrl } from '../config/oidc-config.ts';
import type { Secret } from '../crypto/secret.ts';

export const PATIENCE_MS = 5 * SECOND_MS;
const MAX_BYTES = 256 * 1024;

/** The issuer does not answer, or its answer is invalid. */
export class IssuerUnavailable extends Error {
  /** openid-client has the reason in the cause of its errors. Only the message is kept, because the rest can hold tokens. */
  static from(thrown: unknown): IssuerUnavailable {
    const reason = thrown instanceof oidc.ClientError && thrown.cause instanceof Error ? thrown.cause : thrown;
    return new IssuerUnavailable(reason instanceof Error ? reason.message : 'it did not answer');
  }
}

type ProviderRequest = RequestInit & { headers?: Record<string, string> };

/** Follows no redirects, and limits time and size. Drops the headers, because with `WWW-Authenticate` openid-client would not read a refusal. */
const ask = async (url: string, request: ProviderRequest, statuses: readonly number[]): Promise<Response> => {
  if (!isTrustworthyUrl(url)) throw new Error('it names an endpoint without https://');
  const { status, body } = await fetch(url, {
    ...request,
    redirect: 'error',
    signal: AbortSignal.timeout(PATIENCE_MS),
    headers: { ...request.headers, accept: 'application/json' },
  });
  if (!statuses.includes(status)) throw new Error(`it answered ${status}`);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) throw new Error('its answer is too large');
    chunks.push(chunk);
  }
  const document = parseJson(Buffer.concat(chunks).toString('utf8'));
  if (document === undefined) throw new Error('its answer is not JSON');
  return Response.json(document, { status });
};

/** @throws IssuerUnavailable */
export const readJson = async (url: string, request: ProviderRequest = {}): Promise<unknown> => {
  try {
    return await (await ask(url, request, [200])).json();
  } catch (thrown) {
    throw IssuerUnavailable.from(thrown);
  }
};

/** Umpire as a client of this provider. The times in a token are left to `OidcVerifier`, which goes by the service's clock. */
export const clientAt = (server: oidc.ServerMetadata, clientId: string, secret?: Secret): oidc.Configuration => {
  const client = { client_secret: secret?.reveal(), [oidc.clockTolerance]: Number.MAX_SAFE_INTEGER };
  const configuration = new oidc.Configuration(server, clientId, client);
  // RFC 6749, section 5.2: a refusal has one of the last two statuses.
  configuration[oidc.customFetch] = (url, request) => ask(url, request, [200, 400, 401]);
  // `ask` allows plain HTTP only on loopback.
  oidc.allowInsecureRequests(configuration);
  return configuration;
};
