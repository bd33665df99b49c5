import { beforeAll, expect, it } from 'vitest';
import { ReadHostKeys } from '../../../src/inventory/hosts/read-host-keys.ts';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { created, startJobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { keyOf, patch, shown } from '../records/requests.ts';

const STRANGER = keyOf('a host that the customer chose');

onEachDatabase('the provider’s SSH key and a host that only a customer trusts', (start) => {
  let customer: Agent;
  let ownCredentialId: string;
  const app = forAllTests(() => startJobsApp({ start }));
  beforeAll(async () => {
    ({ agent: customer } = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId }));
    ownCredentialId = await created(customer, '/v1/ssh-credentials', { name: 'own', user: 'root', generate: true });
  });

  /** A cluster whose first node is `NAME.example`. */
  const register = async (agent: Agent, name: string, node: { credentialId: string; hostKeyFingerprint?: string }) => {
    const { customerId, arbiterId } = app;
    const nodes = [`${name}.example`, `second.${name}.example`].map((address) => ({ address, ...node }));
    const id = await created(agent, '/v1/clusters', { customerId, arbiterId, name, kind: 'corosync', nodes });
    const cluster = `/v1/clusters/${id}`;
    const [first] = (await shown(agent, cluster)).nodes;
    return { id, cluster, node: `${cluster}/nodes/${first.id}`, hostKey: `/v1/host-keys/${first.hostKeyId}` };
  };
  const statusOf = async (hostKey: string) => (await shown(app.admin, hostKey)).status;

  it('33: no route lets the customer confirm its key, or combine it with the provider’s credential', async () => {
    const { customerId, arbiterId, credentialId } = app;
    const address = 'taken.example';
    app.ssh.shown.set(address, STRANGER);
    const hostKeyFingerprint = keyOf('the real node');
    const { id, cluster, node, hostKey } = await register(app.admin, 'taken', { credentialId, hostKeyFingerprint });
    const host = { address, credentialId, hostKeyFingerprint: STRANGER };
    const discovery = { customerId, address, credentialId, hostKeys: [STRANGER] };
    const nodes = [host, { ...host, address: 'other.example' }];
    const requests = [
      () => customer.post(`${hostKey}/confirm`).send({ fingerprint: STRANGER }),
      () => patch(customer, node, { hostKeyFingerprint: STRANGER }),
      () => customer.post(`${cluster}/nodes`).send({ ...host, sshPort: 2222 }),
      () => customer.post('/v1/clusters').send({ customerId, arbiterId, name: 'new', kind: 'corosync', nodes }),
      () => customer.post('/v1/clusters').send({ ...discovery, arbiterId }),
      () => customer.post('/v1/clusters/discovery').send(discovery),
    ];
    const codes = [];
    for (const request of requests) codes.push((await request()).body.code);
    expect(codes).toEqual(['credential_not_own', ...Array.from({ length: 5 }, () => 'reference_not_found')]);
    await customer.post('/v1/jobs').send({ kind: 'reconcile', clusterId: id, options: { hostKeys: [STRANGER] } });
    expect((await shown(app.admin, hostKey)).fingerprint).toBe(hostKeyFingerprint);
    await app.admin.post(`${hostKey}/confirm`).send({ fingerprint: STRANGER }).expect(200);
  });

  it('the customer confirms a first key only for its own credential', async () => {
    for (const name of ['first', 'own']) app.ssh.shown.set(`${name}.example`, STRANGER);
    const providers = await register(app.admin, 'first', { credentialId: app.credentialId });
    await customer.post(`${providers.hostKey}/confirm`).expect(403);
    const own = await register(app.admin, 'own', { credentialId: ownCredentialId });
    await customer.post(`${own.hostKey}/confirm`).expect(200);
  });

  it('the customer’s confirmation ends when the node gets the provider’s credential, also after a move', async () => {
    app.ssh.shown.set('moved.example', STRANGER);
    const own = { credentialId: ownCredentialId, hostKeyFingerprint: STRANGER };
    const { node, hostKey } = await register(customer, 'switched', own);
    await patch(app.admin, node, { address: 'moved.example' }).expect(200);
    expect(await statusOf(hostKey)).toBe('confirmed');
    await patch(app.admin, node, { credentialId: app.credentialId }).expect(200);
    expect(await statusOf(hostKey)).toBe('unconfirmed');
  });

  it('a key that the provider has confirmed as well survives that change', async () => {
    const own = { credentialId: ownCredentialId, hostKeyFingerprint: STRANGER };
    const { node, hostKey } = await register(customer, 'compared', own);
    await app.admin.post(`${hostKey}/confirm`).send({ fingerprint: STRANGER }).expect(200);
    await patch(app.admin, node, { credentialId: app.credentialId }).expect(200);
    expect(await statusOf(hostKey)).toBe('confirmed');
  });

  it('a node with the provider’s credential does not inherit the customer’s confirmation of its address', async () => {
    const { credentialId } = app;
    const own = await register(customer, 'again', { credentialId: ownCredentialId, hostKeyFingerprint: STRANGER });
    await customer.post(`${own.cluster}/removal`).expect(200);
    const unreachable = await register(app.admin, 'again', { credentialId });
    app.ssh.shown.set('again.example', STRANGER);
    await app.umpire.app.get(ReadHostKeys, { strict: false }).run();
    expect(await shown(app.admin, unreachable.hostKey)).toMatchObject({ fingerprint: STRANGER, status: 'unconfirmed' });
    await app.admin.post(`${unreachable.cluster}/removal`).expect(200);
    const reachable = await register(app.admin, 'again', { credentialId });
    expect(await statusOf(reachable.hostKey)).toBe('unconfirmed');
    await app.admin.post(`${reachable.cluster}/removal`).expect(200);
    expect(await statusOf((await register(customer, 'again', { credentialId: ownCredentialId })).hostKey)).toBe(
      'confirmed',
    );
  });
});
