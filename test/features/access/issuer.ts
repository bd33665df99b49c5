import { createHash, randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { exportJWK, generateKeyPair, SignJWT, type CryptoKey, type JWK, type JWTPayload } from 'jose';
import type { OidcConfig } from '../../../src/platform/config/oidc-config.ts';
import type { Clock } from '../../../src/kernel/time.ts';

export const AUDIENCE = 'umpire';

interface Signing {
  readonly kid: string;
  readonly alg: string;
  readonly privateKey: CryptoKey;
  readonly published: JWK;
}

export interface Wishes {
  readonly claims?: JWTPayload;
  readonly header?: object;
  readonly with?: Signing;
  /** Seconds from now. */
  readonly expiresIn?: number;
}

/** All issuers of a process begin with the same key, because an RSA key takes longer to make than most tests. */
let firstKey: Promise<Signing> | undefined;

/** An identity provider on loopback, with real keys. */
export class TestIssuer {
  readonly url: string;
  /** Every requested path, in order. */
  readonly asked: string[] = [];
  /** Overrides for its discovery document. */
  document: object = {};
  /** What it answers instead of its keys. */
  instead: { status: number; body: string } | null = null;
  /** A body that the key URL returns with 200 instead of the keys. */
  page: string | null = null;
  /** Accepts connections but never answers. */
  isHung = false;
  /** Who is signed in there; null refuses every sign-in. */
  user: { sub: string; groups: string[]; wishes?: Wishes } | null = null;
  /** The scopes that the client may have, if not all. Keycloak refuses others (`AuthorizationEndpointChecker.checkValidScope`). */
  grants: string[] | null = null;
  /** The error with which one of its endpoints answers every request (RFC 6749, sections 4.1.2.1 and 5.2). */
  refusal: { at: 'auth' | 'token'; error: string; error_description?: string } | null = null;
  /** The scope of every authorisation request, in order. */
  readonly scopes: string[] = [];
  /** What its UserInfo endpoint answers. */
  userInfo: object = {};
  keys: Signing[];
  /** The authorisation requests, by their unused codes. */
  readonly #codes = new Map<string, URLSearchParams>();
  readonly #server: Server;
  readonly #clock: Clock;

  private constructor(server: Server, first: Signing, clock: Clock) {
    this.#server = server;
    this.#clock = clock;
    this.keys = [first];
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/realms/msp`;
  }

  static async start(clock: Clock): Promise<TestIssuer> {
    let issuer: TestIssuer | null = null;
    const server = createServer((request, response) => {
      if (issuer?.isHung) return;
      if (request.url?.startsWith('/realms/msp/auth?')) return issuer?.authorise(request, response);
      if (request.url === '/realms/msp/token') return void issuer?.redeem(request, response);
      if (request.url === '/realms/msp/userinfo' && request.headers.authorization === 'Bearer opaque')
        return void response.end(JSON.stringify(issuer?.userInfo));
      const answer = issuer?.answer(request.url ?? '') ?? { status: 500, body: '' };
      response.writeHead(answer.status, { 'Content-Type': 'application/json' }).end(answer.body);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    issuer = new TestIssuer(server, await (firstKey ??= TestIssuer.key('RS256')), clock);
    return issuer;
  }

  static async key(alg: string, kid = `${alg}-${Math.round(performance.now() * 1_000)}`): Promise<Signing> {
    const { privateKey, publicKey } = await generateKeyPair(alg, { extractable: true });
    return { kid, alg, privateKey, published: { ...(await exportJWK(publicKey)), kid, alg, use: 'sig' } };
  }

  config(mapping: OidcConfig['mapping']): OidcConfig {
    return { issuer: this.url, audience: AUDIENCE, groupsClaim: 'groups', mapping };
  }

  /** A token for a user in these groups. */
  token(sub: string, groups: unknown, { claims = {}, header = {}, expiresIn = 300, ...wishes }: Wishes = {}) {
    const now = Math.floor(this.#clock.now() / 1_000);
    const key = wishes.with ?? this.keys[0];
    if (!key) throw new Error('it has no key');
    const { kid, alg, privateKey } = key;
    const payload = { iss: this.url, aud: AUDIENCE, sub, groups, iat: now, exp: now + expiresIn, ...claims };
    return new SignJWT(payload).setProtectedHeader({ alg, kid, typ: 'JWT', ...header }).sign(privateKey);
  }

  /** RFC 6749, section 4.1.1. */
  authorise({ url = '' }: IncomingMessage, response: ServerResponse): void {
    const asked = new URL(url, this.url).searchParams;
    const code = randomUUID();
    this.#codes.set(code, asked);
    this.scopes.push(asked.get('scope') ?? '');
    const answer = new URLSearchParams(this.#errorFor(asked) ?? { code }).toString();
    response.writeHead(302, { Location: `${asked.get('redirect_uri')}?${answer}&state=${asked.get('state')}` }).end();
  }

  #errorFor(asked: URLSearchParams): Record<string, string> | null {
    const { at, ...refusal } = this.refusal ?? {};
    if (at === 'auth') return refusal;
    const scope = asked.get('scope') ?? '';
    if (scope.split(' ').some((one) => this.grants?.includes(one) === false))
      return { error: 'invalid_scope', error_description: `Invalid scopes: ${scope}` };
    const isValid = asked.get('response_type') === 'code' && asked.get('code_challenge_method') === 'S256';
    return this.user && isValid ? null : { error: 'access_denied' };
  }

  /** RFC 6749, section 4.1.3, with the check of RFC 7636, section 4.6. */
  async redeem(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const sent = new URLSearchParams(await text(request));
    const asked = this.#codes.get(sent.get('code') ?? '');
    const { user } = this;
    this.#codes.delete(sent.get('code') ?? '');
    const { at, ...refusal } = this.refusal ?? {};
    if (at === 'token')
      return void response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="msp"' }).end(JSON.stringify(refusal));
    const challenge = createHash('sha256')
      .update(sent.get('code_verifier') ?? '')
      .digest('base64url');
    const isSame = ['redirect_uri', 'client_id'].every((name) => sent.get(name) === asked?.get(name));
    if (!user || !isSame || challenge !== asked?.get('code_challenge'))
      return void response.writeHead(400).end('{"error":"invalid_grant"}');
    const claims = { aud: asked.get('client_id') ?? '', nonce: asked.get('nonce'), ...user.wishes?.claims };
    response.end(
      JSON.stringify({
        access_token: 'opaque',
        token_type: 'Bearer',
        id_token: await this.token(user.sub, user.groups, { ...user.wishes, claims }),
      }),
    );
  }

  close(): Promise<void> {
    this.#server.closeAllConnections();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  answer(path: string): { status: number; body: string } {
    this.asked.push(path);
    if (this.instead) return this.instead;
    if (path === '/realms/msp/.well-known/openid-configuration') {
      const document = {
        issuer: this.url,
        jwks_uri: `${this.url}/keys`,
        authorization_endpoint: `${this.url}/auth`,
        token_endpoint: `${this.url}/token`,
        userinfo_endpoint: `${this.url}/userinfo`,
        ...this.document,
      };
      return { status: 200, body: JSON.stringify(document) };
    }
    const keys = this.keys.map(({ published }) => published);
    return path === '/realms/msp/keys'
      ? { status: 200, body: this.page ?? JSON.stringify({ keys }) }
      : { status: 404, body: '{}' };
  }
}
