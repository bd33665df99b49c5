import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { untilVoted } from './arbiter-life.ts';
import { CONF, firstOf } from './hand-edits.ts';
import { tunnelsOf, TUNNELS_ON } from './site-access.ts';
import { PATIENTLY, SiteCustomer } from './site-customer.ts';
import { clientsOf, SHARED } from './two-qnetds.ts';
import { codesOf, describeWorld, watched } from './world.ts';

/* Two customers behind routers, with equal addresses and equal cluster names: acme calls in, and bank has a bastion. */

const SITES = ['acme', 'bank'] as const;
const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '10' };
const THOROUGH = { tags: 'thorough' };

const loginsAt = async (node: LabHost): Promise<string[]> =>
  (await node.run('journalctl -u ssh -o cat')).stdout.split('\n').filter((line) => /Connection|Accepted/.test(line));

describeWorld('Customers behind routers', { env }, (world) => {
  const customers = {} as Record<(typeof SITES)[number], SiteCustomer>;
  const all = (): SiteCustomer[] => Object.values(customers);
  const allAreOk = (): Promise<unknown> => Promise.all(all().map((customer) => customer.untilOk()));
  /** Umpire's troubles must not even cost the arbiter's vote for a moment (invariants 30, 34). */
  const keepingVotes = async (work: () => Promise<unknown>): Promise<void> =>
    expect((await watched(world(), SITES, work)).record.withoutDeviceVote()).toEqual([]);
  const serialsOf = async ({ clusterId }: SiteCustomer): Promise<string[]> => {
    const path = `/v1/clusters/${clusterId}/certificates`;
    const { items } = await world().client.get<{ items: { serial: string; state: string }[] }>(path);
    return items.filter(({ state }) => state === 'installed').map(({ serial }) => serial);
  };

  beforeAll(async () => {
    for (const name of SITES) customers[name] = await SiteCustomer.begin(world(), name);
  });
  afterEach(() => world().lab.heal());

  it('cannot use each other’s routes (invariant 33)', async () => {
    const { client } = world();
    const { acme, bank } = customers;
    const before = await Promise.all([...acme.nodes, ...bank.nodes].map(loginsAt));
    for (const [one, other] of [
      [acme, bank],
      [bank, acme],
    ] as const) {
      const body = { customerId: one.customerId, address: '192.168.1.11', via: other.access.via };
      const answer = await client.ask('POST', '/v1/clusters/discovery', body);
      expect(answer.body).toMatchObject({ code: 'reference_not_found', findings: [{ subject: 'via' }] });
    }
    expect(await Promise.all([...acme.nodes, ...bank.nodes].map(loginsAt))).toEqual(before);
  });

  it('get a vote by calling in, and no connection reaches the other customer (invariants 1, 33)', async () => {
    const { acme, bank } = customers;
    await acme.register();
    await acme.run('onboard');
    for (const node of acme.nodes) expect(await loginsAt(node)).not.toEqual([]);
    expect(await Promise.all(bank.nodes.map(loginsAt))).toEqual([[], []]);
  });

  it('get a vote through a bastion (invariants 1, 33)', async () => {
    await customers.bank.register();
    await customers.bank.run('onboard');
    await allAreOk();
    for (const customer of all()) expect((await customer.vote()).findings).toEqual([]);
  });

  it('have their certificates rotated through tunnels (invariants 1, 33)', THOROUGH, async () => {
    const { acme } = customers;
    const before = await serialsOf(acme);
    await acme.run('rotate');
    const after = await serialsOf(acme);
    expect(after.filter((serial) => !before.includes(serial))).toHaveLength(2);
  });

  it('are unreachable without their route, never dead, and keep their votes (invariants 21, 34)', async () => {
    const { client, lab } = world();
    await keepingVotes(async () => {
      for (const { site } of all()) await site.cutManagement('reset');
      for (const customer of all()) {
        const isUnreachable = async (): Promise<void> => {
          const { state, findings, nodes } = await customer.vote();
          expect([state, codesOf(findings).includes('node_offline')]).toEqual(['unknown', false]);
          expect(codesOf(findings)).toContain('node_unreachable');
          expect(nodes.map(({ online }) => online)).toEqual([null, null]);
        };
        await vi.waitFor(isUnreachable, PATIENTLY);
        const { items } = await client.get<{ items: { to: string }[] }>(
          `/v1/clusters/${customer.clusterId}/vote-history`,
        );
        expect(items.map(({ to }) => to)).not.toContain('lost');
      }
      await lab.heal();
      await allAreOk();
    });
  });

  it('are told that only their tunnels are gone while the arbiter sees them', THOROUGH, async () => {
    const { acme } = customers;
    await acme.site.cutManagement('reset');
    const diagnosis = { key: `site:${acme.customerId}`, cause: 'only_tunnel_absent' };
    await expect.poll(() => acme.vote(), PATIENTLY).toMatchObject({ state: 'unknown', diagnosis });
    await world().lab.heal();
    await allAreOk();
  });

  it('have a loss of quorum on record that Umpire could not see (invariant 44)', async () => {
    const { client, lab } = world();
    const { nodes, clusterId } = customers.bank;
    const sampler = lab.sampler(['bank']);
    await sampler.start();
    const inquorate = async () => (await sampler.record()).inquorate();
    await Promise.all(nodes.map((node) => node.cut()));
    const secondsWithout = async () => (await inquorate()).map(({ start, end }) => (end - start) / 1000 > 10);
    await expect.poll(secondsWithout, PATIENTLY).toEqual([true, true]);
    // corosync answers no sampler for seconds while two nodes join, so quorum has to return before that.
    for (const node of nodes) {
      await node.plug();
      const isQuorate = async () => (await sampler.record()).samples(node.name).at(-1)?.quorum?.quorate;
      await expect.poll(isQuorate, PATIENTLY).toBe(true);
    }
    await allAreOk();
    const near = (at: number) => expect.toSatisfy((time: string) => Math.abs(Date.parse(time) - at) < 3000);
    const losses = await inquorate();
    const [from, to] = [Math.max(...losses.map(({ start }) => start)), Math.min(...losses.map(({ end }) => end))];
    const recorded = (path: string) => async () => (await client.get<{ items: object[] }>(path)).items;
    await expect
      .poll(recorded(`/v1/cluster-events?clusterId=${clusterId}&kind=no_quorum`), PATIENTLY)
      .toMatchObject([{ from: near(from), to: near(to), source: 'journal' }]);
    expect(await recorded(`/v1/clusters/${clusterId}/vote-history`)()).toContainEqual(
      expect.objectContaining({ at: near(from), to: 'lost' }),
    );
    // Losing the routes was harmless, and is known to have been.
    await expect.poll(recorded(`/v1/cluster-events?clusterId=${customers.acme.clusterId}`), PATIENTLY).toEqual([]);
  });

  it('are reached again after kill -9 of Umpire, and keep their votes meanwhile (invariant 30)', async () => {
    await keepingVotes(async () => {
      await world().service.restart();
      await allAreOk();
    });
  });

  it('get their votes and routes back after their outside address has changed (invariant 34)', THOROUGH, async () => {
    const { client } = world();
    const { acme, bank } = customers;
    await watched(world(), SITES, async () => {
      const [, address] = await Promise.all([acme.site.changeAddress(), bank.site.changeAddress()]);
      // A real bastion has a name that follows its address.
      const changed = await client.ask('PATCH', `/v1/jump-hosts/${bank.access.via}`, { address }, { 'if-match': '*' });
      expect(changed.status, JSON.stringify(changed.body)).toBe(200);
      for (const customer of all()) await customer.untilAllowed('rotate');
      await allAreOk();
    });
    const { stdout } = await world().lab.arbiter.run('ss -Htn state established');
    for (const { site } of all()) expect(stdout).toContain(await site.outsideAddress());
  });

  it(
    'are reconciled through a bastion after a node has lost its certificate (invariants 1, 33)',
    THOROUGH,
    async () => {
      const { bank } = customers;
      await firstOf(bank.nodes).run('systemctl stop corosync-qdevice && rm -r /etc/corosync/qdevice/net/nssdb*');
      expect((await bank.run('reconcile')).steps).not.toEqual([]);
      await untilVoted(bank.nodes);
      await bank.untilOk();
    },
  );

  it('move to another qnetd through a bastion (invariants 1, 32, 33)', THOROUGH, async () => {
    const { bank } = customers;
    expect((await world().inventory.prepareArbiter('shared')).state).toBe('done');
    await bank.untilAllowed('move', { to: 'shared' });
    await bank.run('move', { to: 'shared' });
    const outside = await bank.site.outsideAddress();
    expect(await clientsOf(world().lab.arbiter, SHARED)).toEqual([outside, outside]);
  });

  it.each(SITES)('are off-boarded and removed: %s (invariants 1, 27, 33)', THOROUGH, async (name) => {
    const { client } = world();
    const customer = customers[name];
    await customer.run('offboard');
    for (const node of customer.nodes) expect(await node.readFile(CONF)).not.toMatch(/device \{/);
    const removed = await client.ask('POST', `/v1/clusters/${customer.clusterId}/removal`);
    expect(removed.status, JSON.stringify(removed.body)).toBeLessThan(300);
    expect(await tunnelsOf(client, customer.customerId)).toEqual([]);
    const tunnelUnits = 'systemctl list-units --all --no-legend umpire-tunnel.service';
    for (const node of customer.nodes)
      await expect.poll(async () => (await node.run(tunnelUnits)).stdout, PATIENTLY).toBe('');
  });
});
