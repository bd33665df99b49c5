import { clientCredentialsGrant, ResponseBodyError } from 'openid-client';
import { SECOND_MS } from '../../kernel/time.ts';
import { Secret } from '../crypto/secret.ts';
import { clientAt, IssuerUnavailable } from './ask-provider.ts';

/** A token is replaced this long before it expires. */
const EARLY_MS = 120 * SECOND_MS;

/** Umpire's own registration at a provider. */
export interface AppRegistration {
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: Secret;
}

/** A token with which Umpire itself calls a service: the client credentials grant of RFC 6749, section 4.4. */
export class AppToken {
  private kept: { readonly token: Promise<Secret>; until: number } | null = null;

  constructor(
    private readonly app: AppRegistration,
    private readonly scope: string,
  ) {}

  /** @throws IssuerUnavailable */
  get(): Promise<Secret> {
    if (!this.kept || performance.now() >= this.kept.until) {
      const asked = this.ask();
      const kept = (this.kept = { token: asked.then(({ token }) => token), until: Infinity });
      asked.then(
        ({ lastsMs }) => (kept.until = performance.now() + lastsMs - EARLY_MS),
        () => (kept.until = 0),
      );
    }
    return this.kept.token;
  }

  /** Call this when the token was refused. One that is issued after a permission was granted may work. */
  forget(): void {
    this.kept = null;
  }

  private async ask(): Promise<{ readonly token: Secret; readonly lastsMs: number }> {
    const { tokenUrl, clientId, clientSecret } = this.app;
    const client = clientAt({ issuer: tokenUrl, token_endpoint: tokenUrl }, clientId, clientSecret);
    try {
      const { access_token: token, expires_in: seconds = 0 } = await clientCredentialsGrant(client, {
        scope: this.scope,
      });
      return { token: new Secret(token), lastsMs: seconds * SECOND_MS };
    } catch (thrown) {
      if (!(thrown instanceof ResponseBodyError)) throw IssuerUnavailable.from(thrown);
      // Only the codes, because the description may quote what was sent.
      const codes = [/^\w{1,40}$/.exec(thrown.error), /AADSTS\d+/.exec(String(thrown.error_description))];
      throw new IssuerUnavailable(`it refused Umpire’s client id or secret (${codes.filter(Boolean).join(', ')})`);
    }
  }
}
