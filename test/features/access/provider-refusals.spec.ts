import supertest from 'supertest';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { startApp, TestClock, type TestApp } from '../app.ts';
import { TestIssuer } from './issuer.ts';
import { cookieOf } from './signed-in.ts';

const SECRET = 'of-the-dashboard';

describe('when the identity provider refuses a sign-in to the dashboard', () => {
  const clock = new TestClock();
  let issuer: TestIssuer;
  let app: TestApp;
  beforeAll(async () => {
    issuer = await TestIssuer.start(clock);
    issuer.document = { scopes_supported: ['openid', 'profile', 'groups'] };
    issuer.user = { sub: 'ada', groups: ['noc'] };
    const config = issuer.config([{ group: 'noc', scopes: ['read'], customerId: null }]);
    app = await startApp({ clock, config: { oidc: { ...config, clientSecret: new Secret(SECRET) } } });
  });
  beforeEach(() => {
    issuer.grants = null;
    issuer.refusal = null;
    issuer.scopes.length = 0;
  });
  afterAll(() => Promise.all([app.close(), issuer.close()]));

  /** Follows the redirects as a browser does, until one leads to a page. */
  const signIn = async (meddle = (back: string): string => back) => {
    const before = app.logged().length;
    let answer = await supertest(app.url).get('/session/login?to=/jobs').expect(302);
    for (let round = 0; round < 5 && answer.headers['location']?.startsWith(issuer.url); round++) {
      const back = (await fetch(answer.headers['location'], { redirect: 'manual' })).headers.get('location') ?? '';
      answer = await supertest(meddle(back)).get('').set('Cookie', cookieOf(answer, 'umpire_sign_in')).expect(302);
    }
    const [, told] = cookieOf(answer, 'umpire_refusal').split('=');
    return {
      at: answer.headers['location'],
      isSignedIn: cookieOf(answer) !== '',
      told: told ? (JSON.parse(decodeURIComponent(told)) as { said: string }) : null,
      logged: app.logged().slice(before),
    };
  };

  it('asks again without the scope groups, which Keycloak lists although the client lacks it', async () => {
    issuer.grants = ['openid', 'profile'];
    expect(await signIn()).toMatchObject({ at: '/jobs', isSignedIn: true, told: null });
    expect(issuer.scopes).toEqual(['openid profile groups', 'openid profile']);
  });

  it('keeps asking for the groups in later sign-ins, because anybody can claim such a refusal', async () => {
    issuer.grants = ['openid', 'profile'];
    await signIn();
    issuer.grants = null;
    expect(await signIn()).toMatchObject({ at: '/jobs', isSignedIn: true });
    expect(issuer.scopes.slice(2)).toEqual(['openid profile groups']);
  });

  it('asks again only once, and then names the scopes', async () => {
    issuer.grants = ['openid'];
    expect(await signIn()).toMatchObject({
      at: '/jobs#failed=sign_in_refused',
      isSignedIn: false,
      told: { said: 'invalid_scope: Invalid scopes: openid profile', kind: 'scope' },
    });
    expect(issuer.scopes).toHaveLength(2);
  });

  it.each([
    ['auth', 'access_denied', 'User is not assigned to the client application.', 'account', 'this account'],
    ['auth', 'temporarily_unavailable', 'authentication_expired', 'passing', 'Try again'],
    ['auth', 'constructor', 'Unheard of', 'other', 'redirect URI'],
    ['token', 'unauthorized_client', 'Invalid client or Invalid client credentials', 'client', 'its secret'],
  ] as const)('tells the person and the log that %s answered %s', async (at, error, description, kind, remedy) => {
    issuer.refusal = { at, error, error_description: description };
    const { logged, ...result } = await signIn();
    const said = `${error}: ${description}`;
    expect(result).toEqual({ at: '/jobs#failed=sign_in_refused', isSignedIn: false, told: { said, kind } });
    expect(logged).toContain(said);
    expect(logged).toContain(remedy);
    expect(issuer.scopes).toHaveLength(1);
  });

  it('keeps one short line of the error, without the secret', async () => {
    const description = `Wrong ${SECRET}\r\n\u001b[2J\u202e${'😀'.repeat(5_000)}`;
    issuer.refusal = { at: 'token', error: 'invalid_client', error_description: description };
    const { told, logged } = await signIn();
    expect(told?.said).toMatch(/^invalid_client: Wrong \[secret\] \[2J (😀){200,300}…$/u);
    // Browsers drop a longer cookie.
    expect(encodeURIComponent(JSON.stringify(told)).length).toBeLessThan(4_000);
    expect(logged).not.toContain(SECRET);
  });

  it('repeats nothing from a link that does not belong to this sign-in', async () => {
    issuer.refusal = { at: 'auth', error: 'invalid_scope', error_description: 'Call this number' };
    const { at, told, logged } = await signIn((back) => back.replace('state=', '$&x'));
    expect([at, told, logged.includes('Call this')]).toEqual(['/jobs#failed=sign_in_expired', null, false]);
    expect(issuer.scopes).toHaveLength(1);
  });

  it('shows the error as text in Chromium, with its remedy', { tags: ['chromium', 'thorough'] }, async () => {
    await using browser = await launchBrowser();
    const visitor = await Visitor.of(browser, app.url);
    issuer.refusal = { at: 'auth', error: 'access_denied', error_description: '<b>Not</b> assigned' };
    await visitor.page.goto(app.url);
    await visitor.click(/^Continue with/);
    await visitor.sees('access_denied: <b>Not</b> assigned');
    await visitor.sees('let this account use Umpire');
    issuer.refusal = null;
    issuer.grants = ['openid', 'profile'];
    await visitor.click(/^Continue with/);
    await expect
      .poll(() => visitor.page.context().cookies())
      .toContainEqual(expect.objectContaining({ name: 'umpire_session' }));
  });
});
