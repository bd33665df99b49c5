import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { IssuedInvitation, Restore } from '../../../client/umpire.ts';
import { AdoptCluster } from '../../../src/backups/adopt-cluster.ts';
import { kindsThatAre } from '../../../src/backups/rules/access.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN, type TestApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { CallingNode } from '../inventory/tunnels/calling-node.ts';
import { requestsOf, runLine, startUnregistered } from '../onboardings/onboardings-app.ts';
import { CallingFleet, SLOWLY } from '../records/calling-fleet.ts';
import { shown } from '../records/requests.ts';

const SUSPENDED = expect.stringContaining('This command is suspended') as string;

const restore = async (app: TestApp): Promise<Restore> => {
  await app.admin.post('/v1/restore').expect(202);
  await app.tick('compare-restored-hosts', 'sweep-tunnels');
  return shown(app.admin, '/v1/restore');
};
const suspended = async (app: TestApp): Promise<(string | null)[]> =>
  ((await shown(app.admin, '/v1/restore')) as Restore).suspended.map(({ hostname }) => hostname);
const inviteAll = async (app: TestApp, customer: string): Promise<IssuedInvitation> =>
  (await app.admin.post('/v1/invitations').send({ customer, reusable: {} }).expect(201)).body;
const userOf = (app: TestApp): User => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });

onEachDatabase('A restored Umpire (invariant 43)', (start) => {
  describe('with hosts that connect', { tags: ['sshd'] }, () => {
    const expectShutOut = async (fleet: CallingFleet, node: CallingNode): Promise<void> => {
      await expect.poll(() => fleet.tunnelOf(node), SLOWLY).toMatchObject({ state: 'absent', suspended: true });
      const login = await node.run(`timeout 20 ssh -nN -F ${node.path('etc/umpire-tunnel/ssh_config')} umpire`);
      expect(login.output).toContain('Permission denied');
    };

    it('refuses a reusable command and its hosts, also after the change freeze, until each is kept', async () => {
      await using fleet = await CallingFleet.start(start);
      await using late = await CallingNode.start('pve-2');
      const { app } = fleet;
      const { id, lines } = await inviteAll(app, 'Acme');
      const node = await fleet.enrol('pve-1', lines[0]);
      const { adopted } = await restore(app);
      await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
      await expectShutOut(fleet, node);
      for (const host of [node, late]) expect(await host.paste(lines[0]!)).toEqual({ exitCode: 77, output: SUSPENDED });
      expect(late.installed()).toEqual([]);
      expect(await shown(app.admin, `/v1/invitations/${id}`)).toMatchObject({ state: 'open', suspended: true });
      expect(adopted, 'for earlier programs').toMatchObject([{ message: expect.stringContaining('are suspended') }]);

      const ids = [(await fleet.tunnelOf(node)).id];
      await app.admin.post('/v1/restore/keep').send({ ids }).expect(204);
      await fleet.reconnect(node);
      expect(await late.paste(lines[0]!)).toMatchObject({ exitCode: 77 });
      await app.admin
        .post('/v1/restore/keep')
        .send({ ids: [id, ...ids] })
        .expect(204);
      expect(await late.paste(lines[0]!)).toMatchObject({ exitCode: 0 });
      const { items } = await shown(app.admin, '/v1/audit/events?kind=restore.access-kept');
      expect(items).toMatchObject([{ data: { ids: [id] } }, { data: { ids } }]);
    });

    it('lets a host back in with a new command, but not with the one that it has used', async () => {
      await using fleet = await CallingFleet.start(start);
      const { lines } = await fleet.invite(2);
      const node = await fleet.enrol('pve-1', lines[0]);
      await restore(fleet.app);
      await expectShutOut(fleet, node);
      for (const line of lines) expect(await node.paste(line)).toEqual({ exitCode: 1, output: SUSPENDED });
      expect(await node.paste((await fleet.invite()).lines[0]!)).toMatchObject({ exitCode: 0 });
      expect(await fleet.tunnelOf(node)).toMatchObject({ state: 'connected', suspended: false });
    });
  });

  describe('with a waiting cluster that was registered for its plan', () => {
    const registered = async () => {
      const app = await startUnregistered({ start });
      const user = userOf(app);
      onTestFinished(() => (user[Symbol.dispose](), vi.restoreAllMocks(), app.close()));
      const { lines } = await inviteAll(app, 'Dental');
      for (const node of [1, 2]) await runLine(app, lines[0]!, node);
      expect(await user.run('onboard', '--waiting')).toMatchObject({ exitCode: 2 });
      app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_unreachable', address));
      return { app, user };
    };

    it('does not approve it', async () => {
      const { app, user } = await registered();
      await restore(app);
      expect(await user.run('unfreeze', '--yes')).toMatchObject({ exitCode: 0 });
      expect(await suspended(app)).toEqual([null, 'node-1', 'node-2']);
      const ran = await user.run('onboard', '--waiting', '--yes');
      expect(ran).toMatchObject({ exitCode: 1, out: expect.stringContaining('umpire invitations keep') });
      expect((await shown(app.admin, '/v1/jobs')).items).toEqual([]);
    });

    it('leaves its tunnels alone if the comparison finds that it has its vote', async () => {
      const { app } = await registered();
      vi.spyOn(app.umpire.app.get(AdoptCluster), 'run').mockImplementation(async (tx, { cluster }) => {
        expect(await suspended(app)).toEqual([null]);
        await tx.manager.update(Cluster, { id: cluster.id }, { state: 'onboarded' });
        return [];
      });
      await restore(app);
      expect(await suspended(app)).toEqual([null]);
    });
  });

  it('asks for the nodes of an unfinished onboarding again', async () => {
    const app = await startUnregistered({ start });
    onTestFinished(() => (vi.restoreAllMocks(), app.close()));
    const { create, get } = requestsOf(app.admin);
    const onboarding = await create({ customerId: app.customerId, invitation: { nodes: 2 } });
    for (const [at, line] of onboarding.lines.entries()) await runLine(app, line, at + 1);
    expect(await get(onboarding)).toMatchObject({ missingNodes: 0 });
    await app.admin.post('/v1/restore').expect(202);
    expect(await get(onboarding)).toMatchObject({ missingNodes: 2 });
  });

  it('keeps nothing without a yes to that very question, and names all other access', async () => {
    await using fleet = await CallingFleet.start(start);
    const { app } = fleet;
    using user = userOf(app);
    for (const customer of ['Acme', 'Bakery', 'Dental']) await inviteAll(app, customer);
    const unfreeze = async (answer: string): Promise<string> => {
      await restore(app);
      const asking = user.type('unfreeze');
      await asking.answer(/Recommended answer: yes\.\s+Allow jobs again\?/, 'y');
      await asking.answer(/Bakery +invitation[^]*Keep them\?/, answer);
      expect(await asking.ended()).toMatchObject({ exitCode: 0 });
      return asking.out;
    };
    const said = await unfreeze('');
    expect(said).toMatch(/^Nothing differs[^]*They stay suspended[^]*Jobs are allowed again/);
    for (const what of kindsThatAre('named')) expect(said).toContain(what);
    expect((await user.run('invitations', 'Acme')).out).toMatch(/^Acme +suspended /m);

    expect(await user.run('invitations', 'keep')).toMatchObject({ exitCode: 2 });
    await user.run('invitations', 'keep', 'Acme', '--yes');
    await user.run('invitations', 'revoke', 'Dental');
    expect((await shown(app.admin, '/v1/restore')).suspended).toMatchObject([{ customerName: 'Bakery' }]);
    expect(await unfreeze('y')).not.toContain('Dental');
    expect(await suspended(app)).toEqual([]);
    expect((await user.run('invitations', 'Dental')).out).toMatch(/^Dental +revoked /m);
  });
});
