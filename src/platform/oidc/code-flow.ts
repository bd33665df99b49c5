import { createHash } from 'node:crypto';
import type { JWTPayload } from 'jose';
import { providerErrorIn, type ProviderError } from '../../kernel/provider-error.ts';
import type { OidcConfig } from '../config/oidc-config.ts';
import { randomNonceText, randomTokenSecret } from '../crypto/random.ts';
import { groupsIn, requiredScopes } from './dialects.ts';
import { readJson, type IssuerKeys } from './issuer-keys.ts';

/** What the browser keeps between leaving for the provider and coming back. */
export interface SignInAttempt {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  /** The provider has refused the scopes of the attempt before, so only the required ones are asked for. */
  readonly isRetry: boolean;
}

export interface Redeemed {
  readonly idToken: string;
  readonly accessToken: string | null;
}

export const newAttempt = (isRetry: boolean): SignInAttempt => ({
  isRetry,
  state: randomNonceText(),
  nonce: randomNonceText(),
  verifier: randomTokenSecret().reveal(),
});

/** The authorisation code flow (OpenID Connect Core 1.0, section 3.1) with PKCE (RFC 7636). */
export class CodeFlow {
  readonly clientId: string;

  constructor(
    private readonly config: OidcConfig,
    private readonly issuer: IssuerKeys,
  ) {
    this.clientId = config.clientId ?? config.audience;
  }

  /** Where to send the browser. @throws IssuerUnavailable */
  async begin({ state, nonce, verifier, isRetry }: SignInAttempt, redirectUri: string): Promise<string> {
    const url = new URL(await this.issuer.endpoint('authorization_endpoint'));
    const parameters = {
      response_type: 'code',
      client_id: this.clientId,
      redirect_uri: redirectUri,
      scope: await this.scope(isRetry),
      state,
      nonce,
      code_challenge: createHash('sha256').update(verifier).digest('base64url'),
      code_challenge_method: 'S256',
    };
    for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
    return url.href;
  }

  /**
   * Dex and Okta send groups only for their scope. Others refuse a scope that they do not know, and Keycloak also one that it lists but has
   * not given to this client.
   */
  private async scope(isRetry: boolean): Promise<string> {
    const { scopes_supported: known } = await this.issuer.document();
    const hasGroups = !isRetry && Array.isArray(known) && known.includes('groups');
    return [...requiredScopes(this.config.groupsClaim), ...(hasGroups ? ['groups'] : [])].join(' ');
  }

  /** @returns the tokens, not yet verified, or why the provider refuses the code @throws IssuerUnavailable */
  async redeem({ verifier }: SignInAttempt, redirectUri: string, code: string): Promise<Redeemed | ProviderError> {
    const body = new URLSearchParams({
      grant_type: 'authorization_code',
      code,
      redirect_uri: redirectUri,
      client_id: this.clientId,
      code_verifier: verifier,
    });
    if (this.config.clientSecret) body.set('client_secret', this.config.clientSecret.reveal());
    // RFC 6749, section 5.2: a refusal has one of the last two statuses.
    const answer = await readJson(
      await this.issuer.endpoint('token_endpoint'),
      { method: 'POST', body },
      [200, 400, 401],
    );
    const { id_token: idToken, access_token: access } = (answer ?? {}) as Record<string, unknown>;
    if (typeof idToken !== 'string') return providerErrorIn(answer, [this.config.clientSecret?.reveal(), verifier]);
    return { idToken, accessToken: typeof access === 'string' ? access : null };
  }

  /** Okta leaves the groups out of an ID token that comes with an access token, and tells them here. @throws IssuerUnavailable */
  async groupsOf(subject: string, accessToken: string): Promise<string[]> {
    if (!(await this.issuer.document())['userinfo_endpoint']) return [];
    const headers = { authorization: `Bearer ${accessToken}` };
    const info = (await readJson(await this.issuer.endpoint('userinfo_endpoint'), { headers })) as JWTPayload | null;
    return info?.sub === subject ? groupsIn(info, this.config.groupsClaim) : [];
  }
}
