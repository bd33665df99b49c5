import { createHmac } from 'node:crypto';
import { exportSPKI, importJWK, type CryptoKey } from 'jose';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN, GENEROUS, startApp, TestClock, type TestApp } from '../app.ts';
import { TestIssuer, type Wishes } from './issuer.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';

const CUSTOMER = '01900000-0000-7000-8000-00000000000c';
const MAPPING = [
  { group: 'noc', scopes: ['read'], customerId: null },
  { group: 'engineers', scopes: ['operate'], customerId: null },
  { group: 'admins', scopes: ['admin'], customerId: null },
  { group: 'bakery', scopes: ['read'], customerId: CUSTOMER },
  { group: 'bakery-admins', scopes: ['admin'], customerId: CUSTOMER },
  { group: 'mill', scopes: ['read'], customerId: '01900000-0000-7000-8000-00000000000d' },
] as const;

let issuer: TestIssuer;
let app: TestApp;
let clock: TestClock;

beforeEach(async () => {
  clock = new TestClock();
  issuer = await TestIssuer.start(clock);
  app = await startApp({ clock, config: { access: { ...GENEROUS, lockAfter: 5 }, oidc: issuer.config(MAPPING) } });
});
afterEach(async () => {
  await app.close();
  await issuer.close();
});

const ask = (token: string, path = '/v1/customers') => app.as(token).get(path);
const refused = async (token: string, status = 401, code = 'token_invalid') =>
  expect((await ask(token).expect(status)).body).toMatchObject({ code });
const base64url = (text: string): string => Buffer.from(text).toString('base64url');

describe('a token of the identity provider', () => {
  it('grants what its groups are mapped to, alongside our own tokens', async () => {
    await ask(await issuer.token('anna', ['noc'])).expect(200);
    await ask(await issuer.token('anna', ['noc']), '/v1/tokens').expect(403);
    await ask(await issuer.token('boss', ['noc', 'admins', 'others']), '/v1/tokens').expect(200);
    await ask(await issuer.token('one', 'noc')).expect(200);
    await app.admin.get('/v1/customers').expect(200);
  });

  it('sees only one customer’s resources if its groups are mapped to that customer', async () => {
    await app.customer('Another');
    expect((await ask(await issuer.token('baker', ['bakery'])).expect(200)).body).toMatchObject({ items: [] });
  });

  it('grants nothing for unmapped groups or an ambiguous customer', async () => {
    await refused(await issuer.token('x', []), 403, 'oidc_no_group');
    await refused(await issuer.token('x', { noc: true }), 403, 'oidc_no_group');
    await refused(await issuer.token('x', undefined), 403, 'oidc_no_group');
    await refused(await issuer.token('x', ['bakery', 'mill']), 403, 'oidc_ambiguous');
    await refused(await issuer.token('x', ['bakery', 'noc']), 403, 'oidc_ambiguous');
    await ask(await issuer.token('x', ['bakery', 'bakery-admins']), '/v1/tokens').expect(200);
  });

  it('is recorded in the audit log with subject and issuer', async () => {
    const token = await issuer.token('boss', ['admins']);
    await app.as(token).post('/v1/customers').send({ name: 'Made by a person' }).expect(201);
    const { body } = await app.admin.get('/v1/audit/events?kind=customer.created').expect(200);
    expect(body).toMatchObject({
      items: [{ actor: { kind: 'token', issuer: issuer.url, subject: 'boss', remoteAddress: '127.0.0.1' } }],
    });
    const { actor } = (body as { items: { actor: { tokenId: string } }[] }).items[0] ?? expect.fail('no event');
    expect(actor.tokenId).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-8[0-9a-f]{3}-[0-9a-f]{12}$/);
  });

  it('is recorded under a readable name if it has one, which decides nothing', async () => {
    const signedIn = async (subject: string, claims: Wishes['claims']) =>
      app.as(await issuer.token(subject, ['admins'], { claims }));
    const meWith = async (claims: Wishes['claims']) => (await (await signedIn('00u1', claims)).get('/v1/me')).body;
    const nameless = await meWith({});
    expect(nameless).toMatchObject({ name: '00u1', userName: null });
    for (const [claims, userName] of [
      [{ preferred_username: 'jürgen', email: 'j@msp.example' }, 'jürgen'],
      [{ email: 'j@msp.example', name: 'Jürgen' }, 'j@msp.example'],
      [{ email: 'boss@msp.example', email_verified: false, name: 'Jürgen' }, 'Jürgen'],
      [{ preferred_username: 'anna (admin token)', email: 7, name: 'anna\u202e' }, null],
      [{ preferred_username: '00u1' }, null],
    ] as const)
      expect(await meWith(claims)).toEqual({ ...nameless, userName });

    const anna = await signedIn('00u1', { preferred_username: 'anna' });
    const by = { subject: '00u1', userName: 'anna' };
    await anna.post('/v1/customers').send({ name: 'Made by Anna' }).expect(201);
    expect((await app.admin.get('/v1/audit/events?kind=customer.created')).body.items).toMatchObject([{ actor: by }]);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('audit', '--kind', 'customer.created')).out).toContain('anna (00u1)');
    expect((await anna.post('/v1/freeze').send({ reason: 'a test' })).body).toMatchObject({ by });

    await app.admin.post('/v1/refused-subjects').send({ subject: '00u1', reason: 'has left' }).expect(201);
    await (await signedIn('00u1', { preferred_username: 'renamed' })).get('/v1/me').expect(403);
    await (await signedIn('00u2', { preferred_username: 'anna' })).get('/v1/me').expect(200);
  });

  it.each(['ES256', 'EdDSA'])('may be signed with %s', async (alg) => {
    const key = await TestIssuer.key(alg);
    issuer.keys = [key];
    await ask(await issuer.token('anna', ['noc'], { with: key })).expect(200);
  });

  it('is accepted at once with a new key, and soon refused with a withdrawn one', async () => {
    const before = issuer.keys[0];
    await ask(await issuer.token('anna', ['noc'])).expect(200);
    const after = await TestIssuer.key('RS256');
    issuer.keys = [after];
    // An unknown key triggers a fetch, but not every time.
    await refused(await issuer.token('anna', ['noc'], { with: after }));
    expect(issuer.asked.filter((path) => path.endsWith('/keys'))).toHaveLength(1);
    await ask(await issuer.token('anna', ['noc'], before ? { with: before } : {})).expect(200);
  });
});

describe('a hostile token', () => {
  const hostile: [string, Wishes][] = [
    ['of another audience', { claims: { aud: 'wiki' } }],
    ['of no audience', { claims: { aud: undefined as unknown as string } }],
    ['of another issuer', { claims: { iss: 'https://evil.example' } }],
    ['of the issuer with a slash', { claims: { iss: 'http://127.0.0.1/' } }],
    ['that counts later', { claims: { nbf: 1_795_341_600 + 3_600 } }],
    ['of the future', { claims: { iat: 1_795_341_600 + 3_600, exp: 1_795_341_600 + 7_200 } }],
    ['without an end', { claims: { exp: undefined as unknown as number } }],
    ['without a subject', { claims: { sub: undefined as unknown as string } }],
    ['of an empty subject', { claims: { sub: '' } }],
    ['that lives for weeks', { expiresIn: 14 * 86_400 }],
    ['that is a logout token', { header: { typ: 'logout+jwt' } }],
    ['that is a logout token without a type', { header: { typ: undefined }, claims: { events: {} } }],
    ['of a key that is none', { header: { kid: 'another' } }],
    ['of a path for a key', { header: { kid: '../../../../etc/passwd' } }],
    ['of SQL for a key', { header: { kid: "' OR 1=1 --" } }],
  ];
  it('with any of these claims or headers is refused, and a valid one still works', async () => {
    for (const [what, wishes] of hostile) {
      const { status, body } = await ask(await issuer.token('boss', ['admins'], wishes));
      expect({ status, body }, what).toMatchObject({ status: 401, body: { code: 'token_invalid' } });
      await ask(await issuer.token('boss', ['admins'])).expect(200);
    }
  });

  it('signed with its own key is refused, even if it brings that key along', async () => {
    const own = await TestIssuer.key('RS256', issuer.keys[0]?.kid);
    await refused(await issuer.token('boss', ['admins'], { with: own }));
    await refused(await issuer.token('boss', ['admins'], { with: own, header: { jwk: own.published } }));
    await refused(await issuer.token('boss', ['admins'], { with: own, header: { jku: 'http://127.0.0.1:1/keys' } }));
  });

  it('without a signature is refused', async () => {
    const [, payload = ''] = (await issuer.token('boss', ['admins'])).split('.');
    for (const alg of ['none', 'None', 'nOnE']) {
      await refused(`${base64url(JSON.stringify({ alg, typ: 'JWT' }))}.${payload}.`);
    }
  });

  it('signed with HS256 and the public key as its secret is refused', async () => {
    const [key] = issuer.keys;
    const spki = await exportSPKI(
      (await importJWK({ ...key?.published }, 'RS256', { extractable: true })) as CryptoKey,
    );
    const [, payload = ''] = (await issuer.token('boss', ['admins'])).split('.');
    for (const secret of [spki, spki.trim(), JSON.stringify(key?.published)]) {
      const signed = `${base64url(JSON.stringify({ alg: 'HS256', typ: 'JWT', kid: key?.kid }))}.${payload}`;
      await refused(`${signed}.${createHmac('sha256', secret).update(signed).digest('base64url')}`);
      app.clock.advance(HOUR_MS);
    }
  });

  it('with a modified claim is refused', async () => {
    const [header, payload = '', signature] = (await issuer.token('anna', ['noc'])).split('.');
    const changed = Buffer.from(payload, 'base64url').toString().replace('noc', 'admins');
    await refused(`${header}.${base64url(changed)}.${signature}`);
  });

  it('that is huge is refused cheaply', async () => {
    const huge = await issuer.token(
      'boss',
      Array.from({ length: 4_000 }, (_, number) => `group-${number}`),
    );
    expect(huge.length).toBeGreaterThan(64 * 1024);
    expect((await ask(huge).expect(431)).body).toMatchObject({ code: 'head_too_large' });
  });

  it('is refused once it has been expired for half a minute', async () => {
    const token = await issuer.token('anna', ['noc'], { expiresIn: 60 });
    app.clock.advance(89 * SECOND_MS);
    await ask(token).expect(200);
    app.clock.advance(2 * SECOND_MS);
    await refused(token, 401, 'token_expired');
  });

  it('does not count as a guess, and a lockout does not block a new valid one', async () => {
    for (let number = 0; number < 10; number += 1)
      await refused(await issuer.token('boss', ['admins'], { claims: { aud: `wiki-${number}` } }));
    for (let number = 0; number < 5; number += 1) await refused(`ump_guess_${number}`);
    await refused('ump_guess_5', 429, 'locked_out');
    await ask(await issuer.token('anna', ['noc'])).expect(200);
  });
});

describe('an unavailable identity provider', () => {
  it('delays its tokens by seconds at most when it hangs, and our own not at all', async () => {
    issuer.isHung = true;
    const begun = unhinderedMs();
    const waiting = refused(await issuer.token('anna', ['noc']), 503, 'oidc_unavailable');
    await app.admin.get('/v1/customers').expect(200);
    expect(unhinderedMs() - begun).toBeLessThan(3_000);
    await waiting;
    expect(unhinderedMs() - begun).toBeLessThan(9_000);
  });

  it('does not prevent the service from starting or accepting our own tokens', async () => {
    issuer.instead = { status: 500, body: '' };
    await refused(await issuer.token('anna', ['noc']), 503, 'oidc_unavailable');
    await app.admin.get('/v1/customers').expect(200);
    // It is not contacted again at once, however many requests arrive.
    for (let request = 0; request < 5; request += 1)
      await refused(await issuer.token(`anna-${request}`, ['noc']), 503, 'oidc_unavailable');
    expect(issuer.asked).toHaveLength(1);
  });

  it('includes one that serves a web page instead of its keys', async () => {
    issuer.page = '<html><title>Down for maintenance</title></html>';
    await refused(await issuer.token('anna', ['noc']), 503, 'oidc_unavailable');
  });

  it('does not matter once its keys are cached', async () => {
    await ask(await issuer.token('anna', ['noc'])).expect(200);
    issuer.instead = { status: 500, body: '' };
    app.clock.advance(MINUTE_MS);
    await ask(await issuer.token('bert', ['noc'])).expect(200);
  });

  it.each([
    ['another issuer', { issuer: 'https://evil.example' }],
    ['keys without TLS', { jwks_uri: 'http://192.0.2.1/keys' }],
    ['keys in a file', { jwks_uri: 'file:///etc/passwd' }],
    ['no keys', { jwks_uri: undefined }],
  ])('or one that advertises %s is not trusted', async (_, document) => {
    issuer.document = document;
    await refused(await issuer.token('anna', ['noc']), 503, 'oidc_unavailable');
  });
});
