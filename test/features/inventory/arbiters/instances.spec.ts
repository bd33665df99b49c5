import { beforeAll, expect, it } from 'vitest';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { onEachDatabase } from '../../each-database.ts';
import { created, FINGERPRINT } from '../../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../../changes/own-instance.ts';

interface ShownInstance {
  readonly id: string;
  readonly customerId: string | null;
  readonly port: number;
  readonly state: string;
}

onEachDatabase('the qnetd instances of an arbiter', (start) => {
  let credentialId: string;
  let serial = 0;
  const app = forAllTests(() => start({ config: { qnetdPorts: [5410, 5412] } }));
  beforeAll(async () => {
    app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_connect_timeout', address));
    credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'all', user: 'root', generate: true });
  });

  const arbiter = (more: object = {}) => {
    serial += 1;
    const host = { credentialId, hostKeyFingerprint: FINGERPRINT };
    return created(app.admin, '/v1/arbiters', { name: `a${serial}`, address: `192.0.2.${serial}`, ...host, ...more });
  };
  const cluster = (arbiterId: string, customerId: string, name: string) =>
    app.admin.post('/v1/clusters').send({
      arbiterId,
      customerId,
      name,
      kind: 'corosync',
      nodes: [11, 12].map((last) => ({ address: `198.51.100.${last}`, credentialId, hostKeyFingerprint: FINGERPRINT })),
    });
  const instances = async (arbiterId: string): Promise<readonly ShownInstance[]> =>
    (await app.admin.get(`/v1/arbiters/${arbiterId}`).expect(200)).body.instances;
  const prepare = (arbiterId: string, more: object) =>
    app.admin.post('/v1/jobs').send({ kind: 'prepare-arbiter', arbiterId, ...more });

  it('are created per customer with the first cluster; cluster names must be unique only within an instance', async () => {
    const arbiterId = await arbiter();
    const acme = await app.customer('ACME');
    const globex = await app.customer('Globex');
    for (const customerId of [acme, globex]) await cluster(arbiterId, customerId, 'pve').expect(201);
    await cluster(arbiterId, acme, 'second').expect(201);
    expect((await cluster(arbiterId, acme, 'PVE').expect(409)).body.code).toBe('name_taken');
    expect(await instances(arbiterId)).toMatchObject([
      { customerId: acme, port: 5410, state: 'unprepared' },
      { customerId: globex, port: 5411, state: 'unprepared' },
    ]);
    const { body } = await app.admin.get('/v1/audit/events?kind=instance.created').expect(200);
    expect(body.items).toMatchObject([
      { customerId: globex, data: { arbiterId, port: 5411 } },
      { customerId: acme, data: { arbiterId, port: 5410 } },
    ]);
  });

  it('get distinct ports, even when created concurrently', async () => {
    const arbiterId = await arbiter();
    const customers = await Promise.all(['c1', 'c2', 'c3'].map((name) => app.customer(name)));
    const answers = await Promise.all(customers.map((customerId) => cluster(arbiterId, customerId, 'one')));
    expect(answers.map(({ status }) => status)).toEqual([201, 201, 201]);
    expect((await instances(arbiterId)).map(({ port }) => port).toSorted()).toEqual([5410, 5411, 5412]);
    const { body } = await cluster(arbiterId, await app.customer('c4'), 'one').expect(409);
    expect(body.code).toBe('no_port_left');
  });

  it('are shared on a shared arbiter, where a customer can also get a dedicated one', async () => {
    const arbiterId = await arbiter({ isolation: 'shared' });
    const customerId = await app.customer('sharing');
    await cluster(arbiterId, customerId, 'one').expect(201);
    expect(await instances(arbiterId)).toMatchObject([{ customerId: null, port: 5403 }]);
    // No host is reachable here, so no job starts. Still, a real request reserves a port and a dry run does not.
    await prepare(arbiterId, { options: { customerId }, dryRun: true }).expect(200);
    expect(await instances(arbiterId)).toHaveLength(1);
    await prepare(arbiterId, { options: { customerId } }).expect(409);
    expect(await instances(arbiterId)).toMatchObject([{ port: 5403 }, { customerId, port: 5410 }]);
  });

  it('receive a customer’s new clusters on a shared arbiter once they run, even with a name that is taken on the shared instance', async () => {
    const arbiterId = await arbiter({ isolation: 'shared' });
    const customerId = await app.customer('on its way');
    await cluster(arbiterId, customerId, 'one').expect(201);
    await cluster(arbiterId, customerId, 'ONE').expect(409);
    await takeOwnForPrepared(app, arbiterId, customerId);
    await cluster(arbiterId, customerId, 'ONE').expect(201);
    await cluster(arbiterId, await app.customer('staying'), 'one').expect(409);
  });

  it('are selected by customer in an arbiter job', async () => {
    const arbiterId = await arbiter();
    const customerId = await app.customer('without one');
    const unnamed = await prepare(arbiterId, {}).expect(400);
    expect(unnamed.body).toMatchObject({
      code: 'instance_not_named',
      findings: [
        {
          code: 'instance_not_named',
          subject: 'options.customerId',
          message: expect.stringMatching(/: umpire prepare .+ --customer NAME$/),
        },
      ],
    });
    const absent = '01900000-0000-7000-8000-000000000000';
    await prepare(arbiterId, { options: { customerId: absent } }).expect(404);
    // Only `prepare-arbiter` creates an instance.
    await app.admin.post('/v1/jobs').send({ kind: 'rotate', arbiterId, options: { customerId } }).expect(404);
    expect(await instances(arbiterId)).toEqual([]);
  });

  it('prevent the deletion of their customer while they may be running', async () => {
    const arbiterId = await arbiter();
    const customerId = await app.customer('held');
    const { body } = await cluster(arbiterId, customerId, 'one').expect(201);
    await app.admin.post(`/v1/clusters/${body.id}/removal`).expect(200);
    const customer = await app.admin.get(`/v1/customers/${customerId}`).expect(200);
    const deletion = () =>
      app.admin.delete(`/v1/customers/${customerId}`).set('If-Match', customer.headers['etag'] ?? '');
    expect(await instances(arbiterId)).toEqual([]);
    await deletion().expect(204);
  });
});
