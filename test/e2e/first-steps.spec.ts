import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { launchBrowser, LOOKS, Visitor } from '../browser/browser.ts';
import { User, type Ran } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { BASTION_PORT } from '../lab/site.ts';
import { printedKeysOf } from './arbiter-life.ts';
import { Service, TOKEN } from './service.ts';

/* Every site has a cluster named `office` at 192.168.1.11 and .12. */
describe.skipIf(labObstacle() !== null)('The first steps with customers behind routers', () => {
  let lab: Lab, service: Service, user: User, browser: Browser, admin: Visitor;

  beforeAll(async () => {
    const env = { UMPIRE_TUNNEL_ADDRESS: `${CONTROLLER_ADDRESS}:443`, UMPIRE_ARBITER_TESTS_CRON: 'off' };
    [lab, service, browser] = await Promise.all([Lab.attach(), Service.start({ env }), launchBrowser()]);
    user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: TOKEN });
    admin = await Visitor.of(browser, service.client.url);
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await Promise.all([browser.close(), service.stop()]);
  });

  const nodesOf = (site: string) => lab.cluster(site).nodes as [LabHost, LabHost];
  const paste = (node: LabHost, line = 'false') => node.run(['bash', '-c', line]);
  const expectVote = async (site: string): Promise<void> => {
    for (const node of nodesOf(site))
      expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
  };

  it('onboard goes through a new jump host, and a further run adds the keys that earlier ones could not', async () => {
    const [first, second] = nodesOf('bank');
    const hostKeys = user.file('host-keys', printedKeysOf([lab.arbiter, lab.bastion('bank'), first, second]));
    const run = (identity: string, ...args: string[]): Promise<Ran> =>
      user.run(...args, '--yes', '--host-keys', hostKeys, '--identity', identity);
    const jumpHost = `root@${await lab.site('bank').outsideAddress()}:${BASTION_PORT}`;
    const cluster = [`root@${first.address}`, '--customer', 'Bank', '--via', jumpHost];
    const lacksKey = expect.stringContaining('Add this line to ~/.ssh/authorized_keys');

    expect(await run('/no/such/key', 'add', 'arbiter', lab.arbiter.address)).toMatchObject({ err: lacksKey });
    expect(await run('/no/such/key', 'onboard', ...cluster)).toMatchObject({ exitCode: 1, err: lacksKey });
    const added = await run(lab.privateKey, 'add', 'cluster', ...cluster);
    expect(added.exitCode, added.err).toBe(0);
    await second.run("sed -i '/ umpire-/d' /root/.ssh/authorized_keys");
    const { exitCode, out, err } = await run(lab.privateKey, 'onboard', ...cluster);
    expect([exitCode, out], err).toEqual([0, expect.stringContaining('office (Bank) has its vote')]);
    expect(err.match(/^\S+(?= does not have Umpire's key)/gm)).toEqual([
      `root@${lab.arbiter.address}`,
      `root@${second.address}`,
    ]);
    await expectVote('bank');
  });

  it('invite needs one line on each node, and one answer', async () => {
    const [first, second] = nodesOf('acme');
    const inviting = user.type('invite', '--customer', 'ACME GmbH');
    await inviting.says(/Waiting for 2 nodes/);
    const lines = inviting.out.match(/^.*User \w+.*$/gm) ?? [];
    await paste(first, lines[0]);
    await inviting.says(/office: \S+ has called in\. Waiting for \S+…/);
    await paste(second, lines[1]);
    await inviting.answer(/Onboard it\?/, 'y');
    const { exitCode, out } = await inviting.ended();
    expect([exitCode, out]).toEqual([0, expect.stringContaining('office (ACME GmbH) has its vote')]);
    await expectVote('acme');
  });

  it('the page invites a cluster, also across a reload', async () => {
    const [first, second] = nodesOf('shop');
    const shownLine = () => admin.page.locator('.command code').first().innerText();
    await admin.signIn(TOKEN, '/clusters');
    await admin.click('Invite a cluster');
    await admin.fill(/^Customer/, 'Shop');
    await admin.click('Show the lines');
    await paste(first, await shownLine());
    await admin.sees('has not called in');
    expect(await admin.inspect('invite', LOOKS.slice(0, 3))).toEqual([]);
    await admin.page.reload();
    await admin.click('Show new lines for the missing nodes');
    await paste(second, await shownLine());
    await admin.click('Start a qnetd');
    await admin.click('Onboard: office');
    await admin.heading('done: office survives 1 loss');
    await expectVote('shop');
  });

  it('the page recognises a cluster by its address behind its jump host', async () => {
    const nodes = nodesOf('bank');
    await admin.open('/onboard');
    await admin.fill(/^Customer/, 'Bank');
    await admin.fill('Address of any one node', nodes[0].address);
    await admin.page.getByLabel('Jump host').selectOption({ index: 1 });
    await admin.click('Next: compare the host keys');
    await admin.page.waitForURL(/\/clusters\/[\da-f-]{36}$/);
    await admin.sees('bank-1');
  });
});
