import { once } from 'node:events';
import { connect } from 'node:net';
import supertest from 'supertest';
import { expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../../src/platform/config/config.ts';
import { User } from '../../cli/user.ts';
import { selfSigned } from '../../unit/platform/webhook/web-server.ts';
import { freePort } from '../alerts/alertmanager.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';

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

it.each([
  ['a key of another certificate', first.cert + renewed.key, 'must have the key of the certificate'],
  ['no certificate', first.key, 'must have a certificate'],
  ['a missing file', null, 'cannot be read by the user of the service'],
])('does not start with %s', (_, content, problem) => {
  using user = new User();
  const file = content === null ? `${user.home}/missing` : user.file('pem', content);
  expect(readConfig({ UMPIRE_TLS_CERT_FILE: file })).toEqual({
    ok: false,
    problems: [expect.stringContaining(problem)],
  });
});
