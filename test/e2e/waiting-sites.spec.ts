import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { untilVoted } from './arbiter-life.ts';
import { LivingCluster } from './life/living-cluster.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';
import { describeWorld } from './world.ts';

/* One cluster of Proxmox VE. Each test continues where the one before has ended. */
describeWorld('A site with a reusable command', { env: TUNNELS_ON, isolation: 'per-customer' }, (world) => {
  let user: User, acme: LivingCluster, browser: Browser, admin: Visitor, command: string;
  const run = (host: LabHost) => host.run(['sh'], { input: command });
  const list = async (): Promise<string> => (await user.run('onboard', '--waiting', '--plan')).out;

  beforeAll(async () => {
    const { lab, client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    acme = new LivingCluster(lab, 'acme');
    await acme.begin(2);
    browser = await launchBrowser();
    admin = await Visitor.of(browser, client.url);
    await admin.signIn(TOKEN, '/invite');
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await browser.close();
  });

  it('gets its command from the dashboard, which names the node that is missing', async () => {
    await admin.click('One command for all nodes of a customer');
    await admin.heading('One command for all nodes');
    await admin.fill(/^Customer/, 'ACME');
    await admin.click('Show the command');
    command = await admin.page.locator('.command code').filter({ hasText: 'umpire-setup.sh' }).innerText();
    await acme.last.host.run('systemctl stop corosync');
    // Without quorum, the file of keys cannot be written.
    await expect
      .poll(async () => (await acme.first.run('touch /etc/pve/x', { allowFailure: true })).exitCode, PATIENTLY)
      .toBe(1);
    expect(await acme.first.run(['sh'], { input: command, allowFailure: true })).toMatchObject({ exitCode: 75 });
    await acme.last.host.run('systemctl start corosync');
    await acme.formed();
    await run(acme.first);
    await admin.sees('waits for acme-2');
    expect(await admin.inspect('reusable-command')).toEqual([]);
  });

  it('is blocked while a node refuses Umpire’s key, until the command has run there again', async () => {
    // Each node has to find the sshd of the other.
    await acme.last.host.run(`echo 'Port 2200' >/etc/ssh/sshd_config.d/port.conf && systemctl restart ssh`);
    await run(acme.last.host);
    // The command would read the nodes too. Umpire's own reading could then still be running, and find the refusal first.
    const waiting = () => world().client.get('/v1/waiting-clusters');
    await expect.poll(waiting, PATIENTLY).toMatchObject({ items: [{ state: 'ready' }] });
    expect(await list()).toMatch(/ ready$/m);
    await acme.first.run(`sed -i --follow-symlinks '/ umpire-/d' /root/.ssh/authorized_keys`);
    // The logins that are open would outlive the key.
    for (const host of acme.hosts) await host.run(`while pkill -f '^sshd: root'; do sleep 0.2; done`);
    const { out, err } = await user.run('onboard', '--waiting', '--yes');
    expect(out + err).toContain('ssh_authentication_failed');
    await expect.poll(list, PATIENTLY).toMatch(/blocked[^]*waiting_host_refuses_key/);
    await admin.open('/');
    await admin.sees('is blocked');
    expect(await admin.inspect('waiting')).toEqual([]);
    expect((await run(acme.first)).stdout).toContain('can now log in');
    // The nodes share the file of keys, so Umpire finds by itself that the other one accepts it too.
    await expect.poll(list, PATIENTLY).not.toContain('waiting_host_refuses_key');
    expect((await run(acme.last.host)).stdout).toContain('Nothing was changed');
  });

  it('is approved in the dashboard', async () => {
    await expect.poll(list, PATIENTLY).toContain('acme-1, acme-2');
    await admin.open('/clusters');
    await admin.open('/');
    await admin.click('Show the plan');
    await admin.heading('needs a qnetd');
    await admin.click('Start a qnetd');
    await admin.click('Onboard: office');
    await admin.heading('done: office survives 1 loss');
    await untilVoted(acme.hosts);
  });

  it('holds a node that was replaced, until the offered command has taken it in', async () => {
    const { spare, last: former } = acme;
    await acme.stop(former);
    await acme.remove(former);
    await acme.add(spare);
    const { host } = spare;
    await run(host);
    await expect.poll(list, PATIENTLY).toMatch(new RegExp(`${host.name} .* held[^]*Run: umpire reconcile`));
    const offered = /Run: umpire (.*)/.exec(await list())?.[1] ?? '';
    const ran = await user.run(...offered.split(' '), '--yes');
    expect(ran.exitCode, ran.out + ran.err).toBe(0);
    await untilVoted(acme.hosts);
    expect(await user.run('onboard', '--waiting')).toMatchObject({ exitCode: 0, err: 'No cluster is waiting.\n' });
  });
});
