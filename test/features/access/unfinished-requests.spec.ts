import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectWithTls } from 'node:tls';
import supertest from 'supertest';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { freePort } from '../../machine/free-port.ts';
import { selfSigned } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';
import { ROUTES } from './route-table.ts';
import { startWorld, type World } from './world.ts';

const MAX_CONNECTIONS = 500;
const MAX_UPLOADS = 100;
const TOO_MANY = 20;

const { cert, key } = selfSigned('127.0.0.1');
const files = new User();
const ports = { http: 0, https: 0 };
let world: World;
const sockets: Socket[] = [];

beforeAll(async () => {
  ports.https = await freePort();
  const listen = { host: '127.0.0.1', port: ports.https };
  const tls = { certFile: files.file('cert', cert), keyFile: files.file('key', key), listen };
  world = await startWorld((options) => startApp({ config: { ...options?.config, tls } }));
  ports.http = Number(new URL(world.url).port);
});
afterEach(() => sockets.splice(0).forEach((socket) => socket.destroy()));
afterAll(async () => {
  await world.close();
  files[Symbol.dispose]();
});

type Dial = () => Socket;
const plain: Dial = () => connect(ports.http, '127.0.0.1');
const encrypted: Dial = () => connectWithTls(ports.https, '127.0.0.1', { ca: cert });
const beforeHandshake: Dial = () => connect(ports.https, '127.0.0.1');

const open = async (dial: Dial, text: string): Promise<Socket> => {
  const socket = dial().on('error', () => undefined);
  sockets.push(socket);
  await new Promise((resolve) => socket.write(text, resolve));
  return socket;
};

/** @returns how many of them are still open */
const flood = async (count: number, dial: Dial, text: string): Promise<() => number> => {
  const opened: Socket[] = [];
  while (opened.length < count) opened.push((await open(dial, text)).resume());
  return () => opened.filter(({ destroyed }) => !destroyed).length;
};

const head = (line: string, ...headers: string[]): string =>
  [`${line} HTTP/1.1`, 'Host: umpire', ...headers, '', ''].join('\r\n');
const bearer = (token: string): string => `Authorization: Bearer ${token}`;
const upload = (path: string, bytes: number, ...headers: string[]): string =>
  `${head(`POST ${path}`, 'Content-Type: application/json', `Content-Length: ${bytes}`, ...headers)}{`;

const answerOn = async (socket: Socket): Promise<string> => String((await once(socket, 'data'))[0]);

/** All from the address of the flood, as behind a proxy. */
const expectOthersToGetThrough = async (): Promise<void> => {
  await world.customer(`Customer ${crypto.randomUUID()}`);
  const report = ROUTES['post /v1/clusters/{id}/readings'];
  world.clock.advance(60_000);
  const body = { ...report?.body?.(world.ours), sequence: world.clock.now() };
  await world.nodeAgent
    .post(report?.at(world.ours) ?? '')
    .send(body)
    .expect(204);
  const { code } = (await world.admin.post('/session/links').expect(200)).body as { code: string };
  const url = `https://127.0.0.1:${ports.https}`;
  await supertest(url).post('/session/by-link').ca(cert).set('Origin', url).send({ code }).expect(204);
};

describe.each([
  ['HTTP', plain],
  ['HTTPS', encrypted],
])('an unfinished upload over %s', (_, dial) => {
  it('is refused before its body is read if it lacks a valid token', async () => {
    for (const headers of [[], [bearer('ump_wrong_token')]])
      expect(await answerOn(await open(dial, upload('/v1/customers', 250_000, ...headers)))).toMatch(/^HTTP\/1.1 401/);
  });

  it('to a route that needs no token gives way to newer ones', async () => {
    const stillOpen = await flood(MAX_UPLOADS + TOO_MANY, dial, upload('/session/by-link', 250_000));
    await expect.poll(stillOpen).toBe(MAX_UPLOADS);
    await expectOthersToGetThrough();
  });
});

describe('an unfinished upload with a token', () => {
  it('gives way only to those of the same customer', async () => {
    const rest = '"name":"Slow"}';
    const slow = await open(plain, upload('/v1/customers', rest.length + 1, bearer(ADMIN_TOKEN)));
    const counts: (() => number)[] = [];
    for (const _ of [1, 2]) {
      const { token } = await world.tokenFor({ scopes: ['admin'], customerId: world.ours.customerId });
      counts.push(await flood(MAX_UPLOADS / 2 + TOO_MANY, plain, upload('/v1/tokens', 250_000, bearer(token))));
    }
    await expect.poll(() => counts.reduce((sum, stillOpen) => sum + stillOpen(), 0)).toBe(MAX_UPLOADS);
    await expectOthersToGetThrough();
    slow.write(rest);
    expect(await answerOn(slow)).toMatch(/^HTTP\/1.1 201/);
  });

  it('is not carried out as a request without a body when its sender leaves', async () => {
    const { id } = await world.tokenFor({ scopes: ['read'] });
    const path = `/v1/tokens/${id}/rotate`;
    (await open(plain, upload(path, 100, bearer(ADMIN_TOKEN)))).end();
    await expect.poll(() => world.logged()).toContain(path);
    await world.database.ping();
    expect((await world.admin.get(`/v1/tokens/${id}`).expect(200)).body.version).toBe(1);
  });
});

describe.each([
  ['unfinished headers', plain, 'GET /healthz HTTP/1.1\r\nHost: '],
  ['connections that are idle after an answer', plain, head('GET /healthz')],
  ['unfinished TLS handshakes', beforeHandshake, '\x16'],
])('%s', (_, dial, text) => {
  it('give way to newer connections, while event streams and other addresses stay', async () => {
    const stream = await open(encrypted, head('GET /v1/events', bearer(ADMIN_TOKEN)));
    expect(await answerOn(stream)).toMatch(/^HTTP\/1.1 200/);
    const elsewhere = await open(
      () => connect({ port: ports.http, host: '127.0.0.1', localAddress: '127.0.0.2' }),
      'G',
    );
    const stillOpen = await flood(MAX_CONNECTIONS + TOO_MANY, dial, text);
    await expect.poll(stillOpen).toBeLessThan(MAX_CONNECTIONS);
    await expectOthersToGetThrough();
    elsewhere.write(head('GET /healthz').slice(1));
    expect(await answerOn(elsewhere)).toMatch(/^HTTP\/1.1 200/);
    expect(stream.resume().destroyed).toBe(false);
  });
});
