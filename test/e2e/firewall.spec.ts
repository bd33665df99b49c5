import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type {
  Alert,
  Cluster,
  Conformance,
  Finding,
  Job,
  JumpHost,
  Plan,
  Vote,
  VoteChange,
} from '../../client/umpire.ts';
import { IN_A_SHELL, User, type Ran } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { CONTROLLER } from '../lab/network.ts';
import { BASTION_PORT } from '../lab/site.ts';
import { printedKeysOf } from './arbiter-life.ts';
import { Service, TOKEN } from './service.ts';

const PATIENTLY = { timeout: 150_000, interval: 1_000 };
const THOROUGH = { tags: 'thorough' };
const CUSTOMERS = { open: 'ACME GmbH', shut: "O'Neill & Co" };
const OPEN = `${CUSTOMERS.open}/office`;
const SHUT = `${CUSTOMERS.shut}/office`;
const SCANNER = '10.77.7.7';

type SiteName = keyof typeof CUSTOMERS;

/** Two sites: `open` at 10.77.1.1 is onboarded by default, `shut` at 10.77.2.1 with a firewall. */
describe.skipIf(labObstacle() !== null)('The way from the nodes to the arbiter', () => {
  let lab: Lab, service: Service, user: User;
  const clusterIds = { open: '', shut: '' };

  const nodesOf = (cluster: string): readonly LabHost[] => lab.cluster(cluster).nodes;
  const passed = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(0);
    return out + err;
  };
  const succeeds = async (...args: string[]): Promise<string> => passed(await user.run(...args));
  /** Runs a command of a finding in a shell, as it was printed. */
  const paste = async (line: unknown): Promise<string> => {
    using shell = new User(user.env, IN_A_SHELL);
    return passed(await shell.run(`${String(line)} --yes`));
  };
  const list = async <Item>(path: string): Promise<Item[]> =>
    (await service.client.get<{ items: Item[] }>(`/v1/${path}`)).items;
  const voteOf = (site: SiteName) => service.client.get<Vote>(`/v1/clusters/${clusterIds[site]}/vote`);
  /** Waits until qnetd has both nodes at their new address, and the vote is counted. */
  const votesFrom = async (site: SiteName, address: string): Promise<void> => {
    const clients = async () =>
      (await lab.arbiter.run('for s in /run/umpire-qnetd/*/qnetd.sock; do corosync-qnetd-tool -p $s -l; done')).stdout;
    await expect.poll(async () => (await clients()).split(`${address}:`).length - 1, PATIENTLY).toBe(2);
    await expect.poll(async () => (await voteOf(site)).votes.qdevice, PATIENTLY).toBe(1);
  };
  const failedChecks = async (): Promise<string[]> => {
    const [arbiter] = await list<{ id: string }>('arbiters');
    const { checks } = await service.client.checked<Conformance>('arbiters', arbiter?.id ?? '');
    return checks.filter(({ result }) => result === 'failed').map(({ code, subject }) => `${code} ${subject}`);
  };
  const configs = () =>
    Promise.all(
      nodesOf('open').map(async (node) => [
        await node.readFile('/etc/corosync/corosync.conf'),
        (await node.run('corosync-cmapctl -g totem.config_version')).stdout,
      ]),
    );
  /** A real bastion has a name that follows its address. */
  const changeAddress = async (name: string): Promise<void> => {
    const site = lab.site(name);
    const old = await site.outsideAddress();
    const id = (await list<JumpHost>('jump-hosts')).find(({ address }) => address === old)?.id;
    await succeeds('api', 'PATCH', `jump-hosts/${id}`, `address=${await site.changeAddress()}`);
    await site.resetManagement(old);
  };
  /** Somebody who is no node tries the port twice a second. */
  const scanner = async (port: number): Promise<Disposable> => {
    await lab.network.ip(CONTROLLER, [`addr add ${SCANNER}/16 dev eth0`]);
    const target = { host: lab.arbiter.address, port, localAddress: SCANNER };
    const knock = () => connect({ ...target, signal: AbortSignal.timeout(500) }).on('error', () => undefined);
    return setInterval(knock, 500);
  };
  const trusting = (): string[] => {
    const hostKeys = user.file('host-keys', printedKeysOf(lab.allHosts));
    return ['--identity', lab.privateKey, '--host-keys', hostKeys, '--yes'];
  };
  const addCluster = async (site: SiteName): Promise<void> => {
    const customer = CUSTOMERS[site];
    const via = ['--via', `root@${await lab.site(site).outsideAddress()}:${BASTION_PORT}`];
    await succeeds('add', 'cluster', lab.host(`${site}-1`).address, '--customer', customer, ...via, ...trusting());
    await succeeds('prepare', 'north', '--customer', customer, '--yes');
    clusterIds[site] =
      (await list<Cluster>('clusters')).find(({ customerName }) => customerName === customer)?.id ?? '';
  };

  beforeAll(async () => {
    [lab, service] = await Promise.all([Lab.attach(), Service.start({ env: { UMPIRE_NODES_EVERY_SECONDS: '10' } })]);
    user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: TOKEN });
    await succeeds('add', 'arbiter', lab.arbiter.address, '--name', 'north', ...trusting());
    await addCluster('open');
  });
  afterAll(async () => {
    await service.stop();
    user[Symbol.dispose]();
  });

  it('is tried by the plan of an onboarding, which names the node, the port and the reason', async () => {
    const first = lab.host('open-1');
    const second = lab.host('open-2');
    const before = await configs();
    const site = `nft 'add table inet site; add chain inet site out { type filter hook output priority 0; }; add rule inet site out tcp dport 5404-6000 drop'`;
    await first.run(site);
    await second.run(`ip route add unreachable ${lab.arbiter.address}`);
    const { exitCode, out, err } = await user.run('onboard', OPEN, '--yes');
    await first.run('nft delete table inet site');
    await second.run(`ip route del unreachable ${lab.arbiter.address}`);

    const closed = (node: LabHost) =>
      `${node.name} (${node.address}) cannot reach TCP port 5410 of the arbiter (${lab.arbiter.address}): `;
    expect(exitCode).toBe(1);
    expect(out + err).toContain(`${closed(first)}the connection timed out. Open it for the nodes`);
    expect(out + err).toContain(`${closed(second)}there is no route`);
    expect(out + err).toContain('[arbiter_port_closed]');
    expect(await configs()).toEqual(before);
  });

  it('is tried again with TLS before corosync.conf is touched', async () => {
    const before = await configs();
    // Connections are accepted, but nothing passes through them.
    await lab.arbiter.run(`nft 'add table inet proxy; add chain inet proxy in { type filter hook input priority 0; };
      add rule inet proxy in tcp dport 5410 tcp flags & psh == psh reject with tcp reset'`);
    const job = await user.json<Job>('onboard', OPEN, '--yes');
    await lab.arbiter.run('nft delete table inet proxy');
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'handshake_failed', params: { port: 5410 } } });
    expect(await configs()).toEqual(before);
  });

  it('gets no firewall by default (invariant 34)', async () => {
    expect(await succeeds('onboard', OPEN, '--yes')).not.toMatch(/firewall/i);
    expect((await lab.arbiter.run('nft list tables')).stdout).toBe('');
  });

  it('gets one on request, with a warning if the nodes are behind a translation (invariant 34)', THOROUGH, async () => {
    await addCluster('shut');
    const shut = await succeeds('onboard', SHUT, '--firewall', '--yes');
    expect(shut).toMatch(/warning: .*address translation \(NAT\), from 10\.77\.2\.1\b.*\[firewall_behind_nat\]/);
    expect((await lab.arbiter.run('nft list tables')).stdout).toBe('table inet umpire_qnetd_5411\n');
    expect(await failedChecks()).toEqual(['firewall_addresses_fixed north:5411']);

    const warning = async () => (await voteOf('shut')).findings.find(({ code }) => code === 'firewall_behind_nat');
    await expect.poll(warning, PATIENTLY).toBeDefined();
    expect(await paste((await warning())?.params['command'])).not.toContain('firewall_behind_nat');
    expect(await failedChecks()).toEqual([]);
  });

  it('stays open by default when the outside address changes (invariant 34)', async () => {
    await changeAddress('open');
    await votesFrom('open', '10.77.1.2');
  });

  let dropped: Finding | undefined;

  it('is named first when the firewall drops the nodes, with their address and not a scanner’s', THOROUGH, async () => {
    await changeAddress('shut');
    using _ = await scanner(5411);
    const first = async () => (dropped = (await voteOf('shut')).findings[0]);
    const params = { addresses: ['10.77.2.2'], confirmed: true };
    await expect.poll(first, PATIENTLY).toMatchObject({ code: 'firewall_drops_node', params });
    const command = `umpire firewall ${lab.arbiter.address} --customer 'O'\\''Neill & Co' --admit 10.77.2.2`;
    expect(dropped?.params['command']).toBe(command);
    const { out } = await user.run('vote', SHUT);
    expect(out).toContain('\n\nUmpire’s own firewall drops the nodes');
    expect(out).toContain(`\n  ${command}\n`);

    const id = clusterIds.shut;
    const alerts = () => list<Alert>('alerts?state=open');
    const absent = async () =>
      (await alerts()).find(({ rule, clusterId }) => rule === 'vote_absent' && clusterId === id)?.findings[0];
    await expect.poll(absent, PATIENTLY).toMatchObject({ code: 'firewall_drops_node', params });

    // The firewall was already suspected when the vote went.
    const history = await list<VoteChange>(`clusters/${id}/vote-history`);
    expect(history.map((change) => change.findings[0]?.code)).toContain('firewall_may_drop_node');

    const { findings } = await user.json<Plan>('reconcile', SHUT, '--plan');
    expect(findings[0]).toMatchObject({ code: 'arbiter_port_closed', params: { reason: 'umpire-firewall', command } });
  });

  it('is named with a probable address if the nodes cannot be reached either', THOROUGH, async () => {
    await lab.site('shut').cutManagement('reset');
    const params = { addresses: ['10.77.2.2'], confirmed: false, command: dropped?.params['command'] };
    await expect
      .poll(async () => (await voteOf('shut')).findings[0], PATIENTLY)
      .toMatchObject({ code: 'firewall_drops_node', params });
    await lab.site('shut').restoreManagement();
  });

  it('is restored by the command of that finding, which keeps what was admitted before', THOROUGH, async () => {
    await paste(dropped?.params['command']);
    await votesFrom('shut', '10.77.2.2');
    const [arbiter] = await list<{ instances: object[] }>('arbiters');
    expect(arbiter?.instances).toContainEqual(expect.objectContaining({ admit: ['10.77.2.1', '10.77.2.2'] }));
  });

  it('stays open for any address of an admitted range', THOROUGH, async () => {
    const ranges = '10.77.2.0/24,10.77.2.0/25,2001:DB8::/32,2001:db8:1::/48';
    const firewall = ['firewall', 'north', '--customer', "O'Neill & Co", '--yes'];
    const hundred = Array.from({ length: 100 }, (_, at) => `10.77.6.${at}`).join();
    expect((await user.run(...firewall, '--admit', hundred)).err).toMatch(/--admit-only.*\[firewall_list_full\]/);
    await succeeds(...firewall, '--admit-only', ranges);
    await changeAddress('shut');
    await votesFrom('shut', '10.77.2.3');
    expect(await failedChecks()).toEqual([]);
    await paste(dropped?.params['offCommand']);
    expect((await lab.arbiter.run('nft list tables')).stdout).toBe('');
  });
});
