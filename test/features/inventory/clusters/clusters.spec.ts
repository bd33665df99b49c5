import { describe, expect, it } from 'vitest';
import { forAllTests } from '../../../runner/set-up.ts';
import { holdUp } from '../../changes/interferences.ts';
import { created, FINGERPRINT, startJobsApp } from '../../changes/jobs-app.ts';

const ABSENT = '01900000-0000-7000-8000-000000000000';

describe('clusters', () => {
  let serial = 0;
  const app = forAllTests(startJobsApp);

  const nodes = (...addresses: string[]) =>
    addresses.map((address) => ({ address, credentialId: app.credentialId, hostKeyFingerprint: FINGERPRINT }));
  const body = (more: object = {}) => ({
    customerId: app.customerId,
    arbiterId: app.arbiterId,
    name: `cluster-${(serial += 1)}`,
    kind: 'corosync',
    nodes: nodes('192.0.2.1', '192.0.2.2'),
    ...more,
  });
  const register = (more: object = {}) => app.admin.post('/v1/clusters').send(body(more));
  const codesOf = (answer: { body: { code: string; findings?: { code: string }[] } }) => [
    answer.body.code,
    ...(answer.body.findings ?? []).map(({ code }) => code),
  ];

  it('are registered with their nodes in the given order, without running any command on them', async () => {
    const { body: cluster, headers } = await register({ nodes: nodes('192.0.2.9', 'NODE.example') }).expect(201);
    expect(cluster).toMatchObject({ state: 'registered', device: null, version: 1 });
    expect(cluster.nodes.map(({ address, nodeId }: { address: string; nodeId: null }) => [address, nodeId])).toEqual([
      ['192.0.2.9', null],
      ['node.example', null],
    ]);
    expect((await app.admin.get(headers['location'] ?? '').expect(200)).body).toEqual(cluster);
    expect(app.hosts.logins).toEqual([]);
  });

  it.each(['taken', 'TAKEN', 'Taken'])(
    'need a name that is unique on their arbiter: "%s" conflicts with "taken"',
    async (name) => {
      await register({ name: 'taken' });
      expect(codesOf(await register({ name }).expect(409))).toContain('name_taken');
      const { body: other } = await register().expect(201);
      const renaming = app.admin.patch(`/v1/clusters/${other.id}`).set('If-Match', '*').send({ name });
      expect(codesOf(await renaming.expect(409))).toContain('name_taken');
    },
  );

  it.each([
    ['an unknown arbiter', () => ({ arbiterId: ABSENT }), 'reference_not_found'],
    ['an unknown customer', () => ({ customerId: ABSENT }), 'reference_not_found'],
    [
      'an unknown credential',
      () => ({ nodes: nodes('192.0.2.1', '192.0.2.2').map((node) => ({ ...node, credentialId: ABSENT })) }),
      'reference_not_found',
    ],
    ['one node', () => ({ nodes: nodes('192.0.2.1') }), 'invalid_field'],
    ['one node twice', () => ({ nodes: nodes('host.example', 'HOST.example') }), 'invalid_field'],
    [
      '33 nodes',
      () => ({ nodes: nodes(...Array.from({ length: 33 }, (_, index) => `192.0.2.${index + 1}`)) }),
      'invalid_field',
    ],
    ['a name that NSS would treat as a pattern', () => ({ name: '*.example' }), 'invalid_field'],
    ['an unknown kind', () => ({ kind: 'pacemaker' }), 'invalid_field'],
    [
      'an unknown field in a node',
      () => ({ nodes: nodes('192.0.2.1', '192.0.2.2').map((node) => ({ ...node, user: 'root' })) }),
      'unknown_field',
    ],
  ])('cannot be registered with %s', async (_, wrong, code) => {
    expect(codesOf(await register(wrong()).expect(400))).toContain(code);
  });

  it('cannot use another customer’s credential', async () => {
    const customerId = await app.customer('Another');
    const credentialId = await created(app.admin, '/v1/ssh-credentials', {
      name: 'x',
      user: 'root',
      generate: true,
      customerId,
    });
    const foreign = nodes('192.0.2.1', '192.0.2.2').map((node) => ({ ...node, credentialId }));
    expect(codesOf(await register({ nodes: foreign }).expect(400))).toContain('reference_not_found');
    await register({ nodes: foreign, customerId }).expect(201);
  });

  it('can be filtered by customer and arbiter', async () => {
    const customerId = await app.customer('With one cluster');
    const { body: cluster } = await register({ customerId }).expect(201);
    const found = (await app.admin.get(`/v1/clusters?customerId=${customerId}`).expect(200)).body.items;
    expect(found).toEqual([{ ...cluster, vote: null }]);
    expect((await app.admin.get(`/v1/clusters?arbiterId=${ABSENT}`).expect(200)).body.items).toEqual([]);
  });

  it('can be renamed or deleted only with their current version', async () => {
    const { body: cluster, headers } = await register().expect(201);
    const path = `/v1/clusters/${cluster.id}`;
    const name = `renamed-${serial}`;
    await app.admin.patch(path).send({ name }).expect(428);
    await app.admin.patch(path).set('If-Match', '"99"').send({ name }).expect(412);
    const renamed = await app.admin
      .patch(path)
      .set('If-Match', headers['etag'] ?? '')
      .send({ name })
      .expect(200);
    expect(renamed.body).toMatchObject({ name, version: 2 });
    await app.admin.post(`${path}/removal`).expect(200);
    await app.admin.get(path).expect(404);
    await app.admin.get(`/v1/host-keys/${cluster.nodes[0].hostKeyId}`).expect(404);
  });

  it('cannot be renamed during a job or after onboarding', async () => {
    const path = `/v1/clusters/${app.clusterId}`;
    const begin = holdUp(app.hosts, 'request-key.sh');
    const id = await app.onboard();
    const etag = async () => (await app.admin.get(path).expect(200)).headers['etag'] ?? '';
    const refusals = async (): Promise<string[]> => {
      const version = await etag();
      const renamed = await app.admin.patch(path).set('If-Match', version).send({ name: 'other' }).expect(409);
      const removed = await app.admin.post(`${path}/removal`).expect(409);
      return [renamed.body.code, removed.body.code];
    };
    expect(await refusals()).toEqual(['cluster_busy', 'cluster_busy']);
    begin();
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expect(await refusals()).toEqual(['cluster_onboarded', 'cluster_onboarded']);
  });
});
