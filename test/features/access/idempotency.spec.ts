import { expect, it, onTestFinished } from 'vitest';
import { storedKeyOf } from '../../../src/access/idempotency-key.ts';
import { IdempotentAnswer } from '../../../src/access/idempotency.entity.ts';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { Keyring, unseal } from '../../../src/platform/crypto/sealing.ts';
import { hashToken } from '../../../src/platform/crypto/token-hash.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, type Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { Token } from '../../../src/access/token.entity.ts';
import { ROUTES } from './route-table.ts';
import { startWorld } from './world.ts';

onEachDatabase('a POST with an Idempotency-Key', (start) => {
  const app = forAllTests(start);

  const post = (key: string, body: object, path = '/v1/customers', agent: Agent = app.admin) =>
    agent.post(path).set('Idempotency-Key', key).send(body);
  const customersCalled = async (name: string) => {
    const { items } = (await app.admin.get('/v1/customers?limit=500')).body as { items: { name: string }[] };
    return items.filter((customer) => customer.name === name).length;
  };
  const adminTokenId = async () =>
    (await app.database.read.manager.findOneByOrFail(Token, { secretHash: hashToken(ADMIN_TOKEN) })).id;

  it('replays the answer with its headers, without running again', async () => {
    const first = await post('same', { name: 'Once' }).expect(201);
    const second = await post('same', { name: 'Once' }).expect(201);
    expect(second.text).toBe(first.text);
    for (const header of ['location', 'etag', 'content-type'])
      expect(second.headers[header]).toBe(first.headers[header]);
    expect(first.headers['idempotent-replayed']).toBeUndefined();
    expect(second.headers['idempotent-replayed']).toBe('true');
    expect(await customersCalled('Once')).toBe(1);
  });

  it('is refused with a different body or path', async () => {
    await post('reused', { name: 'First' }).expect(201);
    expect((await post('reused', { name: 'Second' }).expect(422)).body).toMatchObject({
      code: 'idempotency_key_reused',
    });
    await post('reused', { name: 'First' }, '/v1/tokens').expect(422);
    expect(await customersCalled('Second')).toBe(0);
  });

  it('is scoped to the token that sent it', async () => {
    const { agent } = await app.tokenFor({ scopes: ['admin'] });
    const first = await post('shared', { name: 'Shared' }).expect(201);
    const second = await post('shared', { name: 'Shared too' }, '/v1/customers', agent).expect(201);
    expect((second.body as { id: string }).id).not.toBe((first.body as { id: string }).id);
  });

  it('runs once when sent ten times at once: the others get the answer or "in progress"', async () => {
    const answers = await Promise.all(Array.from({ length: 10 }, () => post('storm', { name: 'Storm' })));
    expect(await customersCalled('Storm')).toBe(1);
    const done = answers.filter(({ status }) => status === 201);
    expect(done.length).toBeGreaterThan(0);
    expect(new Set(done.map(({ text }) => text)).size).toBe(1);
    for (const { status, body } of answers)
      if (status !== 201)
        expect({ status, body }).toMatchObject({ status: 409, body: { code: 'request_in_progress' } });
  });

  it('whose first request was lost with its process is taken over after a minute, not before', async () => {
    const first = await post('lost', { name: 'Lost' }).expect(201);
    const place = { tokenId: await adminTokenId(), idempotencyKey: storedKeyOf('lost') };
    await app.database.write((tx) => tx.manager.update(IdempotentAnswer, place, { status: null, sealedAnswer: null }));
    app.clock.advance(MINUTE_MS - 1);
    expect((await post('lost', { name: 'Lost' }).expect(409)).body).toMatchObject({ code: 'request_in_progress' });
    app.clock.advance(1);
    const again = await post('lost', { name: 'Lost' }).expect(201);
    expect((again.body as { id: string }).id).toBe((first.body as { id: string }).id);
    expect((await post('lost', { name: 'Lost' }).expect(201)).text).toBe(again.text);
  });

  it('is remembered for a day', async () => {
    const first = await post('day', { name: 'Day' }).expect(201);
    app.clock.advance(DAY_MS);
    expect((await post('day', { name: 'Day' }).expect(201)).text).toBe(first.text);
    app.clock.advance(1);
    expect((await post('day', { name: 'Next day' }).expect(201)).text).not.toBe(first.text);
    expect(await customersCalled('Next day')).toBe(1);
    const kept = await app.database.read.manager.find(IdempotentAnswer);
    expect(kept.filter(({ createdAt }) => createdAt < app.clock.now() - DAY_MS)).toEqual([]);
  });

  it('replays a refusal too, byte for byte', async () => {
    const body = { name: 'Twin', externalRefs: [{ system: 's', id: 'twin' }] };
    await app.admin
      .post('/v1/customers')
      .send({ ...body, name: 'Original' })
      .expect(201);
    const first = await post('refusal', body).expect(409);
    const second = await post('refusal', body).expect(409);
    expect(second.text).toBe(first.text);
    expect(second.headers['content-type']).toBe(first.headers['content-type']);
    expect(second.headers['idempotent-replayed']).toBe('true');
    const invalid = await post('invalid', { nmae: 'x' }).expect(400);
    expect((await post('invalid', { nmae: 'x' }).expect(400)).text).toBe(invalid.text);
  });

  it('can be retried after an internal error or a missing permission', async () => {
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_events RENAME TO audit_away'));
    await post('fault', { name: 'Fault' }).expect(500);
    await app.database.write((tx) => tx.manager.query('ALTER TABLE audit_away RENAME TO audit_events'));
    await post('fault', { name: 'Fault' }).expect(201);
    const customerId = await app.customer('Owner');
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId });
    const forbidden = await post('rights', { name: 'X' }, '/v1/customers', agent).expect(403);
    const again = await post('rights', { name: 'X' }, '/v1/customers', agent).expect(403);
    expect([forbidden, again].map(({ headers }) => headers['idempotent-replayed'])).toEqual([undefined, undefined]);
  });

  it('stores a new token sealed, never in plain text (invariant 16)', async () => {
    const body = { name: 'n', scopes: ['read'] };
    const first = await post('sealed', body, '/v1/tokens').expect(201);
    const { token } = first.body as { token: string };
    const place = { tokenId: await adminTokenId(), idempotencyKey: storedKeyOf('sealed') };
    const row = await app.database.read.manager.findOneByOrFail(IdempotentAnswer, place);
    expect(row.sealedAnswer).toMatch(/^v1:[0-9a-f]{16}:/);
    expect(JSON.stringify(row)).not.toContain(token.split('_')[2]);
    expect((await post('sealed', body, '/v1/tokens').expect(201)).body).toMatchObject({ token });
  });

  const placeOf = (tokenId: string, key: string) => ({
    table: 'idempotent_answers',
    column: 'sealed_answer',
    id: `${tokenId} ${key}`,
  });

  it('stores nothing from which the key file recovers the key, the request or a new token', async () => {
    const key = 'known-only-to-the-client';
    const body = { name: 'hidden', scopes: ['read'] };
    const { token } = (await post(key, body, '/v1/tokens').expect(201)).body as { token: string };
    const rows = await app.database.read.manager.find(IdempotentAnswer);
    const opened = rows.map(({ tokenId, idempotencyKey, sealedAnswer }) => {
      const answer = unseal(sealedAnswer ?? '', placeOf(tokenId, idempotencyKey), app.umpire.app.get(Keyring));
      return answer.ok ? answer.value.reveal() : '';
    });
    expect(opened.some(Boolean)).toBe(true);
    for (const secret of [token, key, sha256(JSON.stringify(['POST', '/v1/tokens', body]))])
      expect(JSON.stringify([rows, opened, app.logged()])).not.toContain(secret);
  });

  it('cannot open an answer that was moved to another key', async () => {
    const tokenId = await adminTokenId();
    await post('from', { name: 'Moved' }).expect(201);
    await post('to', { name: 'Moved' }).expect(200);
    const { sealedAnswer } = await app.database.read.manager.findOneByOrFail(IdempotentAnswer, {
      tokenId,
      idempotencyKey: storedKeyOf('from'),
    });
    await app.database.write((tx) =>
      tx.manager.update(IdempotentAnswer, { tokenId, idempotencyKey: storedKeyOf('to') }, { sealedAnswer }),
    );
    await post('to', { name: 'Moved' }).expect(500);
  });

  it.each([' '.repeat(0), 'x'.repeat(256), 'ключ'])('is refused if the key is invalid (%j)', async (key) => {
    const encoded = Buffer.from(key, 'utf8').toString('latin1');
    expect((await post(encoded, { name: 'X' }).expect(400)).body).toMatchObject({ code: 'invalid_idempotency_key' });
  });

  it('accepts a key of 255 printable characters', async () => {
    const key = `~!${'x'.repeat(253)}`;
    const first = await post(key, { name: 'Long' }).expect(201);
    expect((await post(key, { name: 'Long' }).expect(201)).text).toBe(first.text);
  });

  it('has its stored answer deleted with the token', async () => {
    const { id, agent, etag } = await app.tokenFor({ scopes: ['admin'] });
    await post('gone', { name: 'Gone' }, '/v1/customers', agent).expect(201);
    expect(await app.database.read.manager.countBy(IdempotentAnswer, { tokenId: id })).toBe(1);
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', etag).expect(204);
    expect(await app.database.read.manager.countBy(IdempotentAnswer, { tokenId: id })).toBe(0);
  });

  it('a key on any other method is ignored', async () => {
    await app.admin.get('/v1/customers').set('Idempotency-Key', 'x'.repeat(300)).expect(200);
  });
});

/** They answer 201, but replace what was there before. */
const REPLACING = ['post /v1/customers/{id}/status-page'];

onEachDatabase('a POST whose answer was lost in a crash', (start) => {
  it('finds what it has created, whatever the route', async () => {
    const world = await startWorld(start);
    onTestFinished(() => world.close());
    const { credentialId } = (await world.admin.get(`/v1/arbiters/${world.ours.arbiterId}`)).body;
    const repeated: string[] = [];
    const creating = Object.entries(ROUTES).filter(
      ([route, { own }]) =>
        route.startsWith('post /v1/') && [201, 202, 403].includes(own) && !REPLACING.includes(route),
    );
    for (const [route, { at, body }] of creating) {
      // An arbiter does not take the credential of a customer.
      const sent = body?.(route === 'post /v1/arbiters' ? { ...world.ours, credentialId } : world.ours);
      const send = () => world.admin.post(at(world.ours)).set('Idempotency-Key', route).send(sent);
      const first = await send();
      if (first.status !== 201 && route !== 'post /v1/reports') continue;
      const lost = { status: null, sealedAnswer: null };
      await world.database.write((tx) =>
        tx.manager.update(IdempotentAnswer, { idempotencyKey: storedKeyOf(route) }, lost),
      );
      world.clock.advance(MINUTE_MS);
      const again = await send();
      expect([route, again.status, again.body.id]).toEqual([route, first.status, first.body.id]);
      if (route === 'post /v1/tokens') await world.as(again.body.token).get('/v1/me').expect(200);
      repeated.push(route.replace('post /v1/', ''));
    }
    const known = 'customers tokens arbiters clusters jump-hosts ssh-credentials webhooks mail-recipients reports';
    const planned = 'maintenance-windows rotation-schedules report-schedules';
    expect(repeated).toEqual(expect.arrayContaining(`${known} ${planned}`.split(' ')));
  });
});
