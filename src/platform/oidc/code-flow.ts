import { createHash } from 'node:crypto';
import { isTrustworthyUrl, type OidcConfig } from '../config/oidc-config.ts';
import { randomNonceText, randomTokenSecret } from '../crypto/random.ts';
import { IssuerUnavailable, readJson, type IssuerKeys } from './issuer-keys.ts';

/** What the browser keeps between leaving for the provider and coming back. */
export interface Attempt {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export const newAttempt = (): Attempt => ({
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
  async begin({ state, nonce, verifier }: Attempt, redirectUri: string): Promise<string> {
    const url = new URL(await this.endpoint('authorization_endpoint'));
    // Dex and Okta send groups only for this scope. Others refuse a scope that they do not know.
    const { scopes_supported: scopes } = await this.issuer.document();
    const parameters = {
      response_type: 'code',
      client_id: this.clientId,
      redirect_uri: redirectUri,
      scope: Array.isArray(scopes) && scopes.includes('groups') ? 'openid profile groups' : 'openid profile',
      state,
      nonce,
      code_challenge: createHash('sha256').update(verifier).digest('base64url'),
      code_challenge_method: 'S256',
    };
    for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
    return url.href;
  }

  /** @returns the ID token, not yet verified; null if the provider refuses the code @throws IssuerUnavailable */
  async redeem({ verifier }: Attempt, redirectUri: string, code: string): Promise<string | null> {
    const body = new URLSearchParams({
      grant_type: 'authorization_code',
      code,
      redirect_uri: redirectUri,
      client_id: this.clientId,
      code_verifier: verifier,
    });
    if (this.config.clientSecret) body.set('client_secret', this.config.clientSecret.reveal());
    // RFC 6749, section 5.2: a refusal has one of the last two statuses.
    const answer = await readJson(await this.endpoint('token_endpoint'), { method: 'POST', body }, [200, 400, 401]);
    const token = (answer as { id_token?: unknown } | null)?.id_token;
    return typeof token === 'string' ? token : null;
  }

  private async endpoint(name: string): Promise<string> {
    const url = (await this.issuer.document())[name];
    if (typeof url === 'string' && isTrustworthyUrl(url)) return url;
    throw new IssuerUnavailable(`its discovery document has no https:// URL as ${name}`);
  }
}
