import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { TestIssuer } from '../access/issuer.ts';
import { ADMIN_TOKEN, startApp, TestClock, type TestApp } from '../app.ts';

describe('signing in with the umpire command', () => {
  let app: TestApp;
  let issuer: TestIssuer;
  const grants: string[] = [];
  /** The endpoints of the device flow (RFC 8628). Like Dex, it signs its tokens without a type. */
  const provider = createServer((request, response) => {
    const answer = async (form: URLSearchParams): Promise<[number, object]> => {
      if (form.get('client_id') !== 'umpire') return [401, { error: 'invalid_client' }];
      if (request.url === '/device')
        return [
          200,
          {
            device_code: 'd',
            user_code: 'WDJB-MJHT',
            verification_uri: 'https://login.example/device',
            expires_in: 60,
            interval: 0.05,
          },
        ];
      grants.push(form.get('refresh_token') ?? form.get('device_code') ?? '');
      if (grants.length === 1) return [400, { error: 'authorization_pending' }];
      const token = await issuer.token('anna', ['noc'], { header: { typ: undefined } });
      return [
        200,
        {
          access_token: 'opaque',
          id_token: token,
          refresh_token: `r${grants.length}`,
          expires_in: grants.length === 2 ? 1 : 300,
        },
      ];
    };
    void text(request).then(async (body) => {
      const [status, json] = await answer(new URLSearchParams(body));
      response.writeHead(status).end(JSON.stringify(json));
    });
  });

  beforeAll(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    await new Promise<void>((resolve) => provider.listen(0, '127.0.0.1', resolve));
    const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
    issuer.document = { device_authorization_endpoint: `${url}/device`, token_endpoint: `${url}/token` };
    app = await startApp({
      clock,
      config: { oidc: issuer.config([{ group: 'noc', scopes: ['operate'], customerId: null }]) },
    });
  });
  afterAll(async () => {
    provider.close().closeAllConnections();
    await Promise.all([app.close(), issuer.close()]);
  });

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
    [[], 'it must be an object'],
    [{ contexts: { own: { token: 'x' } } }, 'contexts.own.url must be a text'],
    [{ contexts: { own: { url: 'x', sso: null } } }, 'contexts.own.sso must be an object'],
  ])('names the mistake in the settings %j', async (settings, mistake) => {
    using user = new User();
    mkdirSync(dirname(settingsOf(user)), { recursive: true });
    user.file('.config/umpire/config.json', JSON.stringify(settings));
    expect(await user.run('whoami')).toMatchObject({ exitCode: 2, err: expect.stringContaining(mistake) });
  });

  it('signs in at the identity provider, and renews the token once for all requests', async () => {
    using user = new User();
    expect(await user.run('login', app.url, '--sso')).toMatchObject({
      exitCode: 0,
      err: expect.stringContaining('WDJB-MJHT'),
      out: expect.stringContaining('as anna'),
    });
    expect((await user.run('status')).exitCode).toBe(0);
    expect((await user.run('whoami')).exitCode).toBe(0);
    expect(grants).toEqual(['d', 'd', 'r2']);
  });
});
