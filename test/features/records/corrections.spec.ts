import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fingerprintOfKey, generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { report } from '../../unit/corosync/facts/frames.ts';
import type { Agent } from '../app.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { codesIn, keyOf, patch, remove, shown } from './requests.ts';

onEachDatabase('correcting records', (start) => {
  let app: JobsApp;
  let admin: Agent;
  let jobId: string;
  let cluster: string;
  let node: string;
  beforeAll(async () => {
    app = await startJobsApp({ start });
    ({ admin } = app);
    ({ id: jobId } = await app.ended(await app.onboard()));
    cluster = `/v1/clusters/${app.clusterId}`;
    node = `${cluster}/nodes/${(await shown(admin, cluster)).nodes[0].id}`;
  });
  afterAll(() => app.close());

  const tokenOf = async (customerId: string) => (await app.tokenFor({ scopes: ['admin'], customerId })).agent;
  const hostKeyOf = ({ hostKeyId }: { hostKeyId: string }) => shown(admin, `/v1/host-keys/${hostKeyId}`);
  const register = async (customerId: string, name: string, nodes: object[]) => {
    const body = { customerId, arbiterId: app.arbiterId, name, kind: 'corosync', nodes };
    return (await admin.post('/v1/clusters').send(body).expect(201)).body;
  };

  it('a node of an onboarded cluster takes its confirmed key to a new address, whatever is presented there', async () => {
    app.ssh.shown.set('new.example', keyOf('stranger'));
    const { version } = await shown(admin, cluster);
    await admin.patch(node).send({}).expect(428);
    const { body } = await patch(admin, node, { address: 'NEW.example', sshPort: 2222 }).expect(200);
    expect(await hostKeyOf(body.nodes[0])).toMatchObject({
      address: 'new.example',
      port: 2222,
      status: 'confirmed',
      fingerprint: FINGERPRINT,
    });
    await admin.patch(node).set('If-Match', `"${version}"`).send({}).expect(412);
    expect((await patch(admin, node, { address: '10.77.1.2', sshPort: 22 })).body.code).toBe('address_taken');
    await patch(admin, node, { address: '10.77.1.1', sshPort: 22, hostKeyFingerprint: keyOf('new') }).expect(200);
    expect((await hostKeyOf(body.nodes[0])).fingerprint).toBe(keyOf('new'));
  });

  it('a customer cannot point the provider’s credential at another host', async () => {
    const own = await tokenOf(app.customerId);
    const host = { address: 'other.example' };
    expect((await patch(own, node, host)).body.code).toBe('reference_not_found');
    expect((await own.post(`${cluster}/nodes`).send(host)).body.code).toBe('reference_not_found');
    const { body } = await own.post('/v1/clusters/discovery').send({ ...host, customerId: app.customerId });
    expect(body.code).toBe('credential_not_named');
  });

  it('an arbiter’s new address names the clusters to reconcile; a node with the old one does not reveal its output', async () => {
    const arbiter = `/v1/arbiters/${app.arbiterId}`;
    const { body } = await patch(admin, arbiter, { address: '10.77.0.9' }).expect(200);
    expect(body.findings).toMatchObject([
      { code: 'clusters_use_old_address', params: { clusterIds: [app.clusterId] } },
    ]);
    expect(await hostKeyOf(body)).toMatchObject({ address: '10.77.0.9', status: 'confirmed' });
    const added = await admin.post(`${cluster}/nodes`).send({ address: ARBITER_ADDRESS }).expect(201);
    const transcript = async (agent: Agent) =>
      (await agent.get(`/v1/jobs/${jobId}/transcript?limit=500`).expect(200)).text;
    expect(await transcript(admin)).toContain('Client address:');
    expect(await transcript(await tokenOf(app.customerId))).not.toContain('Client address:');
    await remove(admin, `${cluster}/nodes/${added.body.nodes[2].id}`).expect(200);
    await patch(admin, arbiter, { address: ARBITER_ADDRESS }).expect(200);
  });

  it('an arbiter and a credential with typos can be corrected, and deleted once unused', async () => {
    const credentialId = await created(admin, '/v1/ssh-credentials', { name: 'x', user: 'rot', generate: true });
    const credential = `/v1/ssh-credentials/${credentialId}`;
    const arbiter = `/v1/arbiters/${await created(admin, '/v1/arbiters', { name: 'south', address: 'typo.example', credentialId })}`;
    app.ssh.shown.set('south.example', keyOf('south'));
    const { body } = await patch(admin, arbiter, { address: 'south.example' }).expect(200);
    expect(await hostKeyOf(body)).toMatchObject({ status: 'unconfirmed', fingerprint: keyOf('south') });
    expect((await patch(admin, arbiter, { name: 'north' })).body.code).toBe('name_taken');
    const { privateKey, fingerprint } = await generateSshKey('given');
    await patch(admin, credential, { user: 'root', privateKey: privateKey.reveal() }).expect(200);
    expect(await shown(admin, credential)).toMatchObject({ name: 'x', user: 'root', fingerprint, version: 2 });
    expect((await remove(admin, credential)).body.code).toBe('credential_in_use');
    expect((await remove(admin, `/v1/arbiters/${app.arbiterId}`)).body).toMatchObject({
      code: 'arbiter_not_empty',
      detail: expect.stringContaining('still has 1 cluster.'),
    });
    for (const path of [arbiter, credential]) await remove(admin, path).expect(204);
    for (const path of [arbiter, credential, `/v1/host-keys/${body.hostKeyId}`]) await admin.get(path).expect(404);
  });

  it('a confirmed key is remembered after a deletion, but only for that customer, address and key', async () => {
    const nodes = [{ address: 'a.example' }, { address: 'b.example' }];
    const first = await register(
      app.customerId,
      'again',
      nodes.map((one) => ({ ...one, hostKeyFingerprint: keyOf(one.address) })),
    );
    await admin.post(`/v1/clusters/${first.id}/removal`).expect(200);
    for (const { address } of nodes) app.ssh.shown.set(address, keyOf('a.example'));
    const second = await register(app.customerId, 'again', nodes);
    const foreign = await register(await app.customer('Neighbour'), 'foreign', nodes);
    const keys = await Promise.all([...second.nodes, foreign.nodes[0]].map(hostKeyOf));
    expect(keys.map(({ status }) => status)).toEqual(['confirmed', 'unconfirmed', 'unconfirmed']);
  });

  it('repeated nodes and customers get a warning, but only for those who may see both', async () => {
    const nodes = (...keys: string[]) =>
      keys.map((key, index) => ({ address: `192.0.2.${index + 1}`, hostKeyFingerprint: keyOf(key) }));
    const namesake = (name: string, id: string) =>
      created(admin, '/v1/customers', { name, externalRefs: [{ system: 'psa', id }] });
    const one = await namesake('Bakery', '1');
    const two = await namesake('BAKERY', '2');
    const first = await register(one, 'first', nodes('p', 'q'));
    expect((await register(two, 'same-addresses', nodes('r', 's'))).findings).toEqual([]);
    const twin = await register(two, 'twin', nodes('t', 'p'));
    expect(twin.findings).toMatchObject([
      { code: 'node_in_two_clusters', subject: '192.0.2.2', params: { clusterId: first.id } },
    ]);
    expect((await shown(admin, `/v1/customers/${one}`)).findings).toMatchObject([
      { code: 'customer_name_repeated', params: { customerId: two } },
    ]);
    const own = await tokenOf(two);
    for (const path of [`/v1/clusters/${twin.id}`, `/v1/customers/${two}`])
      expect((await shown(own, path)).findings).toEqual([]);
  });

  describe('discovery', () => {
    const address = 'seed.example';
    const nodelist = [1, 2, 3].map((id) => `node {\nname: n${id}\nnodeid: ${id}\nring0_addr: ring${id}\n}\n`).join('');
    const config = `totem {\ncluster_name: found\nconfig_version: 1\n}\nnodelist {\n${nodelist}}\n`;
    const prints = (more: object = {}) => {
      const sections = {
        config: told(btoa(config)),
        ownAddresses: told('198.51.100.2 \n'),
        resolved: told('n1 127.0.1.1\nn1 203.0.113.1\nring1 198.51.100.1\nring2 198.51.100.2\n'),
        peerKeys: told(`1 ssh-ed25519 ${btoa('n1')}\n`),
        ...more,
      };
      app.hosts.before('discover-cluster.sh', ({ args }) => told(report(sections, args[0] ?? '')));
    };
    const hostKeys = [keyOf(address)];
    const discover = (more: object) =>
      admin.post('/v1/clusters/discovery').send({ customerId: app.customerId, address, ...more });
    beforeAll(() => {
      for (const at of [address, '127.0.1.1']) app.ssh.shown.set(at, keyOf(at));
      app.ssh.shown.set('198.51.100.1', fingerprintOfKey(btoa('n1')));
    });

    it('does not log in before the key is confirmed', async () => {
      const { body } = await discover({ hostKeys: [keyOf('another')] }).expect(409);
      expect(body.findings).toMatchObject([{ code: 'host_key_unconfirmed', params: { fingerprint: hostKeys[0] } }]);
      expect(app.hosts.logins).not.toContain(address);
    });

    it.each([{ config: told('') }, { config: told('no base64') }, { ownAddresses: told('') }])(
      'refuses a host that is no node: %j',
      async (wrong) => {
        prints(wrong);
        expect(codesIn((await discover({ hostKeys }).expect(409)).body)).toEqual(['cluster_not_discovered']);
      },
    );

    it('registers a cluster from one address, with ring addresses that are names or unreachable', async () => {
      prints();
      const asked = { customerId: app.customerId, arbiterId: app.arbiterId, address, hostKeys };
      await admin
        .post('/v1/clusters')
        .send({ ...asked, name: 'both' })
        .expect(400);
      const { body } = await admin.post('/v1/clusters').send(asked).expect(201);
      const nodes = [{ address: '198.51.100.1' }, { address, nodeId: 2, name: 'n2' }, { address: 'ring3' }];
      expect(body).toMatchObject({ name: 'found', kind: 'corosync', nodes });
      expect(codesIn(body)).toEqual(['host_key_unconfirmed', 'node_not_reached']);
      expect(app.hosts.logins).not.toContain('198.51.100.1');
      expect(codesIn((await discover({}).expect(200)).body)).toContain('node_in_two_clusters');
    });
  });
});
