import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { THE_SERVICE } from '../../../../src/kernel/actor.ts';
import { EVERYTHING } from '../../../../src/kernel/scope.ts';
import { ReadHostKeys } from '../../../../src/inventory/hosts/read-host-keys.ts';
import { HostKeys } from '../../../../src/inventory/hosts/host-keys.ts';
import { ReachHosts } from '../../../../src/inventory/hosts/reach-hosts.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import type { SshConnection } from '../../../../src/platform/ssh/ssh.ts';
import { startApp, type TestApp } from '../../app.ts';

const SHOWN = `SHA256:${'a'.repeat(43)}`;
const OTHER = `SHA256:${'b'.repeat(43)}`;

describe('SSH host keys', () => {
  let app: TestApp;
  let customerId: string;
  beforeAll(async () => {
    app = await startApp();
    customerId = await app.customer('Acme');
  });
  afterAll(() => app.close());

  /** Registers a host in the same way as the registration of a cluster or an arbiter. */
  const register = async (address: string, hostKeyFingerprint?: string): Promise<string> => {
    const registering = app.umpire.app.get(HostKeys, { strict: false });
    const hostKey = await registering.prepare(EVERYTHING, customerId, {
      address,
      sshPort: 22,
      credentialId: '',
      hostKeyFingerprint,
    });
    await app.database.write((tx) => registering.insert(tx, THE_SERVICE, hostKey));
    return hostKey.id;
  };
  const read = async (id: string) => (await app.admin.get(`/v1/host-keys/${id}`).expect(200)).body as object;
  const confirm = (id: string, body?: object) => app.admin.post(`/v1/host-keys/${id}/confirm`).send(body);
  const listed = async (query: string) =>
    (
      (await app.admin.get(`/v1/host-keys?limit=500${query}`).expect(200)).body as { items: { id: string }[] }
    ).items.map(({ id }) => id);

  it('are listed as unconfirmed if no fingerprint was given', async () => {
    app.ssh.shown.set('seen.example', SHOWN);
    const id = await register('seen.example');
    expect(await read(id)).toMatchObject({
      status: 'unconfirmed',
      fingerprint: SHOWN,
      confirmedAt: null,
      address: 'seen.example',
      port: 22,
    });
    expect(await listed('&status=unconfirmed')).toContain(id);
    expect(await listed('&status=confirmed')).not.toContain(id);
  });

  it('are confirmed by a user, and stay confirmed', async () => {
    app.ssh.shown.set('confirm.example', SHOWN);
    const id = await register('confirm.example');
    const confirmed = await confirm(id).expect(200);
    expect(confirmed.body).toMatchObject({
      status: 'confirmed',
      fingerprint: SHOWN,
      version: 2,
      confirmedAt: '2026-11-22T10:00:00.000Z',
    });
    expect(confirmed.headers['etag']).toBe('"2"');
    expect(await listed('&status=unconfirmed')).not.toContain(id);
    expect((await confirm(id).expect(200)).body).toEqual(confirmed.body);
    const events = await app.admin.get('/v1/audit/events?kind=host-key.confirmed').expect(200);
    const mine = (events.body as { items: { data: { hostKeyId: string } }[] }).items.filter(
      ({ data }) => data.hostKeyId === id,
    );
    expect(mine).toEqual([
      expect.objectContaining({
        customerId,
        data: {
          hostKeyId: id,
          address: 'confirm.example',
          port: 22,
          fingerprint: SHOWN,
          values: { status: { from: 'unconfirmed', to: 'confirmed' } },
        },
      }),
    ]);
  });

  it('of a reinstalled host are confirmed by giving the new fingerprint, which the host must present', async () => {
    app.ssh.shown.set('anew.example', SHOWN);
    const id = await register('anew.example');
    await confirm(id, { fingerprint: SHOWN }).expect(200);
    expect((await confirm(id, { fingerprint: OTHER }).expect(409)).body).toMatchObject({ code: 'host_key_differs' });
    app.ssh.shown.set('anew.example', OTHER);
    expect((await confirm(id, { fingerprint: OTHER }).expect(200)).body).toMatchObject({
      status: 'confirmed',
      fingerprint: OTHER,
    });
  });

  it('are listed as changed while the host presents another key, until it is confirmed or the old one is back', async () => {
    const hostKeyId = await register('changed.example', SHOWN);
    const credential = await app.admin.post('/v1/ssh-credentials').send({ name: 'own', user: 'root', generate: true });
    const credentialId = (credential.body as { id: string }).id;
    const host = { id: 'host', address: 'changed.example', via: null, sshPort: 22, credentialId, hostKeyId };
    const logInAt = async (offered: string): Promise<void> => {
      app.ssh.shown.set(host.address, offered);
      app.ssh.answer = ({ address, hostKey }) =>
        hostKey === offered
          ? Promise.resolve({} as SshConnection)
          : Promise.reject(new SshFailure('host_key_mismatch', address, { pinned: hostKey, offered }));
      await Promise.allSettled([app.umpire.app.get(ReachHosts, { strict: false }).connections([host]).to(host.id)]);
    };

    await logInAt(OTHER);
    expect(await read(hostKeyId)).toMatchObject({ fingerprint: SHOWN, changedTo: OTHER });
    expect(await listed('&status=unconfirmed')).toContain(hostKeyId);
    expect(await listed('&status=confirmed')).not.toContain(hostKeyId);
    // Without a fingerprint, nobody has compared the new key.
    expect((await confirm(hostKeyId).expect(200)).body).toMatchObject({ fingerprint: SHOWN, changedTo: OTHER });

    await logInAt(SHOWN);
    expect(await read(hostKeyId)).toMatchObject({ fingerprint: SHOWN, changedTo: null });

    await logInAt(OTHER);
    await confirm(hostKeyId, { fingerprint: OTHER }).expect(200);
    expect(await read(hostKeyId)).toMatchObject({ fingerprint: OTHER, changedTo: null });
    expect(await listed('&status=confirmed')).toContain(hostKeyId);
  });

  it('are confirmed only if they match the fingerprint that the user compared', async () => {
    app.ssh.shown.set('differs.example', SHOWN);
    const id = await register('differs.example');
    expect((await confirm(id, { fingerprint: OTHER }).expect(409)).body).toMatchObject({ code: 'host_key_differs' });
    expect(await read(id)).toMatchObject({ status: 'unconfirmed' });
    await confirm(id, { fingerprint: SHOWN }).expect(200);
  });

  it('cannot be confirmed until the host has been reached', async () => {
    const id = await register('later.example');
    expect(await read(id)).toMatchObject({ status: 'unconfirmed', fingerprint: null, seenAt: null });
    expect((await confirm(id).expect(409)).body).toMatchObject({ code: 'host_key_not_seen' });
    app.ssh.shown.set('later.example', SHOWN);
    await app.umpire.app.get(ReadHostKeys, { strict: false }).run();
    expect(await read(id)).toMatchObject({ status: 'unconfirmed', fingerprint: SHOWN });
    await confirm(id).expect(200);
  });

  it('are confirmed without contacting the host if the fingerprint is given at registration', async () => {
    const looks = app.ssh.looks.length;
    const id = await register('vouched.example', SHOWN);
    expect(await read(id)).toMatchObject({ status: 'confirmed', fingerprint: SHOWN });
    expect(app.ssh.looks).toHaveLength(looks);
  });

  it('are shown to their customer, who cannot confirm them without a credential', async () => {
    app.ssh.shown.set('theirs.example', SHOWN);
    const id = await register('theirs.example');
    const owner = await app.tokenFor({ scopes: ['read', 'operate'], customerId });
    await owner.agent.get(`/v1/host-keys/${id}`).expect(200);
    // No credential of the customer logs in there.
    await owner.agent.post(`/v1/host-keys/${id}/confirm`).expect(403);
  });

  it('reject unknown ids and invalid statuses', async () => {
    await confirm('01900000-0000-7000-8000-000000000000').expect(404);
    await confirm('not-an-id').expect(400);
    await app.admin.get('/v1/host-keys?status=lost').expect(400);
    expect((await app.admin.get('/v1/host-keys?sttaus=confirmed').expect(400)).body).toMatchObject({
      code: 'unknown_field',
    });
  });
});
