import supertest from 'supertest';
import { expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, TestClock, type Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { TestIssuer } from './issuer.ts';
import { cookieOf, pageWith, sessionOf } from './signed-in.ts';

onEachDatabase('browser sessions', (start) => {
  const clock = new TestClock();
  const issuer = forAllTests(() => TestIssuer.start(clock));
  const app = forAllTests(() => {
    const oidc = { ...issuer.config([{ group: 'noc', scopes: ['operate'], customerId: null }]), clientId: 'dashboard' };
    return start({ clock, config: { oidc } });
  });

  const signedIn = async (agent: Agent): Promise<Agent> => pageWith(app.url, await sessionOf(agent));
  const isEnded = (page: Agent) => page.get('/v1/me').expect(401, /session_ended/);

  /** Follows the redirects as a browser does. @param meddle changes the address to which the provider sends it back */
  const throughProvider = async (to: string, meddle = (back: string): string => back) => {
    const left = await supertest(app.url).get('/session/login').query({ to }).expect(302);
    const back = (await fetch(left.headers['location'] ?? '', { redirect: 'manual' })).headers.get('location') ?? '';
    const answer = await supertest(meddle(back)).get('').set('Cookie', cookieOf(left, 'umpire_sign_in')).expect(302);
    return { at: answer.headers['location'], cookie: cookieOf(answer) };
  };

  it('hides the cookie from scripts and other sites, and neither stores nor logs it', async () => {
    const answer = await app.as(ADMIN_TOKEN).post('/session').expect(204);
    expect(answer.headers['set-cookie']?.[0]).toMatch(/; Max-Age=43200; Path=\/; .*HttpOnly; SameSite=Strict$/);
    const secret = cookieOf(answer).split('=')[1] ?? '';
    await pageWith(app.url, cookieOf(answer)).get('/v1/me').expect(200);
    expect([secret.length, app.stored().includes(secret), app.logged().includes(secret)]).toEqual([64, false, false]);
    const overTls = await app.admin.post('/session').set('Origin', 'https://umpire.example');
    expect(overTls.headers['set-cookie']?.[0]).toContain('Secure');
  });

  it('refuses a change that does not prove its origin, and a read from a sibling site', async () => {
    const cookie = await sessionOf(app.admin);
    const bare = supertest.agent(app.url).set('Cookie', cookie);
    await bare.get('/v1/customers').expect(200);
    await bare
      .get('/v1/customers')
      .set('Sec-Fetch-Site', 'same-site')
      .expect(403, /cross_site/);
    await bare
      .post('/v1/customers')
      .send({ name: 'Forged' })
      .expect(403, /cross_site/);
    await pageWith(app.url, cookie, 'null')
      .delete('/session')
      .expect(403, /cross_site/);
  });

  it('ends with signing out, and after 12 hours, which it cannot extend', async () => {
    const one = await signedIn(app.admin);
    const two = await signedIn(app.admin);
    await one.delete('/session').expect(204);
    await isEnded(one);
    await two.post('/session').expect(401);
    await two.get('/v1/me').expect(200);
    clock.advance(12 * HOUR_MS);
    await isEnded(two);
  });

  it('ends when its token is revoked, rotated or expires', async () => {
    const expiresAt = new Date(clock.now() + HOUR_MS).toISOString();
    const revoked = await app.tokenFor({ scopes: ['read'] });
    const rotated = await app.tokenFor({ scopes: ['read'] });
    const expiring = await app.tokenFor({ scopes: ['read'], expiresAt });
    const pages = await Promise.all([revoked, rotated, expiring].map(({ agent }) => signedIn(agent)));
    for (const page of pages) await page.get('/v1/me').expect(200);
    await app.admin.delete(`/v1/tokens/${revoked.id}`).set('If-Match', '*').expect(204);
    await app.admin.post(`/v1/tokens/${rotated.id}/rotate`).send({ overlapMinutes: 1 }).expect(200);
    clock.advance(HOUR_MS);
    for (const page of pages) await isEnded(page);
  });

  const linkOf = async (agent: Agent): Promise<string> => (await agent.post('/session/links').expect(200)).body.code;
  const useLink = (code: string, origin = app.url) =>
    app.nobody.post('/session/by-link').set('Origin', origin).send({ code });

  it('lets one browser in by a link, whose code is no cookie and is neither stored nor logged', async () => {
    const reader = await app.tokenFor({ scopes: ['read'] });
    const code = await linkOf(reader.agent);
    await isEnded(pageWith(app.url, `umpire_session=${code}`));
    await useLink(code, 'http://127.0.0.1:1').expect(403, /cross_site/);
    const answers = await Promise.all([1, 2, 3].map(() => useLink(code)));
    expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([204, 401, 401]);
    const cookie = answers.map((answer) => cookieOf(answer)).join('');
    await useLink(cookie.split('=')[1] ?? '').expect(401, /link_expired/);
    clock.advance(HOUR_MS);
    const page = pageWith(app.url, cookie);
    expect((await page.get('/v1/me').expect(200)).body).toMatchObject({ id: reader.id, scopes: ['read'] });
    await page.post('/session/links').expect(401);
    expect([app.stored().includes(code), app.logged().includes(code)]).toEqual([false, false]);
  });

  it('records who has made a link and that it was used, once and without its code', async () => {
    const customerId = await app.customer('Linked');
    const { id: tokenId, agent } = await app.tokenFor({ scopes: ['read'], customerId });
    const code = await linkOf(agent);
    for (const status of [204, 401]) await useLink(code).expect(status);
    const { body, text } = await app.admin.get(`/v1/audit/events?tokenId=${tokenId}`).expect(200);
    const event = {
      customerId,
      actor: { tokenId, remoteAddress: '127.0.0.1' },
      data: { link: body.items[0]?.data.link },
    };
    expect(body.items).toMatchObject(['used', 'created'].map((what) => ({ kind: `sign-in-link.${what}`, ...event })));
    expect(text).not.toContain(code);
  });

  it('ends a link after ten minutes, and with its token', async () => {
    const revoked = await app.tokenFor({ scopes: ['read'] });
    const ofRevoked = await linkOf(revoked.agent);
    const inTime = await linkOf(app.admin);
    const late = await linkOf(app.admin);
    await app.admin.delete(`/v1/tokens/${revoked.id}`).set('If-Match', '*').expect(204);
    await useLink(ofRevoked).expect(401, /link_expired/);
    clock.advance(10 * MINUTE_MS - 1);
    await useLink(inTime).expect(204);
    clock.advance(1);
    await useLink(late).expect(401, /link_expired/);
  });

  it('takes a name only from the holder of the first admin token, and marks it', async () => {
    const namesOf = async (token: string, name: string): Promise<string[]> => {
      const agent = app.as(token).set('Umpire-User', new URLSearchParams({ name }).toString());
      const page = pageWith(app.url, cookieOf(await useLink(await linkOf(agent))));
      return Promise.all([agent, page].map(async (one) => (await one.get('/v1/me')).body.name));
    };
    const { token } = await app.tokenFor({ scopes: ['admin'] });
    expect(await namesOf(ADMIN_TOKEN, 'jürgen')).toEqual(['jürgen (admin token)', 'jürgen (admin token)']);
    expect(await namesOf(ADMIN_TOKEN, 'anna\u202e')).toEqual(['boot', 'boot']);
    expect(await namesOf(token, 'anna')).toEqual(['of a test', 'of a test']);
    expect(await namesOf(await issuer.token('ada', ['noc']), 'anna')).toEqual(['ada', 'ada']);
  });

  it('gives no other token the name of a colleague, or the mark of the first admin token', async () => {
    const create = (name: string, more = {}) => app.admin.post('/v1/tokens').send({ name, scopes: ['read'], ...more });
    const customerId = await app.customer('Bakery');
    await create('Bob', { customerId }).expect(201);
    await create('Bob', { colleague: true }).expect(201);
    for (const more of [{}, { colleague: true }, { customerId }])
      await create('BOB', more).expect(409, /token_name_taken/);
    await create('anna (Admin Token)').expect(409, /token_name_taken/);
  });

  it('returns from the identity provider to the requested page, as the same person as with a token', async () => {
    const wishes = { claims: { preferred_username: 'Ada L.' } };
    issuer.user = { sub: 'ada', groups: ['noc'], wishes };
    const { at, cookie } = await throughProvider('/alerts/1?x=%20y');
    expect(at).toBe('/alerts/1?x=%20y');
    const page = pageWith(app.url, cookie);
    const { body } = await app.as(await issuer.token('ada', ['noc'], wishes)).get('/v1/me');
    expect(body).toMatchObject({ name: 'ada', userName: 'Ada L.' });
    await page.get('/v1/me').expect(200, body);
    clock.advance(6 * MINUTE_MS);
    await isEnded(page);
  });

  it('asks for the groups if the ID token has none, and believes them only about the same person', async () => {
    issuer.user = { sub: 'ada', groups: [] };
    issuer.userInfo = { sub: 'ada', groups: ['noc'] };
    expect((await throughProvider('/jobs')).at).toBe('/jobs');
    issuer.userInfo = { sub: 'bob', groups: ['noc'] };
    expect((await throughProvider('/jobs')).at).toBe('/jobs#failed=oidc_no_group');
  });

  it('stops working when the person is blocked', async () => {
    issuer.user = { sub: 'eve', groups: ['noc'] };
    const page = pageWith(app.url, (await throughProvider('/')).cookie);
    await app.admin.post('/v1/refused-subjects').send({ subject: 'eve', reason: 'left' }).expect(201);
    await page.get('/v1/me').expect(403, /subject_refused/);
  });

  it.each(['//other.example', '/\\other.example', '/\t/other.example', 'https://other.example', 'alerts'])(
    'never sends the browser on to %j',
    async (to) => {
      issuer.user = { sub: 'ada', groups: ['noc'] };
      expect((await throughProvider(to)).at).toBe('/');
    },
  );

  it.each([
    ['another state', { sub: 'ada', groups: ['noc'] }, /state=/, 'sign_in_expired'],
    ['another code', { sub: 'ada', groups: ['noc'] }, /code=/, 'sign_in_refused'],
    ['a refusal', null, /$^/, 'sign_in_refused'],
    ['no group', { sub: 'ada', groups: ['sales'] }, /$^/, 'oidc_no_group'],
    ['another nonce', { sub: 'ada', groups: ['noc'], wishes: { claims: { nonce: 'old' } } }, /$^/, 'token_invalid'],
    ['another client', { sub: 'ada', groups: ['noc'], wishes: { claims: { aud: 'wiki' } } }, /$^/, 'token_invalid'],
  ])('opens no session after %s', async (_, user, part, code) => {
    issuer.user = user;
    expect(await throughProvider('/jobs', (back) => back.replace(part, '$&x'))).toEqual({
      at: `/jobs#failed=${code}`,
      cookie: '',
    });
  });
});
