import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { User } from '../../cli/user.ts';
import { selfSigned } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';

const certificate = selfSigned('127.0.0.1');
let app: TestApp;
beforeAll(async () => {
  app = await startApp();
  await app.admin.post('/v1/customers').send({ name: 'Bäckerei Öz' }).expect(201);
});
afterAll(() => app.close());

/** It never closes an idle connection, so a command that leaves an answer unread does not end. */
const listening = async (server: Server): Promise<number> => {
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
};

/** Like nginx with TLS, `gzip on` and a path of its own. */
const reverseProxy = async (damage = (bytes: Buffer) => bytes) => {
  const encodings = new Set<string | undefined>();
  const forward = async (asked: IncomingMessage, answer: ServerResponse) => {
    const { 'accept-encoding': encoding, ...headers } = asked.headers;
    encodings.add(encoding);
    const onward = request(app.url + asked.url?.replace('/umpire', ''), { method: asked.method, headers });
    const [reply] = (await once(asked.pipe(onward), 'response')) as [IncomingMessage];
    const { 'content-length': _, ...own } = reply.headers;
    const bytes = await buffer(reply);
    if (bytes.length === 0) answer.writeHead(reply.statusCode!, own).end();
    else answer.writeHead(reply.statusCode!, { ...own, 'content-encoding': 'gzip' }).end(damage(gzipSync(bytes)));
  };
  const port = await listening(createTlsServer(certificate, (asked, answer) => void forward(asked, answer)));
  return { url: `https://127.0.0.1:${port}/umpire`, port, encodings };
};

const trusting = (url: string, env = {}): User => {
  const user = new User({ UMPIRE_URL: url, UMPIRE_TOKEN: ADMIN_TOKEN, ...env });
  user.env['NODE_EXTRA_CA_CERTS'] = user.file('ca.pem', certificate.cert);
  return user;
};

it('reads, changes and downloads through a proxy that adds TLS and compresses', async () => {
  const { url, encodings } = await reverseProxy();
  using user = trusting(url);
  expect(await user.run('customers')).toMatchObject({ exitCode: 0, out: expect.stringContaining('Bäckerei Öz') });
  const made = await user.feed('{"name":"Café Zoë"}', 'api', 'POST', '/v1/customers', '--input', '-');
  const { id, name } = JSON.parse(made.out) as { id: string; name: string };
  expect(name).toBe('Café Zoë');
  expect(await user.run('api', 'DELETE', `/v1/customers/${id}`)).toMatchObject({ exitCode: 0 });
  expect((await user.run('api', 'GET', '/metrics')).out).toContain('# TYPE umpire_');
  expect(await user.run('maintenance')).toMatchObject({ exitCode: 0 });
  expect([...encodings]).toEqual([expect.stringMatching(/\bgzip\b/)]);
});

it('refuses a certificate that it does not trust', async () => {
  using user = new User({ UMPIRE_URL: (await reverseProxy()).url, UMPIRE_TOKEN: ADMIN_TOKEN });
  expect(await user.run('customers')).toMatchObject({ exitCode: 3, err: expect.stringMatching(/self.signed/) });
});

it('says so if a compressed answer breaks off', async () => {
  using user = trusting((await reverseProxy((bytes) => bytes.subarray(0, -12))).url);
  expect(await user.run('customers')).toMatchObject({ exitCode: 3, err: expect.stringContaining('is incomplete') });
});

it('uses the proxy of the environment only if Node is told to', async () => {
  const { url, port } = await reverseProxy();
  const targets: unknown[] = [];
  const proxy = createServer().on('connect', ({ url: target }, client) => {
    targets.push(target);
    const onward = connect(port, '127.0.0.1').on('error', () => client.destroy());
    client.on('error', () => onward.destroy()).write('HTTP/1.1 200 OK\r\n\r\n');
    client.pipe(onward).pipe(client);
  });
  using user = trusting(url, { HTTPS_PROXY: `http://127.0.0.1:${await listening(proxy)}` });
  expect(await user.run('customers')).toMatchObject({ exitCode: 0 });
  expect(targets).toEqual([]);
  user.env['NODE_USE_ENV_PROXY'] = '1';
  expect(await user.run('customers')).toMatchObject({ exitCode: 0 });
  expect(targets).toContain(`127.0.0.1:${port}`);
});
