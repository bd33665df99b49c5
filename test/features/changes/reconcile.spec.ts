import { created, FINGERPRINT, startJobsApp, type JobsApp } from './jobs-app.ts';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { fingerprintOfKey, generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { addressOf } from '../../unit/votes/rules/worlds.ts';
import { onEachDatabase } from '../each-database.ts';

const OTHER_BLOB = btoa('another host key');
const OTHER_KEY = fingerprintOfKey(OTHER_BLOB);
const SECOND = addressOf(2);

let app: JobsApp;
afterEach(() => app.close());

const ask = (options: object = {}, agent = app.admin, dryRun = false) =>
  agent.post('/v1/jobs').send({ kind: 'reconcile', clusterId: app.clusterId, options, dryRun });
const reconcile = async (options: object = {}) =>
  app.ended(await created(app.admin, '/v1/jobs', { kind: 'reconcile', clusterId: app.clusterId, options }, 202));
const nodes = async () =>
  (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body.nodes as {
    id: string;
    address: string;
    hostKeyId: string;
  }[];

/** The second node is on record with an address at which nothing answers. */
const loseSecond = async (shownKey: string): Promise<void> => {
  const lost = '10.77.9.9';
  await app.database.write((tx) => tx.manager.update(Node, { address: SECOND }, { address: lost }));
  app.hosts.before('gather-node.sh', () => Promise.reject(new SshFailure('ssh_connect_timeout', lost as never)), lost);
  app.ssh.shown.set(SECOND, shownKey);
  if (shownKey === OTHER_KEY) app.hosts.ringKeys.set(2, OTHER_BLOB);
};

onEachDatabase('the records of a cluster that is reconciled', (start) => {
  beforeEach(async () => {
    app = await startJobsApp({ start });
  });

  it('follow a node to its new address, where its known key needs no confirmation', async () => {
    const before = await nodes();
    await loseSecond(FINGERPRINT);
    expect(await reconcile()).toMatchObject({ state: 'done' });
    const after = await nodes();
    expect(after.map(({ id, address }) => [id, address])).toEqual(before.map(({ id, address }) => [id, address]));
    await app.admin.get(`/v1/host-keys/${before[1]?.hostKeyId}`).expect(404);
  });

  it('get no node that the others cannot vouch for, unless the request names it (invariant 33)', async () => {
    await loseSecond(OTHER_KEY);
    app.hosts.ringKeys.clear();
    const { body } = await ask({ hostKeys: [OTHER_KEY] }).expect(409);
    expect(body.findings).toContainEqual(expect.objectContaining({ code: 'node_not_vouched' }));
    expect(app.hosts.logins).not.toContain(SECOND);
    expect(await reconcile({ hostKeys: [OTHER_KEY], addresses: [SECOND] })).toMatchObject({ state: 'done' });
  });

  it('get a new node only once its key is confirmed, and never in a dry run', async () => {
    await loseSecond(OTHER_KEY);
    const before = await nodes();
    const { body } = await ask().expect(409);
    expect(body.findings).toContainEqual(
      expect.objectContaining({ code: 'host_key_unconfirmed', params: { fingerprint: OTHER_KEY } }),
    );
    expect(app.hosts.logins).not.toContain(SECOND);
    expect((await ask({ hostKeys: [OTHER_KEY] }, app.admin, true).expect(200)).body.allowed).toBe(true);
    expect([await nodes(), app.hosts.changes]).toEqual([before, []]);

    expect(await reconcile({ hostKeys: [OTHER_KEY] })).toMatchObject({ state: 'done' });
    const [, added, ...others] = await nodes();
    expect([added?.id === before[1]?.id, others]).toEqual([false, []]);
    const { body: key } = await app.admin.get(`/v1/host-keys/${added?.hostKeyId}`).expect(200);
    expect(key).toMatchObject({ address: SECOND, status: 'confirmed', fingerprint: OTHER_KEY });
  });

  it('lose a node only with a warning that the key stays on it', async () => {
    const supplied = {
      name: 'own',
      user: 'root',
      customerId: app.customerId,
      privateKey: (await generateSshKey('anna')).privateKey.reveal(),
    };
    const credentialId = await created(app.admin, '/v1/ssh-credentials', supplied);
    await app.database.write((tx) => tx.manager.update(Node, { address: SECOND }, { credentialId, name: 'former' }));
    await loseSecond(OTHER_KEY);
    const { body } = await ask({ hostKeys: [OTHER_KEY] }, app.admin, true).expect(200);
    const command = expect.stringMatching(
      /^if .*Quorate.* else \{ sed -i --follow-symlinks .*authorized_keys; \}; fi$/,
    );
    expect(body.findings.filter(({ code }: { code: string }) => code === 'key_left_on_node')).toMatchObject([
      { subject: '10.77.9.9', params: { command } },
    ]);
  });

  it('cannot be made by a customer to use the provider’s credential on another host', async () => {
    await loseSecond(OTHER_KEY);
    const { agent } = await app.tokenFor({ scopes: ['operate'], customerId: app.customerId });
    const { body } = await ask({ hostKeys: [OTHER_KEY] }, agent).expect(409);
    expect(body.findings).toContainEqual(expect.objectContaining({ code: 'credential_not_own' }));
    expect(app.hosts.logins).not.toContain(SECOND);
  });

  it('keep a member that the request calls dead', async () => {
    const { body } = await ask({ deadNodes: [SECOND] }).expect(409);
    expect(body.findings).toMatchObject([{ code: 'dead_node_online' }]);
  });

  it('take the new node ids of a rebuilt cluster in an onboarding, too', async () => {
    await app.database.write((tx) => tx.manager.update(Node, { address: SECOND }, { nodeId: 7 }));
    expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
    expect(await nodes()).toMatchObject([{ nodeId: 1 }, { nodeId: 2 }]);
  });
});
