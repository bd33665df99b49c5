import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { generateSshKey, readSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { must } from '../../unit/certificates/x509/authority.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';
import { authorizeKey } from '../fake-keys.ts';
import { limitConnections } from './limited-hosts.ts';
import { codesIn, keyOf, patch, remove, shown } from './requests.ts';

const FIRST = '10.77.1.1';
const SECOND = '10.77.1.2';
const ADDRESSES = [ARBITER_ADDRESS, FIRST, SECOND];

onEachDatabase('rotating an SSH key', (start) => {
  let app: JobsApp;
  let path: string;
  let old: string;
  /** The public keys that each host accepts. */
  const authorized = new Map<string, Set<string>>();
  const down = new Set<string>();
  let afterEdit: (address: string, action: string | undefined) => unknown;

  beforeAll(async () => {
    app = await startJobsApp({ start, prepared: false });
    path = `/v1/ssh-credentials/${app.credentialId}`;
    app.ssh.answer = async (target, options) => {
      const { address, privateKey } = target;
      if (down.has(address)) throw new SshFailure('ssh_connect_timeout', address);
      if (!authorized.get(address)?.has(must(readSshKey(privateKey, 'key')).publicKey))
        throw new SshFailure('ssh_authentication_failed', address);
      return app.hosts.connect(target, options);
    };
    app.hosts.before('authorize-key.sh', async ({ address, args, payload }) => {
      const output = authorizeKey(authorized.get(address), args[3], payload);
      await afterEdit(address, args[3]);
      return output;
    });
  });
  beforeEach(async () => {
    old = (await shown(app.admin, path)).publicKey;
    for (const address of ADDRESSES) authorized.set(address, new Set([old]));
    afterEdit = () => undefined;
  });
  afterAll(() => app.close());

  const settled = async () => {
    await app.tick('rotate-ssh-keys');
    return shown(app.admin, path);
  };
  const rotate = async () => {
    await app.admin.post(`${path}/rotation`).expect(202);
    return settled();
  };
  const keysOnHosts = () => ADDRESSES.map((address) => [...(authorized.get(address) ?? [])]);
  const expectRotated = ({ publicKey, rotation }: { publicKey: string; rotation: unknown }) => {
    expect(rotation).toBeNull();
    expect(publicKey).not.toBe(old);
    expect(keysOnHosts()).toEqual(ADDRESSES.map(() => [publicKey]));
  };

  it('gives no key to nodes that are not one cluster, until their record is corrected (invariant 33)', async () => {
    app.hosts.twins.add(SECOND);
    expect(codesIn((await rotate()).rotation)).toEqual(['not_one_cluster', 'not_one_cluster']);
    expect(keysOnHosts().slice(1)).toEqual([[old], [old]]);
    app.hosts.twins.clear();
    expectRotated(await rotate());
  });

  it('is not misled by a spare login to hosts that limit connections', async () => {
    await using limit = limitConnections(app.ssh);
    for (let round = 0; round < 3; round += 1) {
      old = (await shown(app.admin, path)).publicKey;
      expectRotated(await rotate());
    }
    expect(limit.waits).not.toEqual([]);
  });

  it('keeps the old key while a host is down, and continues by itself', async () => {
    down.add(SECOND);
    expect(await rotate()).toMatchObject({
      publicKey: old,
      rotation: { phase: 'installing', findings: [{ subject: SECOND }] },
    });
    expect(keysOnHosts().map((keys) => keys.length)).toEqual([2, 2, 1]);
    expect((await patch(app.admin, path, { user: 'other' })).body.code).toBe('key_rotation_under_way');
    down.clear();
    app.clock.advance(5 * MINUTE_MS);
    expectRotated(await settled());
  });

  it('does not wait for an attempt that was planned while the clock was ahead', { tags: 'thorough' }, async () => {
    down.add(SECOND);
    app.clock.advance(60 * MINUTE_MS);
    await rotate();
    down.clear();
    app.clock.advance(-60 * MINUTE_MS);
    expectRotated(await settled());
  });

  it('does not switch to a key that a host refuses, and can be cancelled', { tags: 'thorough' }, async () => {
    afterEdit = () => authorized.set(FIRST, new Set([old]));
    expect(codesIn((await rotate()).rotation)).toEqual(['new_key_refused']);
    await remove(app.admin, `${path}/rotation`).expect(202);
    expect(await settled()).toMatchObject({ publicKey: old, rotation: null });
    expect(keysOnHosts()).toEqual([[old], [old], [old]]);
  });

  it(
    'repairs a host that loses the new key after the switch, and reports one that keeps the old',
    { tags: 'thorough' },
    async () => {
      afterEdit = (address, action) => {
        if (address !== FIRST || action !== 'remove') return;
        authorized
          .set(SECOND, new Set([old]))
          .get(FIRST)
          ?.add(old);
      };
      const { rotation, publicKey } = await rotate();
      expect(codesIn(rotation)).toEqual(['old_key_still_accepted']);
      expect(authorized.get(SECOND)).toEqual(new Set([publicKey]));
      expect((await remove(app.admin, `${path}/rotation`)).body.code).toBe('key_rotation_not_cancellable');
      afterEdit = () => undefined;
      expectRotated(await rotate());
    },
  );

  it('stops at a freeze, and continues after it (invariant 29)', async () => {
    afterEdit = (address) => address === FIRST && app.admin.post('/v1/freeze').send({ reason: 'stop' });
    expect(await rotate()).toMatchObject({ publicKey: old, rotation: { findings: [] } });
    expect(authorized.get(SECOND)?.size).toBe(1);
    expect((await app.admin.post(`${path}/rotation`)).body.code).toBe('service_frozen');
    afterEdit = () => undefined;
    await remove(app.admin, '/v1/freeze').expect(204);
    expectRotated(await settled());
  });

  it('changes no host while the audit log cannot be written (invariant 22)', async () => {
    const record = vi
      .spyOn(app.umpire.app.get(AuditStore), 'record')
      .mockRejectedValue(new Error('full'))
      .mockResolvedValueOnce();
    await expect(rotate()).rejects.toThrow('full');
    expect(keysOnHosts()).toEqual([[old], [old], [old]]);
    record.mockRestore();
    expectRotated(await settled());
  });

  it('leaves the old key where another credential needs it', { tags: 'thorough' }, async () => {
    const pair = await generateSshKey('shared');
    const privateKey = pair.privateKey.reveal();
    await patch(app.admin, path, { privateKey }).expect(200);
    for (const address of ADDRESSES) authorized.set(address, new Set([pair.publicKey]));
    const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'twin', user: 'root', privateKey });
    const third = { address: 'third.example', credentialId, hostKeyFingerprint: keyOf('third') };
    await created(app.admin, `/v1/clusters/${app.clusterId}/nodes`, third);
    expect(codesIn((await rotate()).rotation)).toEqual(['old_key_still_needed', 'old_key_still_needed']);
    expect(keysOnHosts().map((keys) => keys.includes(pair.publicKey))).toEqual([false, true, true]);
  });
});
