/** @module-tag thorough */
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Cluster, Credential, JumpHost, Scan } from '../../../../client/umpire.ts';
import { JumpRoutes } from '../../../../src/inventory/jump-hosts/jump-route.ts';
import { Ssh2Connector } from '../../../../src/platform/ssh/ssh2-connector.ts';
import type { Ssh } from '../../../../src/platform/ssh/ssh.ts';
import { directoryForAllTests, forAllTests } from '../../../runner/set-up.ts';
import { Sshd } from '../../../unit/platform/ssh/sshd.ts';
import { created, eventually, FINGERPRINT, startJobsApp } from '../../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS } from '../../fake-cluster.ts';
import { SshHosts, type HostPlace } from '../../ssh-hosts.ts';
import { freePort } from '../../../machine/free-port.ts';

describe('a real sshd as a jump host, with an account that may only forward', { tags: 'sshd' }, () => {
  const directory = directoryForAllTests();
  const authorizedKeys = join(directory, 'authorized_keys');
  let sshd: Sshd;
  let credential: Credential;
  let via: string;
  let first: HostPlace;

  const startSshd = (...more: string[]) =>
    Sshd.start(['ed25519'], [`AuthorizedKeysFile ${authorizedKeys}`, 'MaxSessions 0', ...more]);
  const authorize = (...keys: string[]): void => writeFileSync(authorizedKeys, `${keys.join('\n')}\n`);
  const placeOf = ({ target }: Sshd): HostPlace => ({
    address: target.address,
    sshPort: target.port,
    hostKeyFingerprint: target.hostKey,
  });
  const request = (name: string, place: Partial<HostPlace>) => ({
    name,
    customerId: app.customerId,
    credentialId: credential.id,
    ...place,
  });
  const register = (name: string, place: Partial<HostPlace>) =>
    created(app.admin, '/v1/jump-hosts', request(name, place));
  const patch = (path: string, body: object) => app.admin.patch(path).set('If-Match', '*').send(body).expect(200);
  const remove = (id: string) => app.admin.delete(`/v1/jump-hosts/${id}`).set('If-Match', '*');
  const scan = async (through: string, { address, sshPort }: Omit<HostPlace, 'hostKeyFingerprint'> = first) =>
    (await app.admin.post('/v1/host-keys/scan').send({ address, sshPort, via: through }).expect(200)).body as Scan;
  const routeNodes = async (through: string | null): Promise<void> => {
    const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`)).body as Cluster;
    for (const [at, { id }] of nodes.entries())
      await patch(`/v1/clusters/${app.clusterId}/nodes/${id}`, { ...behind.placeOf(addressOf(at + 1)), via: through });
  };

  const app = forAllTests(startJobsApp);
  const behind = forAllTests(() => SshHosts.start(app.hosts));
  beforeAll(async () => {
    first = behind.placeOf(addressOf(1));
    const real = new Ssh2Connector(app.clock);
    app.ssh.answer = (target, options) =>
      (target.address === ARBITER_ADDRESS ? app.hosts : real).connect(target, options);
    vi.spyOn(app.ssh as Ssh, 'readHostKey').mockImplementation((...args) => real.readHostKey(...args));
    sshd = await startSshd();
    const asked = { name: 'jump', customerId: app.customerId, user: sshd.target.user, generate: true };
    credential = (await app.admin.post('/v1/ssh-credentials').send(asked).expect(201)).body as Credential;
    authorize(credential.publicKey);
    via = await register('bastion', placeOf(sshd));
  });
  afterAll(() => sshd[Symbol.asyncDispose]());

  it('carries an onboarding and an off-boarding of two nodes over one login', async () => {
    await routeNodes(via);
    expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
    expect(await app.ended(await app.offboard())).toMatchObject({ state: 'done' });
    expect(sshd.log.match(/Accepted publickey/g)).toHaveLength(1);
  });

  it('blames the host behind it for a closed port', async () => {
    const { finding } = await scan(via, { address: '127.0.0.1', sshPort: await freePort() });
    expect(finding).toMatchObject({ code: 'ssh_connection_refused' });
  });

  it('is not used before its own host key is confirmed', async () => {
    const id = await register('unconfirmed', { ...placeOf(sshd), address: 'localhost', hostKeyFingerprint: undefined });
    expect((await scan(id)).finding).toMatchObject({
      code: 'jump_host_failed',
      params: { jumpHost: 'unconfirmed', reason: 'host_key_unconfirmed' },
    });
    const { hostKeyId } = (await app.admin.get(`/v1/jump-hosts/${id}`)).body as JumpHost;
    await app.admin.post(`/v1/host-keys/${hostKeyId}/confirm`).send({ fingerprint: sshd.target.hostKey }).expect(200);
    expect((await scan(id)).fingerprint).toBe(first.hostKeyFingerprint);
    await remove(id).expect(204);
  });

  it('is named if it shows another key, and no node is tried directly instead', async () => {
    const id = await register('changed', { ...placeOf(sshd), hostKeyFingerprint: FINGERPRINT });
    await routeNodes(id);
    const plan = await app.admin.post('/v1/jobs').send({ kind: 'onboard', clusterId: app.clusterId, dryRun: true });
    expect(plan.body).toMatchObject({ allowed: false });
    expect(JSON.stringify(plan.body)).toContain('the jump host \\"changed\\"');
    const { items } = (await app.admin.get('/v1/host-keys?status=unconfirmed')).body;
    expect(items).toMatchObject([{ port: sshd.target.port, changedTo: sshd.target.hostKey }]);

    expect((await remove(id).expect(409)).body).toMatchObject({ code: 'jump_host_in_use' });
    await routeNodes(null);
    await remove(id).expect(204);
  });

  it('says where it refuses to forward to, and works once that is allowed', async () => {
    await using strict = await startSshd('PermitOpen 127.0.0.1:1');
    const id = await register('strict', placeOf(strict));
    expect((await scan(id)).finding).toMatchObject({
      code: 'jump_host_failed',
      params: { reason: 'ssh_forwarding_refused' },
      message: expect.stringContaining(`${first.address}, port ${first.sshPort}`),
    });
    await using permitting = await startSshd(`PermitOpen ${first.address}:${first.sshPort}`);
    await patch(`/v1/jump-hosts/${id}`, placeOf(permitting));
    expect((await scan(id)).fingerprint).toBe(first.hostKeyFingerprint);
    await remove(id).expect(204);
    // An sshd ends only after its logins.
    await app.umpire.app.get(JumpRoutes, { strict: false }).onApplicationShutdown();
  });

  it('is named if it swallows what it is sent (invariant 28)', async () => {
    const silent = createServer((socket) => socket.on('error', () => undefined)).unref();
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
    const id = await register('silent', { ...placeOf(sshd), sshPort: (silent.address() as AddressInfo).port });
    expect((await scan(id)).finding).toMatchObject({
      code: 'jump_host_failed',
      params: { jumpHost: 'silent', reason: 'ssh_connect_timeout' },
    });
    await remove(id).expect(204);
    silent.close();
  });

  it('needs a name of its own', async () => {
    const again = await app.admin
      .post('/v1/jump-hosts')
      .send(request('Bastion', placeOf(sshd)))
      .expect(409);
    expect(again.body).toMatchObject({ code: 'jump_host_name_taken' });
    await remove(await register('another', placeOf(sshd))).expect(204);
  });

  it('leads to no arbiter if it is a customer’s', async () => {
    await app.admin.patch(`/v1/arbiters/${app.arbiterId}`).set('If-Match', '*').send({ via }).expect(400);
  });

  it('holds up the rotation of its key until a person has exchanged the keys there', async () => {
    const path = `/v1/ssh-credentials/${credential.id}`;
    const rotateUntil = async (isReached: (rotation: Credential['rotation']) => boolean): Promise<Credential> => {
      await app.admin.post(`${path}/rotation`).expect(202);
      return eventually(
        async () => (await app.admin.get(path)).body as Credential,
        ({ rotation }) => isReached(rotation),
      );
    };
    const { rotation } = await rotateUntil((now) => now?.findings.length === 1);
    expect(rotation).toMatchObject({ phase: 'installing', findings: [{ params: { hostId: via } }] });
    const newKey = rotation?.publicKey ?? '';
    authorize(credential.publicKey, newKey);
    await rotateUntil((now) => now?.phase === 'removing' && now.findings.length === 1);
    authorize(newKey);
    expect(await rotateUntil((now) => now === null)).toMatchObject({ publicKey: newKey });
  });
});
