import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { report } from '../../unit/corosync/facts/frames.ts';
import { addressOf, told } from '../fake-cluster.ts';
import { codesIn } from '../records/requests.ts';
import { created, startJobsApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

const SECOND = addressOf(2);
const ANY_ID = '01900000-0000-7000-8000-000000000000';

describe('a node whose address leads to a twin of another customer (invariant 33)', () => {
  const app = forAllTests(startJobsApp);
  afterEach(() => {
    app.hosts.twins.clear();
    app.hosts.leave('prove-membership.sh');
    app.hosts.leave('write-config.sh');
  });

  const ask = (kind: string, options: object = {}) =>
    app.admin.post('/v1/jobs').send({ kind, clusterId: app.clusterId, options });

  it('is named instead of the advice to make the files identical', async () => {
    const second = app.hosts.cluster.node(SECOND);
    app.hosts.twins.add(SECOND);
    second.config += '# another customer\n';
    const { body } = await ask('onboard').expect(409);
    second.config = app.hosts.cluster.config;
    expect(codesIn(body)).toEqual(['not_one_cluster']);
    expect(app.hosts.changes).toEqual([]);
  });

  it('is not let through because corosync names no members', async () => {
    app.hosts.before('prove-membership.sh', ({ args }) =>
      told(report({ ring: told(''), heard: told('') }, args[0] ?? '')),
    );
    expect(codesIn((await ask('onboard').expect(409)).body)).toEqual(['membership_not_tested']);
  });

  it('a twin that takes a node’s place after the plan stops the job before the reload', async () => {
    app.hosts.before('write-config.sh', () => void app.hosts.twins.add(SECOND));
    const job = await app.ended(await app.onboard());
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'not_one_cluster' } });
    expect(job.steps.find(({ finding }) => finding !== null)?.name).toBe('reload');
  });

  describe('in an onboarded cluster', () => {
    beforeAll(async () => {
      expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
      await takeOwnForPrepared(app, app.arbiterId, app.customerId);
    });

    it.each([
      ['reconcile', {}],
      ['offboard', {}],
      ['move', { to: 'own' }],
      ['rotate', {}],
      ['install-agent', { reportTo: 'https://umpire.example' }],
      ['remove-agent', {}],
      ['revoke', { nodeId: 1, reason: 'superseded', now: true }],
      ['trust-ca', { caId: ANY_ID }],
      ['distrust-ca', { caId: ANY_ID }],
    ])('stops %s before anything is changed', async (kind, options) => {
      app.hosts.twins.add(SECOND);
      const before = app.hosts.changes.length;
      expect(codesIn((await ask(kind, options).expect(409)).body)[0]).toBe('not_one_cluster');
      expect(app.hosts.changes).toHaveLength(before);
    });

    it('refuses to take it over through a second record, and tells only the provider whose it is', async () => {
      const customerId = await created(app.admin, '/v1/customers', { name: 'Copy' });
      const { body: first } = await app.admin.get(`/v1/clusters/${app.clusterId}`);
      const { body: key } = await app.admin.get(`/v1/host-keys/${first.nodes[0].hostKeyId}`);
      const nodes = [addressOf(1), addressOf(9)].map((address) => ({
        address,
        credentialId: app.credentialId,
        hostKeyFingerprint: key.fingerprint,
      }));
      const copy = { customerId, arbiterId: app.arbiterId, name: 'copy', kind: 'corosync', nodes };
      const clusterId = await created(app.admin, '/v1/clusters', copy);
      const own = await app.tokenFor({ scopes: ['operate'], customerId });
      const before = app.hosts.changes.length;

      for (const kind of ['onboard', 'reconcile', 'offboard']) {
        const { body } = await app.admin.post('/v1/jobs').send({ kind, clusterId }).expect(409);
        expect(body.findings).toMatchObject([
          { code: 'node_in_two_clusters', message: expect.stringContaining(`${first.name} (The customer)`) },
        ]);
      }
      const { text } = await own.agent.post('/v1/jobs').send({ kind: 'reconcile', clusterId }).expect(409);
      expect(text).toContain('is a node of another cluster');
      expect(text).not.toMatch(new RegExp(`The customer|${app.clusterId}`));
      expect(app.hosts.changes).toHaveLength(before);
    });

    it('does not hold up a revocation that changes only the arbiter', async () => {
      app.hosts.twins.add(SECOND);
      const { body } = await ask('revoke', { nodeId: 1, reason: 'superseded' }).expect(202);
      expect(await app.ended(body.id)).toMatchObject({ state: 'done' });
    });
  });
});
