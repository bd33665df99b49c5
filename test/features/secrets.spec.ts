import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Umpire } from '../../client/umpire.ts';
import { mintToken } from '../../src/access/token-text.ts';
import { CertificateAuthority } from '../../src/certificates/certificate.entity.ts';
import { REPORT_KINDS } from '../../src/reports/rules/report-kind.ts';
import { DAY_MS, iso, plus } from '../../src/kernel/time.ts';
import { SshCredential } from '../../src/inventory/hosts/ssh-credential.entity.ts';
import { Keyring, unseal } from '../../src/platform/crypto/sealing.ts';
import { randomUUIDv7 } from '../../src/platform/crypto/random.ts';
import { Secret } from '../../src/platform/crypto/secret.ts';
import { generateSshKey } from '../../src/platform/crypto/ssh-keys.ts';
import { findRedis, RedisServer } from '../unit/platform/queue/redis-server.ts';
import { startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import { TestIssuer } from './access/issuer.ts';
import { ADMIN_TOKEN, startApp, TestClock } from './app.ts';
import { onEachDatabase } from './each-database.ts';
import { startJobsApp, type JobsApp } from './changes/jobs-app.ts';
import { ALLOWED, registerAt } from './delivery/receiver.ts';
import { loopsOf } from './manual-loops.ts';
import { ask, ended, fileOf } from './reports/reports-app.ts';

/** Every encoding in which a text could leak. */
const formsOf = (secret: string): string[] => {
  const bytes = Buffer.from(secret, 'utf8');
  return [
    secret,
    JSON.stringify(secret).slice(1, -1),
    encodeURIComponent(secret),
    bytes.toString('base64').replace(/=+$/, ''),
    bytes.toString('hex'),
  ];
};

/** On PostgreSQL with Redis as the queue, as in a multi-process installation. */
onEachDatabase('planted secrets are found nowhere (invariant 16)', (start) => {
  const isEmbedded = start === startApp;
  let app: JobsApp;
  let redis: RedisServer | null = null;
  let jobId: string;
  /** The secrets that must not be found, by description. */
  const planted = new Map<string, string>();

  let web: WebServer;
  let clock: TestClock;
  let issuer: TestIssuer;

  /** Credentials of users and agents, credentials for other servers, and the key-encryption key. */
  const plantMore = async (): Promise<void> => {
    planted.set('the key-encryption key', readFileSync(app.config.kekFile, 'utf8').trim());
    planted.set('the mail server’s password', 'planted-mail-password');
    const mailbox = { address: 'noc@msp.example' };
    const recipient = (await app.admin.post('/v1/mail-recipients').send(mailbox).expect(201)).body as { id: string };
    await app.admin.post(`/v1/mail-recipients/${recipient.id}/test`).expect(202);
    const { id, token } = await app.tokenFor({ scopes: ['read'] });
    planted.set('a token before it was rotated', token.split('_')[2] ?? '');
    const rotate = app.admin.post(`/v1/tokens/${id}/rotate`).set('Idempotency-Key', 'e').send({});
    const rotated = (await rotate.expect(200)).body as { token: string };
    planted.set('a token after it was rotated', rotated.token.split('_')[2] ?? '');
    const person = await issuer.token('anna', ['noc']);
    planted.set('a person’s token, its signature', person.split('.')[2] ?? '');
    await app.as(person).post('/v1/customers').send({ name: 'By a person' }).expect(201);
    const wrong = await issuer.token('anna', ['noc'], { claims: { aud: 'wiki' } });
    planted.set('a person’s token for somebody else, its signature', wrong.split('.')[2] ?? '');
    await app.as(wrong).get('/v1/customers').expect(401);
    const agent = mintToken().text.reveal();
    planted.set('the token of an agent', agent.split('_')[2] ?? '');
    await app.as(agent).post(`/v1/clusters/${randomUUIDv7()}/readings`).send({}).expect(401);
  };

  /** A job that ran on hosts, with its login and signing keys. */
  const runJob = async (): Promise<void> => {
    jobId = await app.onboard();
    expect(await app.ended(jobId)).toMatchObject({ state: 'done' });
    const { manager } = app.database.read;
    const keyring = app.umpire.app.get(Keyring, { strict: false });
    for (const [what, entity, table] of [
      ['the key of a CA, a line of it', CertificateAuthority, 'certificate_authorities'],
      ['an SSH key that was made, a line of it', SshCredential, 'ssh_credentials'],
    ] as const) {
      const [{ id, sealedPrivateKey } = { id: '', sealedPrivateKey: '' }] = await manager.find(entity);
      const key = unseal(sealedPrivateKey ?? '', { table, column: 'sealed_private_key', id }, keyring);
      if (!key.ok) throw new Error(`${what}: ${key.findings[0]?.code}`);
      planted.set(what, key.value.reveal().split('\n')[2] ?? '');
    }
  };

  beforeAll(async () => {
    if (!isEmbedded && findRedis() !== null) redis = await RedisServer.start();
    web = await startWebServer();
    clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    const oidc = issuer.config([{ group: 'noc', scopes: ['admin'], customerId: null }]);
    const login = { user: 'umpire', password: new Secret('planted-mail-password') };
    const smtp = { host: '127.0.0.1', port: 65_000, isTls: false, login, from: 'umpire@msp.example' };
    const config = { ...ALLOWED, smtp, oidc, redisUrl: redis?.url ?? null };
    app = await startJobsApp({ start, app: { clock, config } });
    await runJob();
    await plantMore();
    planted.set('the admin token', ADMIN_TOKEN);
    const given = (await generateSshKey('given')).privateKey.reveal();
    planted.set('an SSH key that was given, a line of it', given.split('\n')[2] ?? '');
    const asked = { name: 'n', user: 'root', privateKey: given };
    await app.admin.post('/v1/ssh-credentials').set('Idempotency-Key', 'a').send(asked).expect(201);
    const { token } = await app.tokenFor({ scopes: ['read'] });
    planted.set('an issued token', token.split('_')[2] ?? '');
    const kept = await app.admin
      .post('/v1/tokens')
      .set('Idempotency-Key', 'b')
      .send({ name: 'n', scopes: ['read'] })
      .expect(201);
    planted.set('a token in a remembered answer', (kept.body as { token: string }).token.split('_')[2] ?? '');
    planted.set('a wrong token', 'ump_wrong_token-that-somebody-tried');
    await app.as('ump_wrong_token-that-somebody-tried').get('/v1/customers').expect(401);
    planted.set('a secret in a query', 'secret-in-a-query');
    await app.admin.get('/v1/customers?token=secret-in-a-query').expect(400);
    planted.set('a secret in an unknown field', 'secret-in-a-wrong-field');
    await app.admin.post('/v1/customers').send({ name: 'N', password: 'secret-in-a-wrong-field' }).expect(400);
    planted.set('a secret in a field of another type', 'secret-in-a-number');
    await app.admin.post('/v1/arbiters').send({ name: 'N', sshPort: 'secret-in-a-number' });
    planted.set('a key that cannot be read', 'secret-that-is-no-key');
    const broken = { name: 'n', user: 'root', privateKey: 'secret-that-is-no-key' };
    await app.admin.post('/v1/ssh-credentials').set('Idempotency-Key', 'c').send(broken).expect(400);
    const webhook = await registerAt(app, web);
    planted.set('a webhook’s secret', webhook.secret.slice('whsec_'.length));
    const rotated = await app.admin
      .post(`/v1/webhooks/${webhook.id}/rotate-secret`)
      .set('Idempotency-Key', 'd')
      .send({ overlapHours: 1 })
      .expect(200);
    planted.set('a rotated webhook’s secret', (rotated.body as { secret: string }).secret.slice('whsec_'.length));
    await app.admin.post(`/v1/webhooks/${webhook.id}/test`).expect(202);
    await vi.waitFor(() => expect(web.seen).toHaveLength(1), { timeout: 50_000 });
    await app.tick(...loopsOf(app.config));
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_events RENAME TO audit_away'));
    await app.admin
      .post('/v1/ssh-credentials')
      .send({ ...asked, name: 'another' })
      .expect(500);
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_away RENAME TO audit_events'));
  });
  afterAll(async () => {
    await app.close();
    await web.close();
    await issuer.close();
    await redis?.stop();
  });

  /** Every file, and the data stored on servers. */
  const stored = async (): Promise<Buffer> => {
    const { manager } = app.database.read;
    const tables = isEmbedded ? [] : manager.connection.entityMetadatas.map(({ tableName }) => tableName);
    const rows = await Promise.all(tables.map((table) => manager.query<object[]>(`SELECT * FROM ${table}`)));
    const queued = (await redis?.contents()) ?? Buffer.alloc(0);
    expect(redis === null || queued.includes('bull')).toBe(true);
    return Buffer.concat([app.stored(), Buffer.from(JSON.stringify(rows)), queued]);
  };

  const foundIn = (place: Buffer): string[] =>
    [...planted].filter(([, secret]) => formsOf(secret).some((form) => place.includes(form))).map(([what]) => what);

  it('neither in the database, its write-ahead log, nor the queue', async () => {
    const everything = await stored();
    expect(everything.length).toBeGreaterThan(10_000);
    expect(everything.includes('ssh-ed25519')).toBe(true);
    expect(foundIn(everything)).toEqual([]);
  });

  it('nor in what a job leaves behind', async () => {
    const paths = ['', '/transcript?limit=500', '/evidence', '/events'].map((more) => `/v1/jobs/${jobId}${more}`);
    const texts = await Promise.all(paths.map(async (path) => (await app.admin.get(path).expect(200)).text));
    expect(texts.join('')).toContain('write-config.sh');
    expect(foundIn(Buffer.from(texts.join('')))).toEqual([]);
  });

  it.each(REPORT_KINDS)('nor in a report of %s', async (kind) => {
    clock.advance(1_000);
    const period = { from: iso(plus(clock.now(), -DAY_MS)), to: iso(clock.now()) };
    const path = await ask(app.admin, { kind, format: 'json', frameworks: ['nis2'], ...period });
    expect(await ended(app.admin, path)).toMatchObject({ state: 'done' });
    const { bytes } = await fileOf(app.admin, path);
    expect(bytes.length).toBeGreaterThan(1_000);
    expect(foundIn(bytes)).toEqual([]);
  });

  it('nor in the log, which recorded each request and the error', () => {
    const log = Buffer.from(app.logged());
    expect(log.includes('POST /v1/ssh-credentials 500')).toBe(true);
    expect(log.includes('GET /v1/customers 400')).toBe(true);
    expect(foundIn(log)).toEqual([]);
  });

  // A test that does not apply is omitted, not skipped: a skipped one means that something is missing.
  const itWithFiles = isEmbedded ? it : () => undefined;
  itWithFiles('nor in a backup', async () => {
    const file = join(app.config.dataDirectory, 'backup.sqlite');
    const source = new Sqlite(join(app.config.dataDirectory, 'umpire.sqlite'), { readonly: true });
    await source.backup(file);
    source.close();
    const backup = readFileSync(file);
    rmSync(file);
    expect(backup.includes('By a person')).toBe(true);
    expect(foundIn(backup)).toEqual([]);
  });

  it('nor in the arguments of any process', () => {
    const lines = readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map((pid) => {
        try {
          return readFileSync(`/proc/${pid}/cmdline`, 'latin1');
        } catch {
          return '';
        }
      });
    expect(lines.join('\n')).toContain('node');
    expect(foundIn(Buffer.from(lines.join('\n')))).toEqual([]);
  });

  it('nor in anything that an admin reads over HTTP', async () => {
    const document = (await app.nobody.get('/openapi.json').expect(200)).body as OpenAPIObject;
    const lists = Object.entries(document.paths).filter(
      ([path, item]) => item.get && !path.includes('{') && path !== '/v1/events',
    );
    const texts = await Promise.all(lists.map(async ([path]) => (await app.admin.get(path)).text));
    expect(lists.length).toBeGreaterThan(15);
    expect(foundIn(Buffer.from(texts.join('')))).toEqual([]);
  });

  it('nor in the stream of events, replayed from the beginning', async () => {
    const events: unknown[] = [];
    const client = new Umpire({ url: app.url, token: ADMIN_TOKEN });
    for await (const { event, data } of client.events.follow({}, { lastEventId: '0-0' })) {
      if (events.push(data) === 1) await app.admin.post('/v1/customers').send({ name: 'The end' }).expect(201);
      if (event === 'customer' && data.name === 'The end') break;
    }
    expect(events.length).toBeGreaterThan(5);
    expect(foundIn(Buffer.from(JSON.stringify(events)))).toEqual([]);
  });

  it('nor in the audit log or the metrics, as read over HTTP', async () => {
    const audit = await app.admin.get('/v1/audit/events?limit=500').expect(200);
    const metrics = await app.nobody.get('/metrics').expect(200);
    expect(foundIn(Buffer.from(audit.text + metrics.text))).toEqual([]);
  });

  it('and the search would find them', () => {
    const secret = planted.get('an issued token') ?? '';
    expect(foundIn(Buffer.from(`…${secret}…`))).toEqual(['an issued token']);
    expect(foundIn(Buffer.from(Buffer.from(secret).toString('base64')))).toEqual(['an issued token']);
  });
});
