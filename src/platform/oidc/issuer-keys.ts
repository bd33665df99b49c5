import { createRemoteJWKSet, customFetch, type JWTVerifyGetKey } from 'jose';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { isTrustworthyUrl } from '../config/oidc-config.ts';
import { IssuerUnavailable, PATIENCE_MS, readJson } from './ask-provider.ts';

/** How long a key that the issuer has withdrawn is still accepted. */
const KEPT_MS = 10 * MINUTE_MS;
/** Minimum pause between requests for an unknown key, so that invented key ids do not cause constant requests. */
const COOL_DOWN_MS = 30 * SECOND_MS;
/** Pause after the issuer did not answer. */
const REST_MS = 10 * SECOND_MS;

/** The public keys of an issuer, found by its discovery document (OpenID Connect Discovery 1.0, section 4). */
export class IssuerKeys {
  private keys: Promise<JWTVerifyGetKey> | null = null;
  private restsUntil = 0;
  /** Kept briefly, because anybody can begin a sign-in. */
  private known: { readonly document: Readonly<Record<string, unknown>>; readonly until: number } | null = null;

  constructor(private readonly issuer: string) {}

  /** @throws IssuerUnavailable */
  readonly find: JWTVerifyGetKey = async (header, token) => {
    // A failed discovery is repeated; once found, the key set refreshes itself.
    this.keys ??= this.discover().catch((thrown: unknown) => {
      this.keys = null;
      throw thrown;
    });
    const findKey = await this.keys;
    return findKey(header, token);
  };

  /** @throws IssuerUnavailable */
  async document(): Promise<Readonly<Record<string, unknown>>> {
    if (this.known && performance.now() < this.known.until) return this.known.document;
    const url = `${this.issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
    const document = (await this.read(url)) as Record<string, unknown> | null;
    if (document?.['issuer'] !== this.issuer)
      throw new IssuerUnavailable(
        `its discovery document names another issuer: ${JSON.stringify(document?.['issuer'])}`,
      );
    this.known = { document, until: performance.now() + REST_MS };
    return document;
  }

  /** @throws IssuerUnavailable */
  async endpoint(name: string): Promise<string> {
    const url = (await this.document())[name];
    if (typeof url === 'string' && isTrustworthyUrl(url)) return url;
    throw new IssuerUnavailable(`its discovery document has no https:// URL as ${name}`);
  }

  private async discover(): Promise<JWTVerifyGetKey> {
    return createRemoteJWKSet(new URL(await this.endpoint('jwks_uri')), {
      timeoutDuration: PATIENCE_MS,
      cooldownDuration: COOL_DOWN_MS,
      cacheMaxAge: KEPT_MS,
      [customFetch]: async (url) => Response.json(await this.read(url)),
    });
  }

  private async read(url: string): Promise<unknown> {
    if (performance.now() < this.restsUntil) throw new IssuerUnavailable('it did not answer a moment ago');
    try {
      return await readJson(url);
    } catch (thrown) {
      this.restsUntil = performance.now() + REST_MS;
      throw thrown;
    }
  }
}
