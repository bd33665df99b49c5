import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TestApp } from '../../app.ts';
import { created } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { keyOf, remove, shown } from '../../records/requests.ts';

onEachDatabase('the default SSH credential of a customer', (start) => {
  let app: TestApp;
  let customerId: string;
  /** As the command creates it for the first arbiter. */
  let arbiterKeyId: string;

  const addCredential = (name: string, more = {}) =>
    created(app.admin, '/v1/ssh-credentials', { name, user: 'root', generate: true, ...more });
  const defaultOf = async (id: string, user?: string) =>
    (await app.admin.post('/v1/ssh-credentials/default').send({ customerId: id, user }).expect(200)).body;

  beforeEach(async () => {
    app = await start();
    customerId = await created(app.admin, '/v1/customers', { name: 'ACME' });
    arbiterKeyId = await addCredential('umpire (root)');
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

  it('stays the provider’s if the customer’s nodes use it, or if it was added for all hosts', async () => {
    const host = (address: string) => ({ address, hostKeyFingerprint: keyOf(address) });
    const arbiter = { name: 'north', credentialId: arbiterKeyId, ...host('192.0.2.2') };
    const arbiterId = await created(app.admin, '/v1/arbiters', arbiter);
    const nodes = [host('192.0.2.11'), host('192.0.2.12')];
    await created(app.admin, '/v1/clusters', { customerId, arbiterId, name: 'one', kind: 'corosync', nodes });
    const forAll = await addCredential('all hosts');
    expect(await defaultOf(customerId)).toMatchObject({ id: arbiterKeyId });
    expect(await defaultOf(await created(app.admin, '/v1/customers', { name: 'New' }))).toMatchObject({ id: forAll });
    const own = await addCredential('own', { customerId });
    expect(await defaultOf(customerId)).toMatchObject({ id: own });
  });
});
