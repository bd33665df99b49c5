import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import supertest from 'supertest';
import { expect, it, onTestFinished } from 'vitest';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { readConfig } from '../../../src/platform/config/config.ts';
import { User } from '../../cli/user.ts';
import { selfSigned, selfSignedFor } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, TestClock } from '../app.ts';
import { freePort } from '../../machine/free-port.ts';

/* `umpire tls` itself needs an installed service: test/e2e/install.spec.ts. */

const first = selfSigned('127.0.0.1');
const renewed = selfSigned('127.0.0.1');

it('answers over TLS, takes a renewed certificate without a restart, and keeps the old one until its key is there', async () => {
  using user = new User({ UMPIRE_TOKEN: ADMIN_TOKEN });
  const listen = { host: '127.0.0.1', port: await freePort() };
  const url = `https://127.0.0.1:${listen.port}`;
  const tls = { certFile: user.file('cert', first.cert), keyFile: user.file('key', first.key), listen };
  const app = await startApp({ config: { tls, publicUrl: url } });
  onTestFinished(() => app.close());
  const signIn = (ca: string) => supertest(url).post('/session').ca(ca).auth(ADMIN_TOKEN, { type: 'bearer' });

  await once(connect(listen).end('GET / HTTP/1.1\r\n\r\n').resume(), 'close');
  await signIn(first.cert)
    .expect(204)
    .expect('Set-Cookie', /Secure/);
  user.file('cert', renewed.cert);
  await signIn(first.cert).expect(204);
  expect(app.logged()).toContain('the earlier certificate stays in use');
  user.file('key', renewed.key);
  await signIn(renewed.cert).expect(204);
  await expect(signIn(first.cert)).rejects.toThrow(/certificate/);

  for (const address of [app.url, url]) {
    Object.assign(user.env, { UMPIRE_URL: address, NODE_EXTRA_CA_CERTS: tls.certFile });
    expect(await user.run('open')).toMatchObject({ exitCode: 0, out: expect.stringContaining(`${url}/#link=`) });
  }
});

it('opens one incident before its certificate expires, and resolves it after a renewal', async () => {
  using user = new User();
  const { validFromDate, validToDate } = new X509Certificate(first.cert);
  const clock = new TestClock();
  clock.advance(validFromDate.getTime() - clock.now());
  const listen = { host: '127.0.0.1', port: await freePort() };
  const tls = { certFile: user.file('cert', first.cert), keyFile: user.file('key', first.key), listen };
  const app = await startAlertsApp(startApp, { clock, config: { tls } });
  onTestFinished(() => app.close());
  const incidents = async () => (await app.admin.get('/v1/incidents?state=open').expect(200)).body.items as object[];
  const passHours = async (hours: number) => {
    clock.advance(hours * HOUR_MS);
    for (const seconds of [60, 300, 300]) await app.pass(seconds);
  };

  // It lasts 48 hours, and a program such as certbot would renew it after 32.
  await passHours(33);
  expect(await incidents()).toEqual([]);
  await passHours(6);
  expect(await app.alerts()).toMatchObject([{ rule: 'tls_ends_soon', subject: { kind: 'service' } }]);
  const what = `Umpire’s own TLS certificate is valid only until ${validToDate.toISOString().slice(0, 10)}.`;
  expect(await incidents()).toMatchObject([{ diagnosis: { cause: 'umpire_tls_ends_soon', what } }]);

  user.file('cert', 'half a renewal');
  await passHours(10);
  expect(await incidents()).toHaveLength(1);
  expect(app.notices.filter(({ event }) => event.startsWith('alert.'))).toMatchObject([{ event: 'alert.opened' }]);

  const longer = selfSignedFor(90, '127.0.0.1');
  user.file('cert', longer.cert);
  user.file('key', longer.key);
  await passHours(0);
  expect(await incidents()).toEqual([]);
});

it.each([
  ['a key of another certificate', first.cert + renewed.key, 'must have the key of the certificate'],
  ['no certificate', first.key, 'must have a certificate'],
  ['a missing file', null, "cannot be read by Umpire's user"],
])('does not start with %s', (_, content, problem) => {
  using user = new User();
  const file = content === null ? `${user.home}/missing` : user.file('pem', content);
  expect(readConfig({ UMPIRE_TLS_CERT_FILE: file })).toEqual({
    ok: false,
    problems: [expect.stringContaining(problem)],
  });
});
