import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Credential, Finding } from '../../../client/umpire.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { generateSshKey, readSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { must } from '../../unit/certificates/x509/authority.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { authorizeKey } from '../fake-keys.ts';
import { codesIn, keyOf, patch, remove, shown } from './requests.ts';

const [FIRST, SECOND, BASTION] = ['10.77.1.1', '10.77.1.2', '10.77.9.9'];
const ADDRESSES = [ARBITER_ADDRESS, FIRST, SECOND, BASTION];
const SEPARATION = '/v1/ssh-credentials/separation';

/* The arbiter, the nodes of one customer and the jump host of another begin with the same credential. */
onEachDatabase('customers that share an SSH key (invariant 51)', (start) => {
  let app: JobsApp, old: Credential, bankId: string, bastion: string;
  /** The keys that each host accepts, without their comments. */
  const authorized = new Map<string, Set<string>>();
  const down = new Set<string>();

  const bare = (line: string): string => line.split(' ', 2).join(' ');
  const keysOnHosts = () => ADDRESSES.map((address) => [...(authorized.get(address) ?? [])]);
  const warning = async (agent = app.admin): Promise<Finding | null> =>
    (await shown(agent, '/v1/fleet/summary')).sharedKeys;
  const credentials = async (): Promise<Credential[]> => (await shown(app.admin, '/v1/ssh-credentials')).items;
  const ownOf = async (customerId: string) => (await credentials()).find((one) => one.customerId === customerId)!;
  const separate = async (): Promise<{ items: Credential[]; findings: Finding[] }> => {
    const { body } = await app.admin.post(SEPARATION).expect(202);
    await app.tick('rotate-ssh-keys');
    return body;
  };
  const tokenOfCustomer = async () => {
    const asked = { name: 'own', scopes: ['admin'], customerId: app.customerId };
    return app.as((await app.admin.post('/v1/tokens').send(asked).expect(201)).body.token);
  };
  const expectSeparate = async (): Promise<void> => {
    const [ofNodes, ofBank] = [await ownOf(app.customerId), await ownOf(bankId)];
    expect(keysOnHosts()).toEqual([old, ofNodes, ofNodes, ofBank].map(({ publicKey }) => [bare(publicKey)]));
    expect(new Set(keysOnHosts().flat()).size).toBe(3);
    expect(await warning()).toBeNull();
  };

  beforeEach(async () => {
    app = await startJobsApp({ start });
    old = (await patch(app.admin, `/v1/ssh-credentials/${app.credentialId}`, { isShared: false }).expect(200)).body;
    bankId = await app.customer('Bank');
    const jumpHost = { name: 'bastion', customerId: bankId, address: BASTION, hostKeyFingerprint: keyOf(BASTION) };
    bastion = `/v1/jump-hosts/${await created(app.admin, '/v1/jump-hosts', { ...jumpHost, credentialId: old.id })}`;
    await patch(app.admin, `/v1/arbiters/${app.arbiterId}`, { hostKeyFingerprint: keyOf('arbiter') }).expect(200);
    down.clear();
    for (const address of ADDRESSES) authorized.set(address, new Set([bare(old.publicKey)]));
    app.ssh.answer = async (target, options) => {
      const { address, privateKey } = target;
      if (down.has(address)) throw new SshFailure('ssh_connect_timeout', address);
      if (!authorized.get(address)?.has(bare(must(readSshKey(privateKey, 'key')).publicKey)))
        throw new SshFailure('ssh_authentication_failed', address);
      return app.hosts.connect(target, options);
    };
    app.hosts.before('authorize-key.sh', ({ address, args, payload }) => {
      const keys = Object.entries(payload).map(([name, line]) => [name, bare(line as string)]);
      return authorizeKey(authorized.get(address), args[3], Object.fromEntries(keys));
    });
  });
  afterEach(() => app.close());

  it('are named to the provider only, and get keys of their own, once', async () => {
    expect(await warning()).toMatchObject({
      code: 'customers_share_key',
      params: { names: ['Bank', 'The customer'] },
      action: { command: 'umpire keys separate' },
    });
    expect(await warning(await tokenOfCustomer())).toBeNull();
    expect((await separate()).items).toHaveLength(2);
    await expectSeparate();
    const before = await credentials();
    expect(await separate()).toEqual({ items: [], findings: [] });
    expect(await credentials()).toEqual(before);
  });

  it('are not named if sharing was asked for', async () => {
    await patch(app.admin, `/v1/ssh-credentials/${old.id}`, { isShared: true }).expect(200);
    expect(await warning()).toBeNull();
    expect((await separate()).items).toEqual([]);
  });

  it('are found by the fingerprint, if each has its own credential with the same key', async () => {
    await separate();
    const { privateKey, publicKey } = await generateSshKey('supplied');
    for (const customerId of [app.customerId, bankId]) {
      const { id } = await ownOf(customerId);
      await patch(app.admin, `/v1/ssh-credentials/${id}`, { privateKey: privateKey.reveal() }).expect(200);
    }
    for (const address of ADDRESSES.slice(1)) authorized.set(address, new Set([bare(publicKey)]));
    expect((await warning())?.params['names']).toEqual(['Bank', 'The customer']);
    await separate();
    await expectSeparate();
    expect(await credentials()).toHaveLength(3);
  });

  it('do not wait for another customer’s node that is off, which follows by itself', async () => {
    down.add(SECOND);
    await separate();
    await separate();
    expect(await credentials()).toHaveLength(3);
    expect((await warning())?.params['names']).toEqual(['The customer']);
    expect(codesIn((await ownOf(app.customerId)).rotation!)).toEqual(['ssh_connect_timeout']);
    down.clear();
    app.clock.advance(5 * MINUTE_MS);
    await app.tick('rotate-ssh-keys');
    await expectSeparate();
  });

  it('stay named until the old key is off their hosts', async () => {
    app.hosts.before('authorize-key.sh', ({ address, args, payload }) => {
      const added = { PAYLOAD_OWN: bare(old.publicKey), PAYLOAD_KEY: bare(payload['PAYLOAD_KEY'] as string) };
      return authorizeKey(args[3] === 'add' ? authorized.get(address) : undefined, 'add', added);
    });
    await separate();
    expect((await ownOf(bankId)).rotation).toMatchObject({ phase: 'removing' });
    expect((await warning())?.params['names']).toEqual(['Bank', 'The customer']);
  });

  it('cannot keep the shared key meanwhile, or point it at another host', async () => {
    down.add(SECOND);
    await separate();
    const [own, { id }] = [await tokenOfCustomer(), await ownOf(app.customerId)];
    expect((await remove(own, `/v1/ssh-credentials/${id}/rotation`)).body.code).toBe('key_rotation_not_cancellable');
    const host = { name: 'other', address: 'other.example', credentialId: id, hostKeyFingerprint: keyOf('other') };
    expect((await own.post('/v1/jump-hosts').send(host)).body.code).toBe('credential_not_own');
    down.clear();
    await separate();
    await own.post('/v1/jump-hosts').send(host).expect(201);
  });

  it('keep the key while a job works with it', async () => {
    const held = Promise.withResolvers<undefined>();
    const jobId = await app.onboard();
    const { answer } = app.ssh;
    app.ssh.answer = (target, options) =>
      target.address === BASTION ? answer(target, options) : held.promise.then(() => answer(target, options));
    expect(await separate()).toMatchObject({ items: [{ customerId: bankId }], findings: [{ code: 'cluster_busy' }] });
    held.resolve(undefined);
    expect((await app.ended(jobId)).state).toBe('done');
    await separate();
    await expectSeparate();
  });

  it('wait for a rotation of the shared key, whose second key would stay on their hosts', async () => {
    down.add(SECOND);
    await app.admin.post(`/v1/ssh-credentials/${old.id}/rotation`).expect(202);
    expect((await app.admin.post(SEPARATION)).body.code).toBe('key_rotation_under_way');
    expect((await shown(app.admin, bastion)).credentialId).toBe(old.id);
  });
});
