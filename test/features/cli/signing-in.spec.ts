/** @module-tag thorough */
import { chmodSync, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { AuditEventPage } from '../../../client/umpire.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { User } from '../../cli/user.ts';
import { TestIssuer } from '../access/issuer.ts';
import { ADMIN_TOKEN, startApp, TestClock, type TestApp } from '../app.ts';
import { DeviceProvider, DIALECTS } from './device-providers.ts';

describe('signing in with the umpire command', () => {
  let app: TestApp;
  let issuer: TestIssuer;
  const clock = new TestClock();

  beforeAll(async () => {
    issuer = await TestIssuer.start(clock);
    app = await startApp({ clock });
  });
  afterAll(() => Promise.all([app.close(), issuer.close()]));

  const settingsOf = ({ home }: User): string => join(home, '.config/umpire/config.json');

  it('asks for the token without showing it, and keeps it from other users', async () => {
    using user = new User();
    expect(await user.run('status')).toMatchObject({ exitCode: 3, err: expect.stringContaining('umpire login') });
    const login = user.type('login', `${app.url.replace('http://', '')}/docs/`);
    await login.answer(/Token:/, ADMIN_TOKEN);
    expect(await login.ended()).toMatchObject({ exitCode: 0, out: expect.not.stringContaining(ADMIN_TOKEN) });
    expect(statSync(settingsOf(user)).mode & 0o777).toBe(0o600);
    expect((await user.run('whoami')).out).toContain(`at ${app.url}, with the scope admin`);
  });

  it('switches between contexts, and never sends a stored token to another address', async () => {
    using user = new User();
    expect((await user.feed('ump_wrong', 'login', app.url)).exitCode).toBe(3);
    await user.feed(`"${ADMIN_TOKEN}"\r\n`, 'login', app.url, '--context', 'boss');
    await user.feed((await app.tokenFor({ scopes: ['read'] })).token, 'login', app.url, '--context', 'reader');
    expect(await user.json('whoami', '--context', 'boss')).toMatchObject({ scopes: ['admin'] });
    expect(await user.run('freeze', 'x')).toMatchObject({ exitCode: 1, err: expect.stringContaining('scope "admin"') });
    expect((await user.run('context', 'boss')).out).toMatch(/^\* +boss/m);
    expect((await user.run('context', 'nobody')).exitCode).toBe(2);
    await user.run('logout');
    expect(readFileSync(settingsOf(user), 'utf8')).not.toContain(ADMIN_TOKEN);
    user.env['UMPIRE_URL'] = issuer.url;
    expect(await user.json('whoami')).toMatchObject({ code: 'not_signed_in' });
  });

  it('takes the token from a command, and says when the service is away', async () => {
    using user = new User();
    await user.feed(ADMIN_TOKEN, 'login', app.url);
    const contexts = {
      pass: { url: app.url, tokenCommand: `cat ${user.file('secret', `${ADMIN_TOKEN}\nnotes\n`)}` },
      away: { url: issuer.url, token: 'x' },
    };
    user.file('.config/umpire/config.json', JSON.stringify({ current: 'pass', contexts }));
    expect((await user.run('whoami')).exitCode).toBe(0);
    expect(await user.run('whoami', '--context', 'away')).toMatchObject({
      exitCode: 3,
      err: expect.stringContaining('votes continue'),
    });
  });

  it.each([
    [[], 'cannot be read: Invalid input: expected object, received array.'],
    [{ contexts: { own: { token: 'x' } } }, 'contexts.own.url: Invalid input: expected string'],
    [{ contexts: { own: { url: 'x', sso: null } } }, 'contexts.own.sso: Invalid input: expected object'],
  ])('names the mistake in the settings %j', async (settings, mistake) => {
    using user = new User();
    mkdirSync(dirname(settingsOf(user)), { recursive: true });
    user.file('.config/umpire/config.json', JSON.stringify(settings));
    expect(await user.run('whoami')).toMatchObject({ exitCode: 2, err: expect.stringContaining(mistake) });
  });

  it.each(Object.entries(DIALECTS))(
    'signs in at %s, and renews the token once for all requests',
    async (_, dialect) => {
      using provider = await DeviceProvider.start(issuer, dialect);
      using user = new User();
      const mapping = ['noc', 'msp.example'].map((group) => ({ group, scopes: ['read'] as const, customerId: null }));
      const service = await startApp({ clock, config: { oidc: { ...issuer.config(mapping), ...dialect.settings } } });
      onTestFinished(() => service.close());
      expect(await user.run('login', service.url, '--sso')).toMatchObject({
        exitCode: 0,
        err: expect.stringContaining('Open https://login.example/device and confirm the code WDJB-MJHT'),
        out: expect.stringContaining('as anna'),
      });
      expect((await user.run('status')).exitCode).toBe(0);
      expect((await user.run('whoami')).exitCode).toBe(0);
      expect(provider.shown).toEqual(['d', 'd', 'r2']);
      expect([...provider.parameters].some((name) => name.startsWith('code_'))).toBe(dialect.requiresPkce ?? false);
      expect((await service.nobody.get('/v1/sign-in')).text).not.toContain('of-the-dashboard');
    },
  );

  it.each([
    ['unauthorized_client', 'The flow is disabled for the client.', 'may use this kind of sign-in'],
    ['invalid_request', 'Missing parameter: nonce', '/manual/how-to/people'],
  ])('repeats the error %s of the provider in one short line, with a remedy', async (error, description, remedy) => {
    const refusal = { error, error_description: `${description}\r\n\u001b[2J${'x'.repeat(5_000)}` };
    using _ = await DeviceProvider.start(issuer, { lists: 'openid', refusal: null, groupsWith: '', error: refusal });
    using user = new User();
    const service = await startApp({ clock, config: { oidc: issuer.config([]) } });
    onTestFinished(() => service.close());
    const { exitCode, err } = await user.run('login', service.url, '--sso');
    expect(exitCode).toBe(3);
    expect(err).toContain(`${error}: ${description} [2Jxxx`);
    expect(err).toContain(remedy);
    expect(err.length).toBeLessThan(600);
  });

  it('adds a colleague, records each person by name, and removes the colleague', async () => {
    using anna = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN, SUDO_USER: 'anna' });
    using bob = new User({ SUDO_USER: 'anna' });
    const { out: welcome } = await anna.run('colleagues', 'add', 'Bob', '--may', 'admin');
    expect(welcome).toContain(`umpire login ${app.url}`);
    await bob.feed(/ump_\S+/.exec(welcome)?.[0] ?? '', 'login', app.url);
    await bob.run('api', 'POST', 'tokens', 'name=monitoring', 'scopes:=["read"]');
    const { items } = (await app.admin.get('/v1/audit/events?kind=token.created')).body as AuditEventPage;
    // Only root can have come through sudo.
    const account = process.getuid?.() === 0 ? 'anna' : userInfo().username;
    const creatorOf = (name: string) => items.find(({ data }) => data['name'] === name)?.actor;
    expect(creatorOf('Bob')).toMatchObject({ subject: `${account} (admin token)` });
    expect(creatorOf('monitoring')).toMatchObject({ tokenName: 'Bob' });
    expect(creatorOf('monitoring')).not.toHaveProperty('subject');
    expect((await anna.run('colleagues')).out).toMatch(/^NAME.*\nBob +admin +all +.+\n$/);
    expect((await anna.run('colleagues', 'remove', 'bob', '--yes')).out).toContain('Revoked monitoring.');
    expect((await bob.run('whoami')).exitCode).toBe(3);
  });

  it('revokes the tokens that a removed colleague could go on using, unless they are to be kept', async () => {
    const add = async (by: string, name: string): Promise<string> =>
      (
        await app
          .as(by)
          .post('/v1/tokens')
          .send({ name, scopes: ['admin'], colleague: true })
          .expect(201)
      ).body.token;
    const answersTo = (...tokens: string[]) =>
      Promise.all(tokens.map(async (token) => (await app.as(token).get('/v1/me')).status));
    const [carol, unrelated] = [await add(ADMIN_TOKEN, 'Carol'), await add(ADMIN_TOKEN, 'Unrelated')];
    const [dave, spare] = [await add(carol, 'Dave'), await add(carol, 'Spare')];
    const indirect = await add(spare, 'Indirect');
    using asDave = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: dave });
    expect((await asDave.run('colleagues', 'remove', 'carol')).err).toContain('--keep-tokens: Indirect, Spare\n');
    expect((await asDave.run('colleagues', 'remove', 'carol', '--yes')).out).toContain('stay valid: Dave.');
    expect(await answersTo(carol, spare, indirect, dave, unrelated)).toEqual([401, 401, 401, 200, 200]);
    const kept = await add(unrelated, 'Kept');
    await asDave.run('colleagues', 'remove', 'unrelated', '--keep-tokens', '--yes');
    expect(await answersTo(unrelated, kept)).toEqual([401, 200]);
  });

  it('sends no token to another machine without TLS, unless that is asked for', async () => {
    // The preloaded file makes the name lead to this machine.
    const url = app.url.replace('127.0.0.1', 'umpire.invalid');
    using user = new User();
    const resolver = `const dns = require('node:dns'), { lookup } = dns; dns.lookup = (_, ...rest) => lookup('127.0.0.1', ...rest);`;
    user.env['NODE_OPTIONS'] = `--require ${user.file('resolver.cjs', resolver)}`;
    const refused = { exitCode: 3, err: expect.stringContaining('has no TLS') };
    expect(await user.feed(ADMIN_TOKEN, 'login', url)).toMatchObject(refused);
    using script = new User({ ...user.env, UMPIRE_URL: url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await script.run('whoami')).toMatchObject(refused);
    script.env['UMPIRE_INSECURE'] = 'true';
    expect((await script.run('whoami')).exitCode).toBe(0);
    expect((await user.feed(ADMIN_TOKEN, 'login', url, '--insecure')).exitCode).toBe(0);
    expect((await user.run('whoami')).exitCode).toBe(0);
  });

  it('signs in with the admin token of its environment only in the container', async () => {
    const settings = { UMPIRE_ADMIN_TOKEN: ADMIN_TOKEN, UMPIRE_LISTEN: `0.0.0.0:${new URL(app.url).port}` };
    using outside = new User(settings);
    using inside = new User({ ...settings, UMPIRE_IN_CONTAINER: 'yes' });
    expect((await outside.run('whoami')).exitCode).toBe(3);
    expect((await inside.run('whoami')).out).toContain(`at ${app.url}, with the scope admin`);
    inside.env['UMPIRE_URL'] = app.url.replace('127.0.0.1', 'localhost');
    expect(await inside.run('whoami')).toMatchObject({ exitCode: 3, err: expect.stringContaining('not signed in') });
  });

  it('does not send anybody in the container to sudo', async () => {
    using user = new User({ UMPIRE_IN_CONTAINER: 'yes' });
    expect((await user.run('status')).err).toMatch(/^(?!.*sudo).*Run "umpire login", and paste the admin token/);
    expect((await user.run('tls', '--off')).err).toMatch(/^(?!.*sudo).*In a container, set UMPIRE_TLS_CERT_FILE/);
  });

  it('prints a link, and the line that makes it work on another machine', async () => {
    using user = new User({
      UMPIRE_URL: app.url,
      UMPIRE_TOKEN: ADMIN_TOKEN,
      SSH_CONNECTION: '192.0.2.9 50000 192.0.2.1 2222',
    });
    const { port } = new URL(app.url);
    expect(await user.run('open')).toMatchObject({
      out: expect.stringMatching(`^${app.url}/#link=[0-9a-f]{64}\n$`),
      err: expect.stringContaining(`ssh -N -L ${port}:127.0.0.1:${port} -p 2222 ${userInfo().username}@192.0.2.1\n`),
    });
  });

  it(
    'signs Chromium in once, and shows the secret to no log, Referer or list of arguments',
    { tags: ['chromium'] },
    async () => {
      using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
      await using browser = await launchBrowser();
      await app.customer('ACME');
      user.env['BROWSER'] = user.file('browser', '#!/bin/sh\nprintf %s "$*" >given.new; mv given.new given\n');
      chmodSync(user.env['BROWSER'], 0o700);
      const { out } = await user.type('open', 'ACME').ended();
      const [link = '', code = ''] = /\S+#link=(\w+)/.exec(out) ?? [];
      await expect.poll(() => existsSync(join(user.home, 'given'))).toBe(true);
      const file = readFileSync(join(user.home, 'given'), 'utf8');
      expect(statSync(file).mode & 0o777).toBe(0o600);

      const first = await Visitor.of(browser, app.url);
      const heads: string[] = [];
      app.umpire.app
        .getHttpServer()
        .prependListener('request', ({ url, rawHeaders }) => heads.push([url, ...rawHeaders].join()));
      await first.page.goto(pathToFileURL(file).href);
      await first.heading('ACME');
      expect(await first.page.evaluate('fetch("/v1/me").then((answer) => answer.json())')).toMatchObject({
        name: `${userInfo().username} (admin token)`,
      });
      expect(heads.join()).toContain('/session/by-link');
      expect([file, heads.join(), first.page.url(), app.logged()].filter((text) => text.includes(code))).toEqual([]);

      const second = await Visitor.of(browser, app.url);
      await second.page.goto(link);
      await second.sees('This link was already used');
      await second.sees('It prints a link that signs you in');
      // As if it were pasted into the tab that shows the sign-in page.
      await second.page.goto(link.replace(code, (await app.admin.post('/session/links')).body.code));
      await second.heading('ACME');
      expect([...first.faults, ...second.faults]).toEqual([]);
    },
  );
});
