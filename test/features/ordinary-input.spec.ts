import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { beforeAll, expect, it } from 'vitest';
import { forAllTests } from '../runner/set-up.ts';
import { created, FINGERPRINT } from './changes/jobs-app.ts';
import { onEachDatabasePreferringPostgres } from './each-database.ts';

onEachDatabasePreferringPostgres('input as people type and save it', (start) => {
  let ids: { customerId: string; credentialId: string };
  const app = forAllTests(start);
  beforeAll(async () => {
    const credentialId = await created(app.admin, '/v1/ssh-credentials', {
      name: 'c',
      user: 'first.last',
      generate: true,
    });
    ids = { customerId: await app.customer('ACME'), credentialId };
  });

  const post = (path: string, body: object) => app.admin.post(path).send(body);
  const arbiterAt = (address: string) =>
    post('/v1/arbiters', {
      name: address,
      address,
      credentialId: ids.credentialId.toUpperCase(),
      hostKeyFingerprint: FINGERPRINT,
    });

  it('refuses a body that is not UTF-8, and says how to convert it', async () => {
    const bytes = Buffer.from('{"name":"Müller"}', 'latin1');
    const { status, body } = await app.admin
      .post('/v1/customers')
      .type('json')
      .serialize(() => bytes as unknown as string)
      .send({});
    expect([status, body.detail]).toEqual([415, expect.stringContaining('iconv')]);
  });

  it('refuses characters that cannot be stored', async () => {
    for (const name of ['a\u0000b', 'x\ud800'])
      expect((await post('/v1/customers', { name })).body.code).toBe('invalid_character');
    expect((await app.admin.get('/v1/customers/by-ref/psa/a%00b')).body.code).toBe('invalid_character');
  });

  it('takes a time with an offset, and says what a time without a zone lacks', async () => {
    const window = {
      customerId: ids.customerId,
      from: '2026-12-26T20:00:00+01:00',
      to: '2026-12-26T22:00:00+01:00',
      reason: 'disks',
    };
    expect((await post('/v1/maintenance-windows', window)).body.from).toBe('2026-12-26T19:00:00.000Z');
    expect((await post('/v1/maintenance-windows', { ...window, to: '2026-12-26 22:00' })).body.detail).toContain(
      'with its zone',
    );
    const { items } = (
      await app.admin.get('/v1/audit/events').query({ from: '2026-11-22T10:30:00+01:00', kind: 'customer.created' })
    ).body;
    expect(items).toHaveLength(1);
  });

  it('takes an id in capitals, and If-Match without quotes', async () => {
    const path = `/v1/customers/${ids.customerId.toUpperCase()}`;
    await app.admin.patch(path).set('If-Match', '1').send({ name: 'ACME GmbH' }).expect(200);
    await app.admin.patch(path).set('If-Match', '1').send({ name: 'ACME AG' }).expect(412);
  });

  it.each([
    ['Müller.example', 'xn--mller-kva.example'],
    ['arbiter.lab.example.', 'arbiter.lab.example'],
    [' 192.0.2.7 ', '192.0.2.7'],
    ['2001:DB8:0:0:0:0:0:1', '2001:db8::1'],
  ])('stores the address "%s" as %s', async (typed, stored) => {
    expect((await arbiterAt(typed)).body.address).toBe(stored);
  });

  it('sees that two notations are the same node', async () => {
    const nodes = ['10.77.1.1', '::ffff:10.77.1.1'].map((address) => ({ address }));
    const cluster = {
      customerId: ids.customerId,
      arbiterId: (await arbiterAt('192.0.2.2')).body.id,
      name: 'duo',
      kind: 'pve',
      nodes,
    };
    expect((await post('/v1/clusters', cluster)).body.detail).toContain('lists a node twice');
  });

  it.each([
    ['Ed25519', () => generateKeyPairSync('ed25519'), 'ssh-ed25519'],
    ['EC', () => generateKeyPairSync('ec', { namedCurve: 'P-256' }), 'ecdsa-sha2-nistp256'],
    ['RSA', () => generateKeyPairSync('rsa', { modulusLength: 2048 }), 'ssh-rsa'],
  ])('takes an %s key as openssl genpkey writes it', async (name, generate, type) => {
    const privateKey = generate().privateKey.export({ format: 'pem', type: 'pkcs8' });
    const { body } = await post('/v1/ssh-credentials', { name, user: 'root', privateKey }).expect(201);
    expect(body.publicKey.split(' ')[0]).toBe(type);
    expect(execFileSync('ssh-keygen', ['-lf', '-'], { input: body.publicKey }).toString()).toContain(body.fingerprint);
  });

  it('names the tool that converts a key of PuTTY', async () => {
    const privateKey = 'PuTTY-User-Key-File-3: ssh-ed25519\r\nEncryption: none\r\n';
    expect(JSON.stringify((await post('/v1/ssh-credentials', { name: 'p', user: 'root', privateKey })).body)).toContain(
      'puttygen',
    );
  });

  it('answers a flood of mistakes briefly, and an oversized URL with its reason', async () => {
    const flood = await post(
      '/v1/customers',
      Object.fromEntries(Array.from({ length: 10_000 }, (_, at) => [`field${at}`, 1])),
    );
    expect([flood.body.code, flood.body.findings.length]).toEqual(['unknown_field', 50]);
    const long = await app.admin.get(`/v1/search?q=${'x'.repeat(70_000)}`);
    expect([long.status, long.body.code]).toEqual([431, 'head_too_large']);
  });
});
