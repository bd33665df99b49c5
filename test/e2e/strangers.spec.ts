import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { User, type Ran } from '../cli/user.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { printedKeysOf } from './arbiter-life.ts';
import type { Finding } from './client.ts';
import { CONF, onEach, untilItSees } from './hand-edits.ts';
import { differences, forgetClusters, refused, treesOf, type Answered } from './refusal.ts';
import { TOKEN } from './service.ts';
import { codesOf, describeWorld } from './world.ts';

const AUTHKEY = '/etc/corosync/authkey';
const THOROUGH = { tags: 'thorough' };

const ringIdOf = async (node: LabHost): Promise<string | undefined> =>
  /Ring ID: +(\S+)/.exec((await node.run('corosync-quorumtool -s')).stdout)?.[1];

const loginsOn = async (node: LabHost): Promise<number> =>
  (await node.run('journalctl --sync; journalctl -u ssh -o cat')).stdout.match(/Accepted |authenticating user/g)
    ?.length ?? 0;

/** Starts corosync as on its first day, one node after the other. */
const startAfresh = async (nodes: readonly LabHost[]): Promise<void> => {
  await onEach(nodes, (node) => node.run('systemctl stop corosync && rm -f /var/lib/corosync/ringid_*'));
  for (const node of nodes) await node.run('systemctl reset-failed; systemctl start corosync');
  await onEach(nodes, (node) => untilItSees(node, 2));
};

/*
 * `duo` is made from the template of `twin`, and runs its ring over a cable of its own, with the addresses that lead the service to
 * `twin`. So whoever follows the nodelist of duo-1 arrives at twin-2.
 */
describeWorld('Hosts of another customer at a cluster’s ring addresses (invariant 33)', {}, (world) => {
  let one: LabHost, two: LabHost, stranger: LabHost;
  let nodes: readonly LabHost[];
  let user: User;
  let customer: string;

  /** With a key that no host has yet, for the command to add. */
  const addCustomer = async (name: string): Promise<void> => {
    const { customerId } = await world().inventory.another(name);
    await world().client.post('/v1/ssh-credentials', { name, customerId, user: 'root', generate: true });
    customer = name;
  };

  beforeAll(async () => {
    const { lab, client, inventory } = world();
    [one, two, stranger] = [lab.host('duo-1'), lab.host('duo-2'), lab.host('twin-2')];
    const twins = lab.cluster('twin').nodes;
    nodes = [one, two, ...twins];
    const near = String(await one.pid());
    const far = String(await two.pid());
    await command(`ip link add cable netns ${near} type veth peer name cable netns ${far}`.split(' '));
    const config = await stranger.readFile(CONF);
    const authkey = (await stranger.run(`base64 -w0 ${AUTHKEY}`)).stdout;
    for (const [at, node] of [one, two].entries()) {
      await node.run('sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2');
      await node.run(`ip addr add ${twins[at]?.address ?? ''}/30 dev cable && ip link set cable up`);
      await node.writeFile(CONF, config);
      await node.writeFile(AUTHKEY, Buffer.from(authkey, 'base64'), 0o400);
    }
    const haveOneRingId = async (): Promise<boolean> => {
      await Promise.all([[one, two], twins].map(startAfresh));
      return (await ringIdOf(one)) === (await ringIdOf(stranger));
    };
    await until('both clusters have the same ring id', haveOneRingId, { withinMs: 120_000, everyMs: 100 });
    await inventory.prepareArbiter();
    await addCustomer('ACME');
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
  }, 240_000);
  beforeEach(() => forgetClusters(world().client));
  afterAll(() => user[Symbol.dispose]());

  /** The user trusts every host, and can log in to all of them. */
  const umpire = (verb: string, ...hosts: readonly LabHost[]): Promise<Ran> =>
    user.run(
      ...verb.split(' '),
      ...hosts.map(({ address }) => `root@${address}`),
      '--yes',
      '--customer',
      customer,
      '--identity',
      world().lab.privateKey,
      '--host-keys',
      user.file('host-keys', printedKeysOf(nodes)),
    );

  const untouched = async <T>(hosts: readonly LabHost[], work: () => Promise<T>): Promise<T> => {
    const before = await treesOf(hosts);
    const result = await work();
    expect(differences(before, await treesOf(hosts))).toEqual([]);
    return result;
  };

  it('the API names the stranger, does not log in to it, and registers nothing', async () => {
    const { client, inventory } = world();
    const { customerId, credentialId, arbiterId } = inventory;
    const asked = { customerId, credentialId, address: one.address, hostKeys: nodes.map((node) => node.fingerprint) };
    const logins = await loginsOn(stranger);
    expect(await client.post('/v1/clusters/discovery', asked)).toMatchObject({
      nodes: [{ address: one.address }, { hostKey: { fingerprint: null, status: 'unconfirmed' } }],
      findings: [{ code: 'stranger_at_address', subject: stranger.address }, { code: 'node_not_vouched' }],
    });
    expect(await client.ask('POST', '/v1/clusters', { ...asked, arbiterId })).toMatchObject({ status: 409 });
    expect(await client.get('/v1/clusters')).toMatchObject({ items: [] });
    expect(await loginsOn(stranger)).toBe(logins);
  });

  it('the command stops, and takes its key back from the node that it was given', THOROUGH, async () => {
    const logins = await loginsOn(stranger);
    const { exitCode, err } = await untouched(nodes, () => umpire('onboard', one));
    expect(exitCode, err).toBe(1);
    expect(err).toContain(`The host that Umpire reaches at ${stranger.address} is not twin-2`);
    expect(err).toContain(`did not register root@${one.address}, so it has removed the key`);
    expect(await loginsOn(stranger)).toBe(logins);
  });

  it('a stranger that the user names as a node is found out, and keeps no key', THOROUGH, async () => {
    const { exitCode, err } = await untouched(nodes, () => umpire('onboard', one, stranger));
    expect(exitCode, err).toBe(1);
    expect(err).toContain(`${stranger.address} is not a node of the cluster "twin" that runs on ${one.address}`);
    expect(err).toContain('not_a_member');
  });

  it('a registered mixed pair with equal files, authkey and ring ids is refused, and no byte changes on any host', async () => {
    const { client, inventory, lab } = world();
    const stateOf = async (node: LabHost) => [
      (await node.run(`sha256sum ${CONF} ${AUTHKEY}`)).stdout,
      await ringIdOf(node),
    ];
    expect(await stateOf(stranger)).toEqual(await stateOf(one));
    const clusterId = await inventory.register('twin', {
      nodes: [one, stranger].map((node) => inventory.nodeOf(node)),
    });
    const refusals = await Promise.all(
      ['onboard', 'reconcile', 'remove-agent'].map((kind) => refused(world(), { kind, clusterId }, lab.allHosts)),
    );
    expect(refusals.map(codesOf)).toEqual([['not_one_cluster'], ['not_one_cluster'], ['not_one_cluster']]);

    const options = { addresses: [two.address], hostKeys: [two.fingerprint] };
    const plan = await client.post<Answered>('/v1/jobs', { kind: 'reconcile', clusterId, options, dryRun: true });
    expect(plan.allowed, JSON.stringify(plan.findings)).toBe(true);
    expect(plan.findings?.map(({ message }) => message).join()).toContain(`${stranger.address} has left`);
  });

  it('reconcile does not follow the nodelist to the stranger either', THOROUGH, async () => {
    const { client, inventory } = world();
    const lost = { ...inventory.nodeOf(two), sshPort: 2222 };
    const clusterId = await inventory.register('twin', { nodes: [inventory.nodeOf(one), lost] });
    const logins = await loginsOn(stranger);
    const asked = { kind: 'reconcile', clusterId, options: { hostKeys: [stranger.fingerprint] }, dryRun: true };
    const { findings } = await client.post<Answered>('/v1/jobs', asked);
    expect(codesOf(findings)).toEqual(expect.arrayContaining(['stranger_at_address', 'node_not_found']));
    expect(await loginsOn(stranger)).toBe(logins);
  });

  it(
    'nodes whose firewalls let only corosync through the ring are accepted once the user names both',
    THOROUGH,
    async () => {
      const { client } = world();
      const rules =
        'table inet ring { chain in { type filter hook input priority 0; iifname cable udp dport != 5405 drop; iifname cable tcp dport 22 reject; }; }';
      await onEach([one, two], (node) => node.run(['nft', rules]));
      expect((await umpire('add cluster', one)).err).toContain('gets no SSH host key from its ring addresses');
      expect(await umpire('add cluster', one, two)).toMatchObject({ exitCode: 0 });
      const { items } = await client.get<{ items: { id: string }[] }>('/v1/clusters');
      const plan = () =>
        client.post<{ allowed: boolean; findings: Finding[] }>('/v1/jobs', {
          kind: 'onboard',
          clusterId: items[0]?.id,
          dryRun: true,
        });
      await two.run('mv /usr/bin/perl /usr/bin/perl.away');
      expect(codesOf((await plan()).findings)).toEqual(['membership_not_tested']);
      await two.run('mv /usr/bin/perl.away /usr/bin/perl');
      expect(await plan()).toMatchObject({ allowed: true });
      await onEach([one, two], (node) => node.run('nft delete table inet ring'));
    },
  );

  it('a node with a second address is registered there, and the stranger’s authorized_keys stay as they are', async () => {
    const config = (await one.readFile(CONF)).replace(/ring0_addr: .*\.(\d)$/gm, '$&\n    ring1_addr: 10.77.1.$1');
    await onEach([one, two], (node) => node.writeFile(CONF, config));
    await startAfresh([one, two]);
    const logins = await loginsOn(stranger);
    const { exitCode, out, err } = await untouched([stranger], () => umpire('add cluster', one));
    expect(exitCode, out + err).toBe(0);
    expect(err).toContain(`The host that Umpire reaches at ${stranger.address} is not twin-2`);
    expect(await loginsOn(stranger)).toBe(logins);
    expect(await world().client.get('/v1/clusters')).toMatchObject({
      items: [{ nodes: [{ address: one.address }, { address: two.address }] }],
    });
  });

  it(
    'a clone with that node’s host key loses the key again, and both real nodes get their vote',
    THOROUGH,
    async () => {
      for (const name of ['ssh_host_ed25519_key', 'ssh_host_ed25519_key.pub'])
        await stranger.writeFile(`/etc/ssh/${name}`, await two.readFile(`/etc/ssh/${name}`), 0o600);
      await stranger.run('systemctl restart ssh');
      // For this customer, no address of the node is confirmed yet, so the clone's comes first.
      await addCustomer('Other Ltd');
      const { exitCode, out, err } = await untouched([stranger], () => umpire('onboard', one));
      expect(exitCode, out + err).toBe(0);
      expect(err).toContain(`${stranger.address} has the SSH host key of twin-2, but is not in one running cluster`);
      expect(err).toContain(`did not register root@${stranger.address}, so it has removed the key`);
      for (const node of [one, two])
        expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
    },
  );
});
