import { afterEach, beforeEach, expect, it } from 'vitest';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { ReadHosts } from '../../../src/inventory/hosts/read-hosts.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { Database } from '../../../src/platform/database/database.ts';
import { generateSshKey, readSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { must } from '../../unit/certificates/x509/authority.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf, told } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { limitConnections } from './limited-hosts.ts';
import { codesIn, keyOf, patch, shown } from './requests.ts';

const FIRST = addressOf(1);
const SECOND = addressOf(2);

interface Left {
  readonly subject: string;
  readonly params: { readonly reason: string };
}

const reasonsIn = ({ findings }: { findings: readonly Left[] }): string[] =>
  findings.map(({ subject, params }) => `${subject} ${params.reason}`);
const onBoth = (reason: string): string[] => [`${FIRST} ${reason}`, `${SECOND} ${reason}`];

onEachDatabase('removing the SSH key from a cluster’s nodes', (start) => {
  let app: JobsApp;
  let cluster: string;
  let credential: { id: string; publicKey: string };
  /** The nodes share one file, as on Proxmox VE. */
  let authorized: Set<string>;
  let down: string | null;

  beforeEach(async () => {
    app = await startJobsApp({ start });
    cluster = `/v1/clusters/${app.clusterId}`;
    const own = { name: 'own', user: 'root', generate: true, customerId: app.customerId };
    credential = (await app.admin.post('/v1/ssh-credentials').send(own).expect(201)).body;
    for (const { id, address } of (await shown(app.admin, cluster)).nodes) {
      const change = { credentialId: credential.id, hostKeyFingerprint: keyOf(address) };
      await patch(app.admin, `${cluster}/nodes/${id}`, change).expect(200);
    }
    [authorized, down] = [new Set([credential.publicKey]), null];
    app.ssh.answer = async (target, options) => {
      const { address, privateKey } = target;
      if (address === down) throw new SshFailure('ssh_connect_timeout', address);
      if ([FIRST, SECOND].includes(address) && !authorized.has(must(readSshKey(privateKey, 'key')).publicKey))
        throw new SshFailure('ssh_authentication_failed', address);
      return app.hosts.connect(target, options);
    };
    for (const address of [FIRST, SECOND]) app.hosts.authorizedKeys.set(address, authorized);
  });
  afterEach(() => app.close());

  const removal = async (options = {}, path = cluster) =>
    (await app.admin.post(`${path}/removal`).send(options).expect(200)).body;
  const onboard = async () => expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const rotate = async () => {
    const path = `/v1/ssh-credentials/${credential.id}`;
    await app.admin.post(`${path}/rotation`).expect(202);
    await app.tick('rotate-ssh-keys');
    return (await shown(app.admin, path)).rotation;
  };

  it('is offered by an off-boarding, can follow it, and then holds up neither a rotation nor the deletion', async () => {
    await onboard();
    expect(await app.ended(await app.offboard())).toMatchObject({
      findings: [{ code: 'key_not_removed', action: { command: expect.stringMatching(/ --remove-key$/) } }],
    });
    expect(authorized.size).toBe(1);
    expect(await app.ended(await app.offboard({ removeKey: true }))).toMatchObject({
      state: 'done',
      steps: [FIRST, SECOND].map((subject) => ({ name: 'remove-key', subject, finding: null })),
    });
    expect(authorized.size).toBe(0);
    expect(await rotate()).toBeNull();
    expect(await removal()).toMatchObject({ findings: [] });
  });

  it(
    'waits until no node has leftovers, and is not taken for done after another onboarding',
    { tags: 'thorough' },
    async () => {
      await onboard();
      app.hosts.before('delete-database.sh', () => refusing('run_not_written'), SECOND);
      const { steps } = await app.ended(await app.offboard({ removeKey: true }));
      expect(steps.slice(-2)).toMatchObject(
        [1, 2].map(() => ({ finding: { params: { reason: 'leftovers' }, action: null } })),
      );
      expect(authorized.size).toBe(1);
      app.hosts.leave('delete-database.sh');
      await app.ended(await app.offboard({ removeKey: true }));
      expect(authorized.size).toBe(0);

      authorized.add(credential.publicKey);
      await onboard();
      await app.ended(await app.offboard());
      expect(reasonsIn(await removal({ keepKey: true }))).toEqual(onBoth('asked'));
    },
  );

  it(
    'takes both keys of a rotation, and names a node that does not answer, also in the audit log',
    { tags: 'thorough' },
    async () => {
      down = SECOND;
      const { publicKey } = await rotate();
      expect(authorized.size).toBe(2);
      await removal();
      expect(authorized.size).toBe(0);
      const [one, other] = [credential.publicKey, publicKey].map((key: string) => key.split(' ')[1]);
      const command = `sed -i --follow-symlinks '\\|${one}|d; \\|${other}|d' ~root/.ssh/authorized_keys`;
      expect(await shown(app.admin, '/v1/audit/events?kind=node.access-left')).toMatchObject({
        items: [{ data: { address: SECOND, command } }],
      });
      expect(await rotate()).toBeNull();
    },
  );

  it('leaves a key that the user supplied, and does not even log in', async () => {
    const { privateKey, publicKey } = await generateSshKey('anna@laptop');
    await patch(app.admin, `/v1/ssh-credentials/${credential.id}`, { privateKey: privateKey.reveal() }).expect(200);
    const answer = await removal();
    expect(reasonsIn(answer)).toEqual(onBoth('supplied'));
    expect(answer.findings[0].action).toMatchObject({
      hosts: [FIRST],
      command: expect.stringContaining(publicKey.split(' ')[1] ?? '?'),
    });
    expect(app.hosts.logins).toEqual([]);
  });

  it('leaves it to the last cluster that is registered on one of the machines', { tags: 'thorough' }, async () => {
    const twinId = await created(app.admin, '/v1/clusters', {
      customerId: app.customerId,
      arbiterId: app.arbiterId,
      name: 'twin',
      kind: 'corosync',
      nodes: [SECOND, '192.0.2.99'].map((address) => ({ address, hostKeyFingerprint: keyOf(address) })),
    });
    const forgotten = await app.admin.post(`/v1/clusters/${twinId}/forget`).send({ dryRun: true }).expect(200);
    const removed = await removal({}, `/v1/clusters/${twinId}`);
    expect(reasonsIn(removed)).toEqual([`${SECOND} needed`, '192.0.2.99 needed']);
    // A command would lock Umpire out of the other cluster (invariant 40).
    for (const { findings } of [forgotten.body, removed])
      expect(findings).toMatchObject([{ action: null }, { action: null }]);
    expect(await removal({ dryRun: true })).toMatchObject({ findings: [] });
    expect(authorized.size).toBe(1);
    expect(await removal()).toMatchObject({ findings: [] });
    expect(authorized.size).toBe(0);
  });

  it('is not misled by a spare login to nodes that limit connections', async () => {
    await using limit = limitConnections(app.ssh);
    const service = app.umpire.app;
    const { nodes } = await service.get(ClustersStore).require(service.get(Database).read, EVERYTHING, app.clusterId);
    const logIn = () =>
      service
        .get(ReadHosts)
        .many(nodes, new AbortController().signal, (sessionOf) =>
          Promise.all(nodes.map(({ id, address }) => sessionOf(id, address).open())),
        );
    // Two at a time, so that one stays spare while the removal uses the other.
    for (let round = 0; round < 4; round += 1) await Promise.all([logIn(), logIn()]);
    expect(limit.waits).not.toEqual([]);
    expect(reasonsIn(await removal())).toEqual([]);
    expect(authorized.size).toBe(0);
  });

  it('says so if sshd still accepts it', { tags: 'thorough' }, async () => {
    app.hosts.before('authorize-key.sh', () => told(''));
    expect(reasonsIn(await removal())).toEqual(onBoth('still-accepted'));
  });

  it('does not take a refused login for proof that it is gone', { tags: 'thorough' }, async () => {
    authorized.clear();
    expect(reasonsIn(await removal())).toEqual(onBoth('failed'));
  });

  it('changes no node while the service is frozen (invariant 29), and a forgotten cluster gets the command too', async () => {
    const { body } = await app.admin.post(`${cluster}/forget`).send({ dryRun: true }).expect(200);
    expect(codesIn(body)).toEqual(['left_on_host', 'left_on_host']);
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    const answer = await removal();
    expect(reasonsIn(answer)).toEqual(onBoth('frozen'));
    expect(answer.findings[0].action).toEqual(body.findings[0].action);
    expect(authorized.size).toBe(1);
  });
});
