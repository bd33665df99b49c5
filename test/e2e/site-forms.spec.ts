import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Cluster } from '../../client/umpire.ts';
import { launchBrowser, LOOKS, Visitor } from '../browser/browser.ts';
import { User, type Ran } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { BASTION_PORT, packetsSentDirectly } from '../lab/site.ts';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { printedKeysOf, untilVoted } from './arbiter-life.ts';
import { setUpStockDevice } from './life/events.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { Service, TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { STRICTNESS } from './world.ts';

const VOTE_ADDRESS = '10.77.200.1';
const KEYS = '/root/.ssh/authorized_keys';
const forwardedPort = (index: number): number => 2201 + index;

/* Every site has a cluster named `office`. The third nodes of `shop` and `acme` join later. `cafe` may only go out on port 443. */
describe.skipIf(labObstacle() !== null)('Sites, on the page and when they grow', { timeout: 400_000 }, () => {
  let lab: Lab, service: Service, user: User, browser: Browser, admin: Visitor;
  let shop: LivingCluster, acme: LivingCluster;

  beforeAll(async () => {
    [lab, service, browser] = await Promise.all([Lab.attach(), Service.start({ env: TUNNELS_ON }), launchBrowser()]);
    user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: TOKEN });
    admin = await Visitor.of(browser, service.client.url);
    [shop, acme] = [new LivingCluster(lab, 'shop'), new LivingCluster(lab, 'acme')];
    shop.name = acme.name = 'office';
    await Promise.all([shop.begin(2), acme.begin(2), lab.arbiter.run(`ip addr add ${VOTE_ADDRESS}/16 dev eth0`)]);
  }, 240_000);
  afterAll(async () => {
    user[Symbol.dispose]();
    await Promise.all([browser.close(), service.stop()]);
  });

  const inspect = async (name: string): Promise<void> =>
    expect.soft([...(await admin.inspect(name, LOOKS.slice(0, 2))), ...admin.faults]).toEqual([]);
  const passed = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(0);
    return err + out;
  };
  /** Runs the command that the page shows. @returns what the hosts print */
  const runShown = async (...hosts: LabHost[]): Promise<string> => {
    const shown = await admin.page.locator('.command code', { hasText: 'authorized_keys' }).innerText();
    const ran = await Promise.all(hosts.map((host) => host.run(['bash', '-c', shown])));
    return ran.map(({ stdout }) => stdout).join('');
  };
  const onboardFound = async (nodes: readonly LabHost[]): Promise<void> => {
    await admin.click('Next: see the plan');
    await admin.click('Start a qnetd');
    await admin.click('Onboard: office');
    await admin.heading('done: office survives 1 loss');
    for (const node of nodes)
      expect(await node.readFile('/etc/corosync/corosync.conf')).toContain(`host: ${VOTE_ADDRESS}`);
  };
  const clusterOf = async (customer: string): Promise<string> => {
    const { items } = await service.client.get<{ items: Cluster[] }>('/v1/clusters');
    return items.find(({ customerName }) => customerName === customer)?.id ?? '';
  };
  const openCluster = async (customer: string): Promise<void> => admin.open(`/clusters/${await clusterOf(customer)}`);

  it('the page adds an arbiter with a vote address', async () => {
    await admin.signIn(TOKEN, '/onboard');
    await admin.fill('Address of the machine', lab.arbiter.address);
    await admin.page.getByText('Options').click();
    await admin.fill('Vote address', VOTE_ADDRESS);
    await admin.fill('Paste what it printed', await runShown(lab.arbiter));
    await inspect('vote-address');
    await admin.click('Add the arbiter');
    await admin.heading('Where is the cluster?');
  });

  it('the page adds a jump host, and onboards the cluster behind it', async () => {
    const bastion = lab.bastion('bank');
    const { nodes } = lab.cluster('bank');
    passed(await user.run('add', 'customer', 'Bank'));
    await admin.open('/settings/ssh');
    await admin.click('New jump host');
    await admin.fill('Name', 'bastion');
    await admin.fill('Address', await lab.site('bank').outsideAddress());
    await admin.fill('SSH port', String(BASTION_PORT));
    await admin.fill(/^Customer/, 'Bank');
    await admin.fill('Fingerprint of the host key', bastion.fingerprint);
    await inspect('jump-host');
    await admin.click('Save');
    await runShown(bastion);
    await inspect('jump-host-added');
    await admin.page.keyboard.press('Escape');

    await admin.open('/onboard');
    await admin.fill(/^Customer/, 'Bank');
    await admin.fill('Address of any one node', nodes[0]?.address ?? '');
    await admin.page.getByLabel('Jump host').selectOption({ index: 1 });
    await admin.click('Next: compare the host keys');
    await admin.fill('Paste what it printed', await runShown(...nodes));
    await onboardFound(nodes);
  });

  it('the page recognises a cluster by its address behind its jump host', async () => {
    await admin.open('/onboard');
    await admin.fill(/^Customer/, 'Bank');
    await admin.fill('Address of any one node', lab.host('bank-1').address);
    await admin.page.getByLabel('Jump host').selectOption({ index: 1 });
    await admin.click('Next: compare the host keys');
    await admin.page.waitForURL(/\/clusters\/[\da-f-]{36}$/);
    await admin.sees('bank-1');
  });

  it('the page onboards nodes at the forwarded ports of one address', async () => {
    const router = await lab.site('shop').outsideAddress();
    for (const [index, { address }] of shop.machines.entries())
      await lab.network.nft(
        'shop-gw',
        `add rule ip site inbound iifname eth0 tcp dport ${forwardedPort(index)} dnat to ${address}:22`,
      );
    await admin.open('/onboard');
    await admin.fill(/^Customer/, 'Shop');
    await admin.fill('Address of any one node', router);
    await admin.fill('SSH port', String(forwardedPort(0)));
    await admin.click('Next: compare the host keys');
    const first = await runShown(shop.first);
    await admin.fill('Paste what it printed', first);
    await admin.fill('SSH address of that node', router);
    await admin.fill('SSH port', String(forwardedPort(1)));
    await inspect('forwarded-ports');
    await admin.click('Add this node');
    await admin.sees('Run the command there too');
    expect(await admin.page.locator('.hosts .label').innerText()).toBe(`[${router}]:${forwardedPort(1)}`);
    await inspect('forwarded-ports-second');
    await admin.fill('Paste what it printed', first + (await runShown(shop.last.host)));
    await onboardFound(shop.hosts);
  });

  it('reconcile finds a node that has joined at a forwarded port of its own', async () => {
    const { spare } = shop;
    await spare.host.writeFile(KEYS, await shop.first.readFile(KEYS), 0o600);
    await shop.add(spare);
    const address = `${await lab.site('shop').outsideAddress()}:${forwardedPort(2)}`;
    const flags = ['--address', address, '--host-keys', user.file('keys', printedKeysOf([spare.host]))];
    passed(await user.run('reconcile', 'Shop/office', ...flags, '--accept-odd-node-risk', '--yes'));
    await untilVoted(shop.hosts);
  });

  const invite = async (hosts: readonly LabHost[], ...flags: string[]): Promise<string> => {
    const command = user.start('invite', '--yes', ...flags);
    await command.says(/Waiting for \d nodes? to connect/);
    const lines = command.out.match(/^.*umpire-setup\.sh.*$/gm) ?? [];
    expect(lines).toHaveLength(hosts.length);
    for (const [index, host] of hosts.entries()) await host.run(['bash', '-c', lines[index] ?? '']);
    return passed(await command.ended());
  };

  it('invite takes over the device that a cluster already has', async () => {
    await prepareStockArbiter(lab);
    await setUpStockDevice(acme);
    expect(await invite(acme.hosts, '--customer', 'ACME')).toMatch(/would take over[^]*office \(ACME\) has its vote/);
    expect(await acme.config()).toContain(`host: ${VOTE_ADDRESS}`);
    await untilVoted(acme.hosts);
  });

  it('the page invites a site that may only go out on port 443, also across a reload (invariants 1, 33)', async () => {
    const { nodes } = lab.cluster('cafe');
    const pasteShownLine = async (node: string) =>
      lab.host(node).run(['bash', '-c', await admin.page.locator('.command code').first().innerText()]);
    const traces = () => Promise.all([packetsSentDirectly(lab.network), ...acme.hosts.map((host) => host.treeHash())]);
    const qnetd = [lab.arbiter.address, '--customer', 'Cafe', '--yes'];
    passed(await user.run('add', 'customer', 'Cafe'));
    passed(await user.run('prepare', ...qnetd));
    passed(await user.run('redirect', ...qnetd, '--from', await lab.site('cafe').outsideAddress()));
    const before = await traces();

    await admin.open('/clusters');
    await admin.click('Invite a cluster');
    await admin.fill(/^Customer/, 'Cafe');
    await admin.click('Show the commands');
    await pasteShownLine('cafe-1');
    await admin.sees('has not connected');
    expect(await admin.inspect('invite', LOOKS.slice(0, 3))).toEqual([]);
    await admin.page.reload();
    await admin.click('Show new commands for the missing nodes');
    await pasteShownLine('cafe-2');
    const sampler = lab.sampler(['cafe']);
    await sampler.start();
    await admin.click('Onboard: office');
    await admin.heading('done: office survives 1 loss');
    await untilVoted(nodes);
    (await sampler.stop()).assertNeverInquorate(STRICTNESS);

    // ACME calls in too, from nodes with the same addresses.
    expect(await traces()).toEqual(before);
    for (const id of await Promise.all(['Cafe', 'ACME'].map(clusterOf)))
      await expect.poll(() => service.client.vote(id), { timeout: 120_000 }).toMatchObject({ state: 'ok' });
  });

  it('invite --cluster lets a node that has joined call in, and gives it the vote', async () => {
    const { spare } = acme;
    await acme.add(spare);
    await invite([spare.host], '--cluster', 'ACME/office', '--accept-odd-node-risk');
    await untilVoted(acme.hosts);
  });

  it('the page shows the routes and the lines of the nodes', async () => {
    await openCluster('Bank');
    await admin.sees('Connections to the arbiter');
    await admin.sees('through bastion');
    await inspect('lines');
    await admin.click('Route');
    await admin.page.locator('dialog[open]').waitFor();
    expect(await admin.page.locator('dialog option:checked').innerText()).toBe('bastion');
    await inspect('route');
    await admin.click('Save');
    await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
  });

  it('the page shows the tunnels of a cluster that calls in, and none for a jump host', async () => {
    expect(await admin.page.getByText('Tunnels').count()).toBe(0);
    await openCluster('Cafe');
    await expect
      .poll(() => admin.page.locator('.section:has(h2:text-is("Tunnels")) dd').allInnerTexts())
      .toEqual(['connected', 'connected']);
    await inspect('tunnels');
  });

  it('the page takes the vote away, and Umpire’s key with it', async () => {
    await openCluster('Bank');
    await admin.open(`${new URL(admin.page.url()).pathname}/plan/offboard`);
    await admin.page.getByLabel('remove Umpire’s SSH key').check();
    await admin.settled();
    await admin.fill('This cannot be undone', 'office');
    await inspect('remove-key');
    await admin.click('Take the vote away: office');
    await admin.heading(/^Bank \/ office .* done/);
    for (const node of lab.cluster('bank').nodes) expect(await node.readFile(KEYS)).not.toMatch(/ umpire$/m);
  });
});
