import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Cluster, Discovery } from '../../../../client/umpire.ts';
import { Node } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { Routes, type OwnedRoute } from '../../../../src/inventory/hosts/routes.ts';
import type { SshEndpoint } from '../../../../src/inventory/hosts/rules/ssh-endpoint.ts';
import { fingerprintOfKey } from '../../../../src/platform/crypto/ssh-keys.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS } from '../../fake-cluster.ts';
import { codesIn } from '../../records/requests.ts';

const FIRST = addressOf(1);
const SECOND = addressOf(2);
const BLOB = btoa('the host key of node 2');
const SECOND_KEY = fingerprintOfKey(BLOB);

describe('the route of a host (invariant 33)', () => {
  let app: JobsApp;
  let credentialId: string;
  const routes = new Map<string, OwnedRoute>();
  /** By the host key of their node. */
  const tunnels = new Map<string, Required<SshEndpoint>>();
  /** The route of each login to a node. */
  const used: (string | undefined)[] = [];

  const addRoute = (more: Partial<OwnedRoute> = {}): string => {
    const id = randomUUID();
    routes.set(id, {
      route: { id, open: () => Promise.reject(new Error('fake')) },
      customerId: app.customerId,
      ...more,
    });
    return id;
  };
  const discover = (asked: object) =>
    app.admin
      .post('/v1/clusters/discovery')
      .send({ customerId: app.customerId, address: FIRST, credentialId, ...asked });
  const cluster = async () => (await app.admin.get(`/v1/clusters/${app.clusterId}`)).body as Cluster;
  const changeNode = async (position: number, change: object) => {
    const path = `/v1/clusters/${app.clusterId}/nodes/${(await cluster()).nodes[position]?.id}`;
    return app.admin.patch(path).set('If-Match', '*').send(change);
  };

  beforeAll(async () => {
    app = await startJobsApp();
    app.umpire.app.get(Routes, { strict: false }).register({
      find: (id) => Promise.resolve(routes.get(id) ?? null),
      placeOf: (_customerId, hostKey) => Promise.resolve(tunnels.get(hostKey) ?? null),
    });
    const own = { name: 'own', customerId: app.customerId, user: 'root', generate: true };
    credentialId = await created(app.admin, '/v1/ssh-credentials', own);
    app.ssh.shown.set(FIRST, FINGERPRINT).set(SECOND, SECOND_KEY);
    app.hosts.ringKeys.set(2, BLOB);
    app.ssh.answer = (target, options) => {
      if (target.address !== ARBITER_ADDRESS) used.push(target.route?.id);
      return app.hosts.connect(target, options);
    };
  });
  afterAll(() => app.close());

  it('is inherited by the peers behind a jump host', async () => {
    const via = addRoute();
    const found = (await discover({ via, hostKeys: [FINGERPRINT, SECOND_KEY] }).expect(200)).body as Discovery;
    expect(found.nodes).toMatchObject([{ via }, { address: SECOND, via }]);
    expect(new Set(used)).toEqual(new Set([via]));
  });

  it('is part of what a host key was confirmed for', async () => {
    await discover({}).expect(200);
    expect(codesIn((await discover({ via: addRoute() }).expect(409)).body)).toEqual(['host_key_unconfirmed']);
  });

  it('is not inherited if it is a tunnel, whose proven key needs no confirmation', async () => {
    const via = addRoute({ hostKey: FINGERPRINT });
    expect(codesIn((await discover({ via }).expect(200)).body)).toContain('node_not_called_in');
    const second = { address: SECOND, via: addRoute({ hostKey: SECOND_KEY }) };
    const found = (await discover({ via, otherNodes: [second] }).expect(200)).body as Discovery;
    expect(found.nodes).toMatchObject([{ via }, { ...second, hostKey: { status: 'confirmed' } }]);
    expect(codesIn(found)).not.toContain('node_not_called_in');
  });

  it('is found for a peer that has called in, by the host key that the first node sees', async () => {
    const second = { address: SECOND, sshPort: 22, via: addRoute({ hostKey: SECOND_KEY }) };
    tunnels.set(SECOND_KEY, second);
    const found = (await discover({ via: addRoute({ hostKey: FINGERPRINT }) }).expect(200)).body as Discovery;
    expect(found.nodes[1]).toMatchObject({ ...second, hostKey: { status: 'confirmed' } });
  });

  it('does not let a tunnel vouch for a host that the provider’s credential would open', async () => {
    await discover({ via: addRoute({ hostKey: FINGERPRINT }), credentialId: app.credentialId }).expect(409);
  });

  it('cannot be another customer’s, or the provider’s', async () => {
    for (const customerId of [await app.customer('Another'), null])
      expect((await changeNode(0, { via: addRoute({ customerId }) })).status).toBe(400);
  });

  it('tells two nodes with one address apart', async () => {
    expect((await changeNode(1, { address: FIRST })).body).toMatchObject({ code: 'address_taken' });
    expect((await changeNode(1, { address: FIRST, via: addRoute() })).status).toBe(200);
    expect((await changeNode(1, { address: SECOND, via: null })).status).toBe(200);
  });

  it('lets a refusal call one of two nodes with one address by its name', async () => {
    const gone = addRoute();
    await changeNode(1, { address: FIRST, via: gone });
    routes.delete(gone);
    const { id, name } = (await cluster()).nodes[1]!;
    const rename = (to: string | null) => app.database.write((tx) => tx.manager.update(Node, { id }, { name: to }));
    await rename('pve-2');
    const { body } = await app.admin.post('/v1/jobs').send({ kind: 'onboard', clusterId: app.clusterId }).expect(409);
    const message = expect.stringContaining(`pve-2 (${FIRST})`);
    expect(body.findings[0]).toMatchObject({ code: 'route_missing', subject: FIRST, subjectName: 'pve-2', message });
    await rename(name);
    await changeNode(1, { address: SECOND, via: null });
  });

  it('is never replaced by a direct connection, and outlasts an onboarding and a reconcile job', async () => {
    const gone = addRoute();
    const via = addRoute();
    await changeNode(0, { via: gone });
    await changeNode(1, { via });
    routes.delete(gone);
    used.length = 0;
    const refused = await app.admin.post('/v1/jobs').send({ kind: 'onboard', clusterId: app.clusterId }).expect(409);
    expect(JSON.stringify(refused.body)).toContain('route_missing');

    await changeNode(0, { via });
    expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
    const otherNodes = [{ address: SECOND, via: addRoute() }];
    const options = { otherNodes, hostKeys: [SECOND_KEY] };
    const id = await created(app.admin, '/v1/jobs', { kind: 'reconcile', clusterId: app.clusterId, options }, 202);
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expect((await cluster()).nodes).toMatchObject([{ via }, ...otherNodes]);
    expect(new Set(used)).toEqual(new Set([via, otherNodes[0]?.via]));
  });

  it('is replaced in a reconcile job by the new tunnel of a node', async () => {
    const via = addRoute({ hostKey: FINGERPRINT });
    const lost = addRoute();
    await changeNode(0, { via });
    await changeNode(1, { via: lost });
    routes.delete(lost);
    const id = await created(app.admin, '/v1/jobs', { kind: 'reconcile', clusterId: app.clusterId }, 202);
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expect((await cluster()).nodes).toMatchObject([{ via }, tunnels.get(SECOND_KEY)]);
  });
});
