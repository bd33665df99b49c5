import * as oidc from 'openid-client';
import { providerErrorIn, type ProviderError } from '../../kernel/provider-error.ts';
import { unauthenticated } from '../../kernel/refusal.ts';
import { TOKEN_ALGORITHMS } from '../../kernel/token-algorithms.ts';
import type { OidcConfig } from '../config/oidc-config.ts';
import { randomNonceText, randomTokenSecret } from '../crypto/random.ts';
import { clientAt, IssuerUnavailable } from './ask-provider.ts';
import { groupsIn, requiredScopes } from './dialects.ts';
import type { IssuerKeys } from './issuer-keys.ts';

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
  readonly accessToken: string;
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
    // The browser goes there, so no request of ours would check it.
    await this.issuer.endpoint('authorization_endpoint');
    return oidc.buildAuthorizationUrl(await this.client(), {
      redirect_uri: redirectUri,
      scope: await this.scope(isRetry),
      state,
      nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
    }).href;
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

  /**
   * @param callback the redirect URI, with the query that the provider has added
   * @returns the tokens, whose signature is not yet verified, or why the provider refuses the code
   * @throws IssuerUnavailable; Refusal `token_invalid`
   */
  async redeem({ state, nonce, verifier }: SignInAttempt, callback: string): Promise<Redeemed | ProviderError> {
    try {
      const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier };
      const tokens = await oidc.authorizationCodeGrant(await this.client(), new URL(callback), checks);
      return { idToken: tokens.id_token ?? '', accessToken: tokens.access_token };
    } catch (thrown) {
      if (thrown instanceof oidc.ResponseBodyError)
        return providerErrorIn(thrown.cause, [this.config.clientSecret?.reveal(), verifier]);
      const failure = IssuerUnavailable.from(thrown);
      if (!hasCode(thrown, 'OAUTH_JWT_CLAIM_COMPARISON_FAILED')) throw failure;
      throw unauthenticated('token_invalid', { flaw: failure.message });
    }
  }

  /** Okta leaves the groups out of an ID token that comes with an access token, and tells them here. @throws IssuerUnavailable */
  async groupsOf(subject: string, accessToken: string): Promise<string[]> {
    if (!(await this.issuer.document())['userinfo_endpoint']) return [];
    try {
      return groupsIn(await oidc.fetchUserInfo(await this.client(), accessToken, subject), this.config.groupsClaim);
    } catch (thrown) {
      // The answer is about somebody else.
      if (hasCode(thrown, 'OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED')) return [];
      throw IssuerUnavailable.from(thrown);
    }
  }

  private async client(): Promise<oidc.Configuration> {
    const { issuer, clientSecret } = this.config;
    const server = {
      ...(await this.issuer.document()),
      issuer,
      id_token_signing_alg_values_supported: TOKEN_ALGORITHMS,
    };
    return clientAt(server, this.clientId, clientSecret);
  }
}

const hasCode = (thrown: unknown, code: string): boolean => thrown instanceof oidc.ClientError && thrown.code === code;
