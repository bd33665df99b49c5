import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TestApp } from '../../app.ts';
import { created } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { keyOf, patch, remove, shown } from '../../records/requests.ts';

onEachDatabase('the default SSH credential of a customer', (start) => {
  let app: TestApp;
  let customerId: string;
  /** As the API's quick start creates it. */
  let arbiterKeyId: string;

  const addCredential = (name: string, more = {}) =>
    created(app.admin, '/v1/ssh-credentials', { name, user: 'root', generate: true, ...more });
  const defaultOf = async (id: string, user?: string) =>
    (await app.admin.post('/v1/ssh-credentials/default').send({ customerId: id, user }).expect(200)).body;

  beforeEach(async () => {
    app = await start();
    customerId = await created(app.admin, '/v1/customers', { name: 'ACME' });
    arbiterKeyId = await addCredential('arbiter');
  });
  afterEach(() => app.close());

  it('is generated once for each new customer and user, and goes with its customer', async () => {
    const [first, ...others] = await Promise.all([1, 2, 3].map(() => defaultOf(customerId)));
    expect(first).toMatchObject({ name: 'umpire (root) for ACME', user: 'root', customerId });
    expect(others).toEqual([first, first]);
    const sudoer = await defaultOf(customerId, 'admin');
    expect(sudoer).toMatchObject({ user: 'admin', customerId });
    expect(await defaultOf(customerId)).toEqual(first);
    const neighbour = await defaultOf(await created(app.admin, '/v1/customers', { name: '😀'.repeat(100) }));
    expect(new Set([first, sudoer, neighbour].map(({ fingerprint }) => fingerprint)).size).toBe(3);

    await remove(app.admin, `/v1/customers/${customerId}`).expect(204);
    expect(await shown(app.admin, '/v1/ssh-credentials')).toMatchObject({
      items: [{ id: neighbour.id }, { id: arbiterKeyId }],
    });
  });

  const host = (address: string) => ({ address, hostKeyFingerprint: keyOf(address) });
  const addArbiter = () =>
    created(app.admin, '/v1/arbiters', { name: 'north', credentialId: arbiterKeyId, ...host('192.0.2.2') });

  it('is never the arbiter’s, whichever way a host is added (invariant 51)', async () => {
    const arbiterId = await addArbiter();
    const keys = [(await shown(app.admin, `/v1/ssh-credentials/${arbiterKeyId}`)).publicKey];
    for (const customer of ['Bakery', 'Dental']) {
      const asked = { customer, nodes: [{ address: '192.0.2.21' }] };
      keys.push((await app.admin.post('/v1/onboardings').send(asked).expect(201)).body.login.publicKey);
    }
    expect(new Set(keys).size).toBe(3);
    const cluster = {
      customerId,
      arbiterId,
      name: 'one',
      kind: 'corosync',
      nodes: ['192.0.2.11', '192.0.2.12'].map(host),
    };
    for (const [path, body] of [
      ['/v1/clusters', cluster],
      ['/v1/clusters', { customerId, arbiterId, address: '192.0.2.11' }],
      ['/v1/clusters/discovery', { customerId, address: '192.0.2.11' }],
    ] as const)
      expect((await app.admin.post(path).send(body)).body.code).toBe('credential_not_named');
    const { id: credentialId } = await defaultOf(customerId);
    const id = await created(app.admin, '/v1/clusters', cluster);
    const { body } = await app.admin.post(`/v1/clusters/${id}/nodes`).send(host('192.0.2.13'));
    expect(body.nodes).toMatchObject([{ credentialId }, { credentialId }, { credentialId }]);
  });

  it('stays the provider’s if the customer’s nodes use it, or if it is shared', async () => {
    const nodes = ['192.0.2.11', '192.0.2.12'].map((address) => ({ ...host(address), credentialId: arbiterKeyId }));
    const arbiterId = await addArbiter();
    await created(app.admin, '/v1/clusters', { customerId, arbiterId, name: 'one', kind: 'corosync', nodes });
    const forAll = await addCredential('umpire (root)', { isShared: true });
    expect(await defaultOf(customerId)).toMatchObject({ id: arbiterKeyId });
    expect(await defaultOf(await created(app.admin, '/v1/customers', { name: 'New' }))).toMatchObject({ id: forAll });
    const own = await addCredential('own', { customerId });
    expect(await defaultOf(customerId)).toMatchObject({ id: own });
  });

  it('cannot be shared with others', async () => {
    const asked = { name: 'own', user: 'root', generate: true, customerId, isShared: true };
    await app.admin.post('/v1/ssh-credentials').send(asked).expect(400);
    await patch(app.admin, `/v1/ssh-credentials/${(await defaultOf(customerId)).id}`, { isShared: true }).expect(400);
  });
});
