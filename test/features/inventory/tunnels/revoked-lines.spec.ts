/**
 * @module-tag sshd
 * @module-tag thorough
 */
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { Invitation, IssuedInvitation } from '../../../../client/umpire.ts';
import { TunnelKeys } from '../../../../src/inventory/tunnels/tunnel-keys.ts';
import { HOUR_MS } from '../../../../src/kernel/time.ts';
import { User } from '../../../cli/user.ts';
import { TestIssuer } from '../../access/issuer.ts';
import { ADMIN_TOKEN, TestClock, type TestApp } from '../../app.ts';
import { created, FINGERPRINT } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { CallingNode, logInToCallingNode } from './calling-node.ts';
import { freePort } from '../../../machine/free-port.ts';

const REVOKED = { exitCode: 1, output: 'This command has been revoked. Ask for a new invitation.\n' };

onEachDatabase('invitations', (start) => {
  let issuer: TestIssuer;
  let app: TestApp;
  beforeAll(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    const address = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
    const oidc = issuer.config([{ group: 'noc', scopes: ['operate'], customerId: null }]);
    app = await start({ login: logInToCallingNode, clock, config: { tunnels, oidc } });
  });
  afterEach(() => vi.restoreAllMocks());
  afterAll(async () => {
    await app.close();
    await issuer.close();
  });

  const invite = async (customerId: string, agent = app.admin): Promise<IssuedInvitation> =>
    (await agent.post('/v1/invitations').send({ customerId }).expect(201)).body;
  const remove = (path: string) => app.admin.delete(path).set('If-Match', '*').expect(204);
  const listed = async (customerId: string): Promise<Invitation[]> =>
    (await app.admin.get(`/v1/invitations?customerId=${customerId}`).expect(200)).body.items;
  const statesOf = async (customerId: string): Promise<string[]> =>
    (await listed(customerId)).map(({ state }) => state);
  const reasonsOf = async (customerId: string): Promise<string[]> => {
    const { body } = await app.admin.get(`/v1/audit/events?kind=invitation.revoked&customerId=${customerId}`);
    return body.items.map(({ data }: { data: { reason: string } }) => data.reason);
  };

  it('a revoked line installs nothing, and other invitations and hosts that have called in stay', async () => {
    await using first = await CallingNode.start('pve-1');
    await using second = await CallingNode.start('pve-2');
    const customerId = await app.customer('Aurora');
    const { id, lines, version } = await invite(customerId);
    const later = await invite(customerId);
    await first.paste(lines[0]!);
    await app.admin.delete(`/v1/invitations/${id}`).expect(428);
    await app.admin.delete(`/v1/invitations/${id}`).set('If-Match', `"${version}"`).expect(204);
    await remove(`/v1/invitations/${id}`);
    expect([await first.paste(lines[0]!), await second.paste(lines[1]!)]).toEqual([REVOKED, REVOKED]);
    expect(second.installed()).toEqual([]);
    expect(await listed(customerId)).toMatchObject([
      { id: later.id, state: 'open', unusedLines: 2, tokenName: 'boot' },
      { id, state: 'revoked', unusedLines: 0, tunnels: [{ hostname: 'pve-1', state: 'connected' }] },
    ]);
    expect(await reasonsOf(customerId)).toEqual(['requested']);
    expect(await second.paste(later.lines[0]!)).toMatchObject({ exitCode: 0 });
  });

  it('a line that is running when it is revoked either installs nothing, or finishes and is listed', async () => {
    await using node = await CallingNode.start('pve-1');
    const customerId = await app.customer('Borealis');
    const revokeAt = async (program: 'uname' | 'systemctl') => {
      const { id, lines } = await invite(customerId);
      return node.pasteWith(lines[0]!, program, () => remove(`/v1/invitations/${id}`));
    };
    expect(await revokeAt('uname')).toEqual(REVOKED);
    expect(node.installed()).toEqual([]);
    expect(await revokeAt('systemctl')).toEqual({ exitCode: 0, output: expect.stringContaining('has connected') });
    expect(await listed(customerId)).toMatchObject([
      { state: 'revoked', tunnels: [{ state: 'connected' }] },
      { state: 'revoked', tunnels: [] },
    ]);
  });

  it('deleting an onboarding revokes all its invitations, and no other', async () => {
    const customerId = await app.customer('Corona');
    const credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'msp', user: 'root', generate: true });
    const arbiter = { name: 'north', address: '192.0.2.9', credentialId, hostKeyFingerprint: FINGERPRINT };
    await created(app.admin, '/v1/arbiters', arbiter);
    const id = await created(app.admin, '/v1/onboardings', { customerId, invitation: {} });
    await app.admin.post(`/v1/onboardings/${id}/invite`).send({}).expect(200);
    await invite(customerId);
    await remove(`/v1/onboardings/${id}`);
    expect(await statesOf(customerId)).toEqual(['open', 'revoked', 'revoked']);
    expect(await reasonsOf(customerId)).toEqual(['onboarding deleted', 'onboarding deleted']);
  });

  it('revoking a token or blocking a user revokes their invitations, and no other', async () => {
    const customerId = await app.customer('Draco');
    const colleague = await app.tokenFor({ scopes: ['operate'] });
    const anna = app.as(await issuer.token('anna', ['noc']));
    for (const agent of [colleague.agent, anna, app.admin]) await invite(customerId, agent);
    await remove(`/v1/tokens/${colleague.id}`);
    expect(await statesOf(customerId)).toEqual(['open', 'open', 'revoked']);
    await app.admin.post('/v1/refused-subjects').send({ subject: 'anna', reason: 'has left' }).expect(201);
    expect(await statesOf(customerId)).toEqual(['open', 'revoked', 'revoked']);
    expect(await reasonsOf(customerId)).toEqual(['token revoked', 'token revoked']);
  });

  it('a token that is revoked during its request gets no lines', async () => {
    const customerId = await app.customer('Eridanus');
    const colleague = await app.tokenFor({ scopes: ['operate'] });
    const keys = app.umpire.app.get(TunnelKeys);
    vi.spyOn(keys, 'get').mockImplementationOnce(async (name) => {
      await remove(`/v1/tokens/${colleague.id}`);
      return keys.get(name);
    });
    await colleague.agent.post('/v1/invitations').send({ customerId }).expect(401);
    expect(await statesOf(customerId)).toEqual(['revoked']);
  });

  it('the umpire command lists them, and revokes one or all of a customer', async () => {
    await using node = await CallingNode.start('pve-1');
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const customerId = await app.customer('Fornax');
    const bystander = await app.customer('Bystander');
    const [first, second] = [await invite(customerId), await invite(customerId), await invite(customerId)];
    await invite(bystander);
    await node.paste(second.lines[0]!);
    expect((await user.run('invitations', 'Fornax')).out).toMatch(/^Fornax +open +1 +in .* first admin token +pve-1 /m);
    expect((await user.run('invitations', 'revoke', first.id)).out).toContain('No host had connected.');
    const { out } = await user.run('invitations', 'revoke', 'Fornax');
    expect(out).toMatch(/Revoked 2 invitations of Fornax\.\n.*keep their tunnels: pve-1\./);
    expect(await statesOf(customerId)).toEqual(['revoked', 'revoked', 'revoked']);
    expect(await statesOf(bystander)).toEqual(['open']);
  });

  it('removing a customer ends its invitations and tunnels, and says what stays on the host', async () => {
    await using node = await CallingNode.start('pve-1');
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const [customerId, stayingId] = [await app.customer('Leaving'), await app.customer('Staying')];
    const { lines } = await invite(customerId);
    await invite(stayingId);
    await node.paste(lines[0]!);
    expect(await user.run('remove', '--customer', 'Leaving', '--yes')).toMatchObject({
      exitCode: 0,
      err: expect.stringMatching(/Delete 1 open invitation, 1 tunnel[^]*pve-1 keeps trying to connect/),
    });
    expect([await reasonsOf(customerId), await statesOf(stayingId)]).toEqual([['requested'], ['open']]);
    expect((await app.admin.get(`/v1/tunnels?customerId=${customerId}`).expect(200)).body.items).toEqual([]);
  });

  it('lists whole invitations page by page, also those that have expired', async () => {
    const customerId = await app.customer('Gemini');
    const [older, newer] = [await invite(customerId), await invite(customerId)];
    app.clock.advance(HOUR_MS);
    const path = `/v1/invitations?customerId=${customerId}&limit=1`;
    const { body } = await app.admin.get(path).expect(200);
    expect(body.items).toMatchObject([{ id: newer.id, nodes: 2, state: 'expired', unusedLines: 0 }]);
    const rest = await app.admin.get(`${path}&cursor=${body.nextCursor}`).expect(200);
    expect(rest.body).toMatchObject({ items: [{ id: older.id, nodes: 2 }], nextCursor: null });
  });
});
