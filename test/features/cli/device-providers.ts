import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { JWTPayload } from 'jose';
import type { OidcConfig } from '../../../src/platform/config/oidc-config.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import type { TestIssuer } from '../access/issuer.ts';

/** How a provider's device flow (RFC 8628) behaves, by its own documentation. */
export interface Dialect {
  /** Its `scopes_supported`. */
  readonly lists: string;
  /** The scopes that the client may have, if not all that are listed. */
  readonly grants?: string;
  /** Its error for any other scope; null if it drops that silently. */
  readonly refusal: string | null;
  /** The scope without which the ID token has no groups. */
  readonly groupsWith: string;
  readonly claims?: JWTPayload;
  readonly client?: { readonly id: string; readonly secret: string };
  readonly pageField?: string;
  readonly pendingStatus?: number;
  /** It has no `offline_access`, and always gives one refresh token that lasts. */
  readonly isAlwaysOffline?: true;
  /** A renewal has an ID token only if it asks for `openid`. */
  readonly renewsByScope?: true;
  /** The client must use PKCE. No standard has it for this flow, so the others are sent none. */
  readonly requiresPkce?: true;
  /** Its answer to every request for a code. */
  readonly error?: object;
  readonly settings?: Partial<OidcConfig>;
}

export const DIALECTS: Readonly<Record<string, Dialect>> = {
  // https://developer.okta.com/docs/guides/device-authorization-grant/main
  Okta: {
    lists: 'openid profile email address phone offline_access device_sso',
    refusal: 'invalid_scope',
    groupsWith: 'openid',
    renewsByScope: true,
    settings: { audience: 'api://default', clientId: 'umpire' },
  },
  // https://github.com/goauthentik/authentik/blob/main/authentik/providers/oauth2/views/device_backchannel.py
  Authentik: { lists: 'openid email profile offline_access', refusal: null, groupsWith: 'profile' },
  // https://developers.google.com/identity/protocols/oauth2/limited-input-device
  Google: {
    lists: 'openid email profile',
    refusal: 'invalid_scope',
    groupsWith: 'email',
    claims: { email: 'anna@msp.example', email_verified: true, hd: 'msp.example' },
    client: { id: 'tv', secret: 'of-the-tv' },
    pageField: 'verification_url',
    pendingStatus: 428,
    isAlwaysOffline: true,
    settings: {
      groupsClaim: 'hd,email',
      clientSecret: new Secret('of-the-dashboard'),
      deviceClient: { id: 'tv', secret: new Secret('of-the-tv') },
    },
  },
  // https://learn.microsoft.com/entra/identity-platform/v2-oauth2-device-code; an unknown scope is AADSTS650053.
  'Entra ID': {
    lists: 'openid profile email offline_access',
    refusal: 'invalid_client',
    groupsWith: 'openid',
    renewsByScope: true,
  },
  // It lists the scopes of the whole realm.
  Keycloak: {
    lists: 'openid profile email offline_access roles groups',
    grants: 'openid profile email offline_access roles',
    refusal: 'invalid_scope',
    groupsWith: 'openid',
  },
  // `DeviceEndpoint.handleDeviceRequest` and `AuthorizationEndpointChecker.checkPKCEParams` in its source
  'Keycloak with PKCE': {
    lists: 'openid profile email offline_access roles groups',
    grants: 'openid profile email offline_access roles',
    refusal: 'invalid_scope',
    groupsWith: 'openid',
    requiresPkce: true,
  },
  // https://dexidp.io/docs/configuration/custom-scopes-claims-clients/
  Dex: { lists: 'openid email groups profile offline_access', refusal: 'invalid_scope', groupsWith: 'groups' },
};

type Answer = [status: number, body: object];

/** The endpoints of the device flow, for an issuer. Its first ID token is about to expire, long before the access token. */
export class DeviceProvider implements Disposable {
  /** The device codes and refresh tokens that it was shown. */
  readonly shown: string[] = [];
  /** The names of all parameters that it was sent. */
  readonly parameters = new Set<string>();
  readonly #server = createServer((request, response) => {
    void text(request).then(async (body) => {
      const [status, json] = await this.answer(request.url, new URLSearchParams(body));
      response.writeHead(status).end(JSON.stringify(json));
    });
  });
  #scopes: string[] = [];
  #challenge: string | null = null;

  private constructor(
    private readonly issuer: TestIssuer,
    private readonly dialect: Dialect,
  ) {}

  static async start(issuer: TestIssuer, dialect: Dialect): Promise<DeviceProvider> {
    const provider = new DeviceProvider(issuer, dialect);
    await once(provider.#server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(provider.#server.address() as AddressInfo).port}`;
    issuer.document = {
      device_authorization_endpoint: `${url}/device`,
      token_endpoint: `${url}/token`,
      scopes_supported: dialect.lists.split(' '),
    };
    return provider;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  private async answer(path: string | undefined, form: URLSearchParams): Promise<Answer> {
    const { client, pendingStatus = 400 } = this.dialect;
    for (const name of form.keys()) this.parameters.add(name);
    if (form.get('client_id') !== (client?.id ?? 'umpire')) return [401, { error: 'invalid_client' }];
    if (path === '/device') return this.invite(form);
    if (form.get('client_secret') !== (client?.secret ?? null)) return [401, { error: 'invalid_client' }];
    this.shown.push(form.get('refresh_token') ?? form.get('device_code') ?? '');
    if (this.shown.length === 1) return [pendingStatus, { error: 'authorization_pending' }];
    const verifier = form.get('code_verifier');
    const challenge = verifier && createHash('sha256').update(verifier).digest('base64url');
    if (challenge !== (form.has('device_code') ? this.#challenge : null))
      return [400, { error: 'invalid_grant', error_description: 'PKCE verification failed' }];
    return [200, await this.tokens(form)];
  }

  private invite(form: URLSearchParams): Answer {
    const { lists, grants = lists, refusal, pageField = 'verification_uri', requiresPkce, error } = this.dialect;
    if (error) return [400, error];
    if (requiresPkce && form.get('code_challenge_method') !== 'S256')
      return [400, { error: 'invalid_request', error_description: 'Missing parameter: code_challenge_method' }];
    this.#challenge = form.get('code_challenge');
    const asked = form.get('scope')?.split(' ') ?? [];
    this.#scopes = asked.filter((scope) => grants.split(' ').includes(scope));
    if (refusal !== null && this.#scopes.length < asked.length) return [400, { error: refusal }];
    const codes = { device_code: 'd', user_code: 'WDJB-MJHT' };
    return [200, { ...codes, [pageField]: 'https://login.example/device', expires_in: 60, interval: 0.05 }];
  }

  private async tokens(form: URLSearchParams): Promise<object> {
    const { groupsWith, claims = { groups: ['noc'] }, isAlwaysOffline, renewsByScope } = this.dialect;
    const isRenewal = form.has('refresh_token');
    const idToken = await this.issuer.token('anna', undefined, {
      claims: { aud: form.get('client_id') ?? '', ...(this.#scopes.includes(groupsWith) && claims) },
      expiresIn: isRenewal ? 3_600 : 1,
    });
    const hasIdToken = !(isRenewal && renewsByScope) || form.get('scope')?.includes('openid');
    const hasRefreshToken = isAlwaysOffline ? !isRenewal : this.#scopes.includes('offline_access');
    return {
      access_token: 'opaque',
      token_type: 'Bearer',
      expires_in: 3_600,
      ...(hasIdToken && { id_token: idToken }),
      ...(hasRefreshToken && { refresh_token: `r${this.shown.length}` }),
    };
  }
}
