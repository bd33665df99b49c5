import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { told } from '../fake-cluster.ts';
import { patch, shown } from '../records/requests.ts';

const NAME = 'The customer';
const LISTS = [
  'tokens',
  'ssh-credentials',
  'jump-hosts',
  'webhooks',
  'report-schedules',
  'rotation-schedules',
] as const;

let app: JobsApp, user: User;
beforeEach(async () => {
  app = await startJobsApp();
  user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  app.network.names.set('chat.example', ['93.184.216.34']);
  await app.ended(await app.onboard());
});
afterEach(async () => {
  user[Symbol.dispose]();
  await app.close();
});

const remove = (...flags: string[]) => user.run('remove', '--customer', NAME, '--yes', '--offboard', ...flags);
const stateOfCluster = async (): Promise<string> => (await shown(app.admin, `/v1/clusters/${app.clusterId}`)).state;
const customerStatus = async (): Promise<number> => (await app.admin.get(`/v1/customers/${app.customerId}`)).status;

const giveEverything = async (customerId: string): Promise<void> => {
  const post = (list: string, body: object) => created(app.admin, `/v1/${list}`, { customerId, ...body });
  await post('tokens', { name: `of ${customerId}`, scopes: ['read'] });
  const credentialId = await post('ssh-credentials', { name: 'own', user: 'root', generate: true });
  await post('jump-hosts', { name: 'bastion', address: '192.0.2.77', credentialId, hostKeyFingerprint: FINGERPRINT });
  await post('webhooks', { name: 'chat', url: 'https://chat.example/hook', events: ['incident.opened'] });
  await post('report-schedules', {
    kind: 'summary',
    format: 'pdf',
    covers: 'month',
    cron: '0 6 1 * *',
    timeZone: 'UTC',
  });
  await post('rotation-schedules', { cron: '0 2 * * 0', timeZone: 'UTC', durationMinutes: 120, reason: 'Sundays' });
};

/** @param customerId null for the provider */
const countsOf = (customerId: string | null): Promise<number[]> =>
  Promise.all(
    LISTS.map(async (list) => {
      const { items } = await shown(app.admin, `/v1/${list}`);
      return items.filter((item: { customerId: string | null }) => item.customerId === customerId).length;
    }),
  );

const addOwnQnetd = async (): Promise<void> => {
  await takeOwnForPrepared(app, app.arbiterId, app.customerId);
  for (const script of ['stop-instance.sh', 'delete-instance.sh']) app.hosts.before(script, () => told(''));
};

describe('umpire remove --customer', () => {
  it('deletes all that the customer has, nothing of another or the provider, and the history only on request', async () => {
    const otherId = await app.customer(`${NAME} next door`);
    for (const id of [app.customerId, otherId]) await giveEverything(id);
    await created(app.admin, '/v1/tokens', { name: 'of the provider', scopes: ['read'] });
    const ofProvider = await countsOf(null);
    await addOwnQnetd();
    expect(await remove()).toMatchObject({ exitCode: 0, err: expect.stringMatching(/1 token[^]*qnetd[^]*jump host/) });
    expect([await customerStatus(), await countsOf(app.customerId)]).toEqual([404, LISTS.map(() => 0)]);
    expect([await countsOf(otherId), await countsOf(null)]).toEqual([LISTS.map(() => 1), ofProvider]);
    const erasures = async () => (await shown(app.admin, '/v1/audit/events?kind=customer.erased')).items;

    // At a terminal, the beginning of a name is enough, but this one is the whole name of the deleted customer.
    expect(await user.type('remove', '--customer', NAME).ended()).toMatchObject({ exitCode: 0 });
    expect(await erasures()).toEqual([]);
    expect((await remove('--erase')).exitCode).toBe(0);
    expect(await erasures()).toMatchObject([{ customerId: app.customerId }]);
    expect((await remove('--erase')).exitCode).toBe(2);
  });

  it('follows a removal that is under way, and asks nothing again', async () => {
    const { promise: released, resolve: release } = Promise.withResolvers<undefined>();
    app.hosts.before('hold-qdevice.sh', () => released);
    const first = user.type('remove', '--customer', NAME);
    await first.answer(/Remove The customer\?/, 'y');
    await first.says(/the removal goes on/);
    first.process.stdin.write('\u0003');
    await first.ended();
    const second = user.type('remove', '--customer', NAME);
    await second.says(/is under way[^]*Waiting for a job/);
    release(undefined);
    const { exitCode, out } = await second.ended();
    expect([exitCode, await customerStatus()]).toEqual([0, 404]);
    expect(out).toMatch(
      /\n {2}done [^]*c1 \(The customer\): Took the vote away[^]*Deleted c1\.[^]*Removed The customer\./,
    );
    expect(out).not.toContain('[y/N');
  });

  it('takes the name of a customer that is gone for no other, and neither does umpire erase', async () => {
    await app.customer('Bakery North');
    const atTerminal = async (...args: string[]) => {
      const running = user.type(...args);
      running.process.stdin.write('n\n');
      return running.ended();
    };
    await app.admin
      .delete(`/v1/customers/${await app.customer('Bakery')}`)
      .set('If-Match', '*')
      .expect(204);
    await app.customer('Bakery N');
    for (const name of ['Bakery', 'Bakery N']) {
      expect((await user.run('erase', name, '--yes')).exitCode).toBe(0);
      const refused = { exitCode: 2, out: expect.stringContaining(`${name} has already been erased`) };
      expect(await atTerminal('remove', '--customer', name, '--erase')).toMatchObject(refused);
      expect(await atTerminal('erase', name)).toMatchObject(refused);
    }
  });

  it('changes nothing without a clear yes from the provider', { tags: 'thorough' }, async () => {
    const own = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId });
    using customer = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: own.token });
    const changes = [...app.hosts.changes];
    expect(await remove('--plan')).toMatchObject({ exitCode: 0, out: expect.stringMatching(/^- +model: net/m) });
    for (const [exitCode, args] of [
      [2, ['--customer', NAME]],
      [1, ['--customer', NAME, '--yes']],
      [2, ['duo', '--customer', NAME, '--yes', '--offboard']],
      [2, ['duo', '--erase', '--yes', '--offboard']],
      [2, ['--yes']],
    ] as const)
      expect((await user.run('remove', ...args)).exitCode, args.join(' ')).toBe(exitCode);
    expect((await customer.run('remove', '--customer', NAME, '--yes', '--offboard')).exitCode).toBe(1);
    const asking = user.type('remove', '--customer', NAME);
    await asking.answer(/Remove The customer\?/, '');
    expect((await asking.ended()).exitCode).toBe(1);
    expect([app.hosts.changes, await stateOfCluster()]).toEqual([changes, 'onboarded']);
  });

  it('keeps the record and the access if a job fails', { tags: 'thorough' }, async () => {
    await giveEverything(app.customerId);
    app.hosts.before('hold-qdevice.sh', () => ({ ...told(''), exitCode: 1 }));
    expect((await remove()).exitCode).not.toBe(0);
    expect([await stateOfCluster(), await countsOf(app.customerId)]).toEqual(['onboarded', LISTS.map(() => 1)]);
  });

  it('waits for a second person, and asks for nothing twice', { tags: 'thorough' }, async () => {
    await addOwnQnetd();
    await patch(app.admin, `/v1/customers/${app.customerId}`, { requiresApproval: true }).expect(200);
    const person = async () =>
      new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: (await app.tokenFor({ scopes: ['admin'] })).token });
    using anna = await person();
    using ben = await person();
    const ask = () => anna.run('remove', '--customer', NAME, '--yes', '--offboard', '--erase');
    for (const kind of ['offboard', 'waive-approvals']) {
      const asked = await ask();
      expect([asked.exitCode, (await ask()).exitCode, await customerStatus()]).toEqual([4, 4, 200]);
      const { items } = await shown(app.admin, '/v1/approvals?state=awaiting');
      expect(items).toMatchObject([{ kind }]);
      expect(asked.err).toContain(`umpire approve ${items[0].id}`);
      if (kind === 'offboard') expect(await stateOfCluster()).toBe('onboarded');
      const approved = await ben.run('approve', items[0].id, '--yes');
      expect(approved).toMatchObject({ exitCode: 0, err: expect.not.stringContaining('"customerId"') });
    }
    expect(await ask()).toMatchObject({ exitCode: 0, out: expect.stringContaining('erased its history') });
  });
});
