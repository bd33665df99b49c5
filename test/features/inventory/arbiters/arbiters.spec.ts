import { beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../../runner/set-up.ts';
import { startApp, type Agent } from '../../app.ts';
import { created, FINGERPRINT } from '../../changes/jobs-app.ts';

const ABSENT = '01900000-0000-7000-8000-000000000000';

describe('arbiters', () => {
  let customer: Agent;
  let credentialId: string;
  let foreignCredential: string;
  const app = forAllTests(startApp);
  beforeAll(async () => {
    app.ssh.shown.set('192.0.2.9', FINGERPRINT);
    const customerId = await app.customer('The customer');
    customer = (await app.tokenFor({ scopes: ['admin'], customerId })).agent;
    credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'own', user: 'root', generate: true });
    foreignCredential = await created(app.admin, '/v1/ssh-credentials', {
      name: 'c',
      user: 'root',
      generate: true,
      customerId,
    });
  });

  const register = (more: object = {}) =>
    app.admin
      .post('/v1/arbiters')
      .send({ name: 'north', address: '192.0.2.1', credentialId, hostKeyFingerprint: FINGERPRINT, ...more });

  it('are registered with one unprepared shared instance, without running any command on them', async () => {
    const shared = { address: 'ARBITER.example.net', isolation: 'shared' };
    const { body, headers } = await register(shared).expect(201);
    expect(body).toMatchObject({
      name: 'north',
      address: 'arbiter.example.net',
      sshPort: 22,
      isolation: 'shared',
      version: 1,
    });
    expect(body.instances).toEqual([
      {
        id: body.instances[0].id,
        customerId: null,
        customerName: null,
        name: 'shared',
        port: 5403,
        votePort: 5403,
        redirect: null,
        unit: 'corosync-qnetd.service',
        state: 'unprepared',
        firewalled: false,
        admit: [],
      },
    ]);
    expect(headers['location']).toBe(`/v1/arbiters/${body.id}`);
    expect((await app.admin.get(`/v1/arbiters/${body.id}`).expect(200)).body).toEqual(body);
    expect((await app.admin.get('/v1/arbiters').expect(200)).body.items).toContainEqual(body);
    expect(app.ssh.looks).toEqual([]);
  });

  it('isolate customers by default, and have no instance until a customer needs one', async () => {
    const { body } = await register({ name: 'east', address: '192.0.2.3' }).expect(201);
    expect(body).toMatchObject({ isolation: 'per-customer', instances: [] });
  });

  it('have a vote address of their own, which is never loopback', async () => {
    const host = { name: 'west', address: '192.0.2.40' };
    await register({ ...host, voteAddress: 'LocalHost' }).expect(400);
    const { body } = await register({ ...host, voteAddress: 'Votes.example.net' }).expect(201);
    expect(body.voteAddress).toBe('votes.example.net');
    const twin = await register({ name: 'twin', address: 'votes.example.net' }).expect(409);
    expect(twin.body.code).toBe('vote_address_taken');
    const change = (values: object) => app.admin.patch(`/v1/arbiters/${body.id}`).set('If-Match', '*').send(values);
    await change({ voteAddress: '127.0.0.1' }).expect(400);
    expect((await change({ address: '192.0.2.41' }).expect(200)).body.voteAddress).toBe('votes.example.net');
    expect((await change({ voteAddress: null }).expect(200)).body.voteAddress).toBeNull();
  });

  it('are not trusted until a user confirms their host key', async () => {
    const { body } = await register({ name: 'south', address: '192.0.2.9', hostKeyFingerprint: undefined }).expect(201);
    const key = (await app.admin.get(`/v1/host-keys/${body.hostKeyId}`).expect(200)).body;
    expect(key).toMatchObject({ status: 'unconfirmed', fingerprint: FINGERPRINT, address: '192.0.2.9' });
    expect(app.ssh.looks).toEqual(['192.0.2.9']);
  });

  it('have unique names', async () => {
    await register({ name: 'twice' }).expect(201);
    const { body } = await register({ name: 'twice', address: '192.0.2.2' }).expect(409);
    expect(body).toMatchObject({ code: 'already_exists' });
  });

  it('share neither a machine nor a name, also after a change', async () => {
    await register({ name: 'one', address: '192.0.2.60' }).expect(201);
    expect((await register({ name: 'two', address: '192.0.2.60' }).expect(409)).body.code).toBe('host_taken');
    await register({ name: 'ONE', address: '192.0.2.61' }).expect(409);
    const { body } = await register({ name: 'two', address: '192.0.2.61' }).expect(201);
    const refusalOf = async (change: object) =>
      (await app.admin.patch(`/v1/arbiters/${body.id}`).set('If-Match', '*').send(change).expect(409)).body.code;
    expect(await refusalOf({ address: '192.0.2.60', hostKeyFingerprint: FINGERPRINT })).toBe('host_taken');
    expect(await refusalOf({ name: 'ONE' })).toBe('name_taken');
  });

  it('are deleted only after their standby', async () => {
    const remove = (id: string) => app.admin.delete(`/v1/arbiters/${id}`).set('If-Match', '*');
    const { id } = (await register({ name: 'first', address: '192.0.2.70' }).expect(201)).body;
    const other = { address: '192.0.2.71', hostKeyFingerprint: `SHA256:${'1'.repeat(42)}A` };
    const standby = (await register({ name: 'second', standbyFor: id, ...other }).expect(201)).body;
    expect((await remove(id).expect(409)).body.findings).toMatchObject([{ code: 'arbiter_has_standby' }]);
    await remove(standby.id).expect(204);
    await remove(id).expect(204);
  });

  it.each([
    ['a customer’s credential', () => ({ credentialId: foreignCredential }), 'credential_not_found'],
    ['an unknown credential', () => ({ credentialId: ABSENT }), 'credential_not_found'],
    ['an unknown isolation mode', () => ({ isolation: 'per-cluster' }), 'invalid_field'],
    ['an invalid address', () => ({ address: '1.2.3' }), 'invalid_field'],
    ['a fingerprint of another kind', () => ({ hostKeyFingerprint: 'MD5:aa' }), 'invalid_field'],
    ['an invalid port', () => ({ sshPort: 0 }), 'invalid_field'],
    ['an unknown field', () => ({ adress: 'x' }), 'unknown_field'],
  ])('cannot be registered with %s', async (_, wrong, code) => {
    const { body } = await register({ name: 'wrong', ...wrong() }).expect(400);
    expect(body.findings.map((finding: { code: string }) => finding.code)).toContain(code);
  });

  it('belong to the provider: a customer’s token can neither see nor register them', async () => {
    const { body } = await register({ name: 'hidden', address: '192.0.2.50' }).expect(201);
    expect((await customer.get('/v1/arbiters').expect(200)).body).toEqual({ items: [], nextCursor: null });
    await customer.get(`/v1/arbiters/${body.id}`).expect(404);
    await customer
      .post('/v1/arbiters')
      .send({ name: 'own', address: '192.0.2.1', credentialId: foreignCredential })
      .expect(403);
  });
});
