import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { instant } from '../../src/kernel/time.ts';
import { launchBrowser, LOOKS, SCREENSHOTS, Visitor } from '../browser/browser.ts';
import { announceReboot, readBriefing, startDeviceByButton } from '../browser/daily-work.ts';
import { changeSettings } from '../browser/change-settings.ts';
import { everyPage } from '../browser/every-page.ts';
import { filterClusters, pointAtList, writeNotes } from '../browser/find-clusters.ts';
import { handleIncident, repairByButton, seeIncidentEnd } from '../browser/handle-incident.ts';
import { makeReport } from '../browser/make-report.ts';
import { openMenus } from '../browser/open-menus.ts';
import { readAudit } from '../browser/read-audit.ts';
import { readTranslations } from '../browser/read-translations.ts';
import { rehearseChanges } from '../browser/rehearse-changes.ts';
import { shareStatus } from '../browser/share-status.ts';
import { AUDIENCE, TestIssuer } from '../features/access/issuer.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { runsEverything } from '../runner/selection.ts';
import { startMailServer, type MailServer } from '../unit/platform/mail/mail-server.ts';
import { holdReload } from './held-command.ts';
import { Service, TOKEN } from './service.ts';

/** The suite has a network of its own, so any port is free. */
const PORT = 8750;
const URL = `http://127.0.0.1:${PORT}`;
const MARKUP = '<img src=x onerror=alert(1)> & Söhne';
const THOROUGH = { tags: ['thorough'] };

describe.skipIf(labObstacle() !== null)('The dashboard, used by somebody who has not read the manual', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-dashboard-'));
  const blemishes: string[] = [];
  const paths = { cluster: '' };
  let lab: Lab,
    service: Service,
    issuer: TestIssuer,
    mail: MailServer,
    browser: Browser,
    admin: Visitor,
    second: Visitor;

  beforeAll(async () => {
    [lab, issuer, mail] = await Promise.all([
      Lab.attach(),
      TestIssuer.start({ now: () => instant(Date.now()) }),
      startMailServer(),
    ]);
    writeFileSync(join(directory, 'groups.json'), JSON.stringify([{ group: 'noc', scopes: ['operate'] }]));
    const env = {
      UMPIRE_PUBLIC_URL: URL,
      UMPIRE_REF_LINKS: 'psa=https://psa.example/{id}',
      UMPIRE_OIDC_ISSUER: issuer.url,
      UMPIRE_OIDC_AUDIENCE: AUDIENCE,
      UMPIRE_OIDC_MAPPING_FILE: join(directory, 'groups.json'),
      UMPIRE_SMTP_URL: `smtp://127.0.0.1:${mail.port}`,
      UMPIRE_WEBHOOK_ALLOW: '127.0.0.0/8',
      UMPIRE_MAIL_FROM: 'umpire@msp.example',
      UMPIRE_BACKUP_DIR: join(directory, 'backups'),
      UMPIRE_REQUIRE_APPROVAL: 'offboard',
    };
    [service, browser] = await Promise.all([
      Service.start({ env, listenOn: { host: '127.0.0.1', port: PORT } }),
      launchBrowser(),
    ]);
    [admin, second] = [await Visitor.of(browser, URL), await Visitor.of(browser, URL)];
  });
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail')
      await admin.page.screenshot({ path: join(SCREENSHOTS, `failed-${task.id}.png`), fullPage: true });
  });
  afterAll(async () => {
    await Promise.all([browser.close(), service.stop(), issuer.close(), mail.close()]);
    rmSync(directory, { recursive: true });
  });

  /** Only `npm run test:all` looks at each page in more than the light theme. */
  const inspect = async (name: string, visitor = admin): Promise<void> =>
    void blemishes.push(...(await visitor.inspect(name, runsEverything ? LOOKS : LOOKS.slice(0, 1))));
  const here = (): string => admin.page.url().replace(URL, '');
  /** Does what the page asks: runs its command on the hosts. */
  const printedBy = async (...hosts: readonly LabHost[]): Promise<string> => {
    const command = (await admin.page.locator('.command code').textContent()) ?? '';
    return (await Promise.all(hosts.map(async (host) => (await host.run(`HOME=/root; ${command}`)).stdout))).join('');
  };
  const enterAddress = async (customer: string, host: LabHost): Promise<void> => {
    await admin.fill(/^Customer/, customer);
    await admin.fill('Address of any one node', `https://${host.address}:8006/`);
    await inspect('onboard-where');
    await admin.click('Next: compare the host keys');
  };

  it('signs in with a token, which no script can read afterwards', async () => {
    await admin.page.goto('/');
    await admin.fill('Token', 'ump_wrong');
    await admin.click('Sign in with the token');
    await admin.sees('does not accept this token');
    await inspect('sign-in');
    await admin.signIn(TOKEN);
    await admin.heading('Your first cluster takes five minutes');
    const { id, name } = await service.client.get<{ id: string; name: string }>('/v1/me');
    const stored = await admin.page.evaluate('[document.cookie, localStorage.length, { ...sessionStorage }]');
    expect(stored).toEqual(['', 0, { owner: `${id} ${name}` }]);
    await inspect('empty');
  });

  it('adds an arbiter, but not with the key of another host', async () => {
    await admin.click('Onboard a cluster');
    await admin.fill('Address of the machine', lab.arbiter.address);
    await admin.fill('Paste what it printed', await printedBy(lab.host('lager-1')));
    await admin.click('Add the arbiter');
    await admin.sees('differs');
    await inspect('new-arbiter');
    expect(await service.client.get('/v1/arbiters')).toMatchObject({ items: [] });
    await admin.fill('Paste what it printed', await printedBy(lab.arbiter));
    await admin.click('Add the arbiter');
    await admin.heading('Where is the cluster?');
  });

  it('onboards a cluster by clicking, also across a reload', async () => {
    const [one, two] = lab.cluster('hansen-pve').nodes as [LabHost, LabHost];
    await enterAddress('Bäckerei Hansen', one);
    await admin.click('Back');
    expect(await admin.page.getByLabel('Address of any one node').inputValue()).toBe(one.address);
    await admin.click('Next: compare the host keys');
    await admin.fill('Paste what it printed', await printedBy(one));
    await admin.sees('Run the command there too');
    await inspect('onboard-hosts');
    await admin.fill('Paste what it printed', await printedBy(one, two));
    await admin.heading('These are the right hosts');
    await admin.page.reload();
    await admin.click('Next: see the plan');
    await admin.click('Start a qnetd');
    await admin.heading('hansen-pve will survive 1 loss instead of 0');
    await admin.sees('algorithm: ffsplit');
    await inspect('onboard-plan');
    await admin.click('Onboard: hansen-pve');
    await admin.heading('done: hansen-pve survives 1 loss');
    await inspect('onboard-done');
    await admin.click('Open the cluster');
    await admin.heading('ok: survives 1 loss');
    expect((await one.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
    paths.cluster = here();
  });

  it('asks for each risk of an odd cluster, and shows a job live until it is undone', THOROUGH, async () => {
    const { nodes } = lab.cluster('lager');
    await admin.open('/onboard');
    await admin.fill(/^Customer/, MARKUP);
    await admin.fill('Address of any one node', nodes[0]?.address ?? '');
    await admin.click('Next: compare the host keys');
    const [one, two, three] = nodes as [LabHost, LabHost, LabHost];
    await three.run([
      'nft',
      `table ip ring { chain in { type filter hook input priority 0; ip saddr ${one.address} tcp dport 22 reject; }; }`,
    ]);
    await admin.fill('Paste what it printed', await printedBy(one));
    // The first node cannot vouch for the third, so the page must not send the user there.
    await admin.sees(`Run this on lager-1 (${one.address}), lager-2 (${two.address}), as root`);
    await admin.sees('Umpire cannot tell which host is lager-3');
    await admin.fill('SSH address of that node', three.address);
    await admin.click('Add this node');
    await admin.sees(`Run this on ${one.address}, ${three.address}, as root`);
    await admin.fill('Paste what it printed', await printedBy(...nodes));
    await admin.click('Next: see the plan');
    await admin.click('Start a qnetd');
    await admin.heading('Not possible yet');
    for (const box of await admin.page.locator('.call [type=checkbox]').all()) await box.check();
    const held = await holdReload(lab.host('lager-1'));
    await admin.click('Onboard: lager');
    await held.reached();
    await admin.heading(/running: step \d+ of/);
    await held.fail();
    await admin.heading(/ failed: “.+” did not work, and everything was restored/);
    expect(await admin.page.locator('.steps tr:has(.step.failed)').count()).toBe(1);
    await inspect('job-undone');
    await admin.page.locator('h1').getByRole('link', { name: 'lager' }).click();
    await admin.heading('This cluster has no vote');
    await admin.sees(MARKUP);
  });

  it('adds a mail recipient, changes an alert rule and makes a report', THOROUGH, async () => {
    await admin.sees('Nobody would hear of a lost vote.');
    await admin.click('Set up a receiver');
    await admin.heading('Settings');
    await admin.settled();
    await admin.page.getByRole('button', { name: 'Add' }).last().click();
    await admin.fill('E-mail address', 'noc@msp.example');
    await admin.page.getByLabel('Language').selectOption('Français');
    await inspect('dialog');
    await admin.click('Save and send a test');
    await admin.sees('The receiver has accepted a test message.');
    await inspect('receiver-tested');
    await admin.click('Close');
    expect(mail.seen.splice(0)).toMatchObject([{ to: ['noc@msp.example'] }]);
    await admin.page.getByRole('row', { name: /noc@msp.example Français/ }).waitFor();
    await admin.page.getByText('Nobody would hear').waitFor({ state: 'detached' });
    await admin.open('/settings/alerts');
    await admin.page
      .getByRole('row', { name: /one more failure|next failure/i })
      .getByRole('button', { name: 'Edit' })
      .click();
    await admin.fill('Seconds until it opens', '0');
    await admin.click('Save');
    await admin.sees('Reset');
    await makeReport(admin);
  });

  it('never shows a false green: offline, with a wrong clock, or after sleeping', async () => {
    const visitor = await Visitor.of(browser, URL, { storageState: await admin.page.context().storageState() });
    const { page } = visitor;
    await page.clock.install({ time: Date.now() - 3 * 86_400_000 });
    await page.goto(paths.cluster);
    await visitor.heading('ok');
    await visitor.sees(/^\d+ secs? ago/);
    // After waking up, the network is often slow to fail.
    await page.route('**/v1/**', () => undefined);
    await page.clock.setSystemTime(Date.now());
    await page.clock.runFor(300);
    expect(await page.locator('h1').textContent()).toContain('unknown');
    await page.unrouteAll();
    await page.clock.runFor(25_000);
    await visitor.heading('ok');
    await visitor.open('/');
    await page.context().setOffline(true);
    await page.clock.runFor(11_000);
    await visitor.sees('Umpire has not responded since');
    expect(await page.locator('.state.ok').count()).toBe(0);
    await inspect('offline', visitor);
    await page.context().setOffline(false);
    await visitor.heading('Every cluster with the vote would keep its quorum after a failure');
    await page.context().close();
  });

  it('answers what-if from the cluster as it is now, and follows it (invariant 35)', async () => {
    const node = lab.host('hansen-pve-1');
    await admin.open(paths.cluster);
    await admin.click(/^hansen-pve-2/);
    await admin.sees('The cluster would keep running.');
    await node.run('systemctl stop corosync-qdevice');
    await admin.sees('The cluster would stop. 1 of 3 votes, 2 needed');
    await admin.sees('lacks the arbiter’s vote');
    expect(await admin.page.locator('.seat:is(.there, .weak)').count()).toBe(1);
    await inspect('cluster-what-if');
    await startDeviceByButton(admin, paths.cluster);
  });

  it('announces a reboot with one click, and says whether one may go to bed', async () => {
    await announceReboot(admin, paths.cluster, inspect);
    await readBriefing(admin, inspect);
  });

  it('shows a power cut in seven tabs, as what-if predicted', THOROUGH, async () => {
    await admin.open(paths.cluster);
    await inspect('cluster');
    await admin.click(/^hansen-pve-2/);
    await admin.sees('The cluster would keep running. 2 of 3 votes, 2 needed');
    await admin.click(/the arbiter/);
    await admin.sees('The cluster would stop.');
    await inspect('what-if');
    await admin.click('Back to now');
    const tabs = await Promise.all(Array.from({ length: 6 }, () => admin.page.context().newPage()));
    await Promise.all(tabs.map((tab) => tab.goto(paths.cluster).then(() => tab.getByText('3 of 3 votes').waitFor())));
    const cutAt = performance.now();
    await lab.host('hansen-pve-2').powerOff();
    await Promise.all([admin.page, ...tabs].map((tab) => tab.locator('h1 .state:not(.ok)').waitFor()));
    console.log(`seven tabs showed the power cut after ${Math.round(performance.now() - cutAt)} ms`);
    await Promise.all(tabs.map((tab) => tab.close()));
    await admin.heading('error: hansen-pve-2 is down.');
    await admin.sees('2 of 3 votes, 2 needed');
    await admin.sees('Check the power and the network of hansen-pve-2.');
    await admin.page.locator('span:text-is("hansen-pve-2") + .lane .risk').waitFor();
    expect(await admin.page.locator('span:text-is("hansen-pve-1") + .lane b').count()).toBe(0);
    await admin.click(/^hansen-pve-2/);
    await admin.sees('If everything else were healthy: The cluster would keep running. 3 of 3 votes');
    await admin.click('Back to now');
  });

  it('leads from a link in a mail through the identity provider to the incident', THOROUGH, async () => {
    const linkIn = (): string | undefined =>
      /hansen-pve-2 [^]*?(http:\S+\/incidents\/\S+)/.exec(mail.seen.at(-1)?.source.replaceAll('=\r\n', '') ?? '')?.[1];
    await expect.poll(linkIn, { timeout: 60_000 }).toBeDefined();
    issuer.user = { sub: 'night shift', groups: ['sales'] };
    await second.page.goto(linkIn() ?? '');
    await second.click(/^Continue with/);
    await second.sees('Your groups: sales. Groups with access: noc.');
    issuer.user = { sub: 'night shift', groups: ['noc'], wishes: { expiresIn: 3_600 } };
    await second.click(/^Continue with/);
    await second.click('Take it');
    await second.sees('taken by night shift');
    expect(second.page.url()).toBe(linkIn());
    expect(await second.page.getByRole('link', { name: 'Reports' }).count()).toBe(0);
    await inspect('incident', second);
  });

  it('says who would not survive the next failure, also on a page for the customer', THOROUGH, async () => {
    await handleIncident(admin, service.client);
    const { customerId } = await service.client.get<{ customerId: string }>(`/v1${paths.cluster}`);
    const stranger = await Visitor.of(browser, URL);
    expect(await shareStatus(admin, stranger, `/customers/${customerId}`)).toMatch(
      /hansen-pve\s+at risk\s+As of .* UTC$/,
    );
    await stranger.page.context().close();
  });

  it('has every page', THOROUGH, async () => {
    const pages = everyPage(await service.client.get(`/v1${paths.cluster}`));
    for (const [name, path] of Object.entries(pages)) {
      await admin.open(path);
      expect(await admin.page.locator('.failure, img').allInnerTexts(), path).toEqual([]);
      await inspect(name);
    }
  });

  it('shows what people did, with Umpire’s own steps folded under them', THOROUGH, async () => {
    await readAudit(admin);
    await inspect('audit-steps');
  });

  it('offers only the changes that apply, and has the whole menu on a phone', THOROUGH, async () => {
    await openMenus(admin, paths.cluster, inspect);
  });

  it('filters clusters, keeps rows still under the pointer, and shows notes about a customer', THOROUGH, async () => {
    await filterClusters(admin);
    await pointAtList(admin, service.client);
    await writeNotes(admin, paths.cluster, `Call Ms Hansen first: ${MARKUP}`);
  });

  it('prints a cluster on one page, speaks German and French, and works by keyboard', THOROUGH, async () => {
    await admin.page.keyboard.press('/');
    await admin.page.keyboard.type('hansen-pve\n');
    await admin.heading('error');
    await admin.settled();
    const pdf = await admin.page.pdf({ preferCSSPageSize: true, path: join(SCREENSHOTS, 'cluster.pdf') });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
    await admin.page.keyboard.type('gc');
    await admin.settled();
    await admin.page.keyboard.type('j\n');
    await admin.heading('This cluster has no vote');
    await readTranslations(admin, (options) => Visitor.of(browser, URL, options), inspect);
  });

  it('changes the settings, and changes them back', THOROUGH, () =>
    changeSettings(admin, paths.cluster, `${issuer.url}/hook`),
  );

  it('shows a customer only its own, and offers a reader no change', THOROUGH, async () => {
    const { customerId } = await service.client.get<{ customerId: string }>(`/v1${paths.cluster}`);
    const { token } = await service.client.post<{ token: string }>('/v1/tokens', {
      name: 'Hansen',
      scopes: ['read'],
      customerId,
    });
    const customer = await Visitor.of(browser, URL);
    await customer.page.goto(`/#token=${token}`);
    await customer.heading('The cluster needs attention');
    expect(customer.page.url()).toBe(`${URL}/`);
    for (const path of [
      '/',
      paths.cluster,
      '/incidents',
      '/jobs',
      '/certificates',
      '/audit',
      '/settings',
      '/settings/ssh',
    ]) {
      await customer.open(path);
      expect(await customer.page.locator('.failure').allInnerTexts(), path).toEqual([]);
      expect(await customer.page.locator('body').innerText(), path).not.toMatch(
        /lager|Ms Hansen|Arbiters|Plan a job|Announce a|Umpire itself|Onboard a|Take it|\bEdit\b/,
      );
    }
    await customer.page.context().close();
  });

  it('replaces the certificates of selected clusters in a campaign', THOROUGH, async () => {
    await lab.host('hansen-pve-2').powerOn();
    await admin.open('/clusters');
    await admin.page.locator('td .state.ok').waitFor();
    await admin.page.getByLabel('Select Bäckerei Hansen / hansen-pve').check();
    await admin.click('Replace the certificates…');
    await admin.fill('Reason', 'a test');
    await admin.click('Show the plan');
    await admin.click('Start for 1 cluster');
    await admin.heading('done: 1 of 1');
    await inspect('campaign');
  });

  it('rehearses the drastic changes, and erases a customer', THOROUGH, async () => {
    const { arbiterId } = await service.client.get<{ arbiterId: string }>(`/v1${paths.cluster}`);
    await rehearseChanges(admin, { cluster: paths.cluster, arbiter: `/arbiters/${arbiterId}` });
  });

  it('shows the end of an incident, and repairs the next one by its button', THOROUGH, async () => {
    if ((await lab.host('hansen-pve-2').pid()) === null) await lab.host('hansen-pve-2').powerOn();
    await admin.open(paths.cluster);
    await admin.heading('ok');
    await seeIncidentEnd(admin);
    await inspect('now-over');
    await repairByButton(admin, paths.cluster, lab.host('hansen-pve-1'));
  });

  it('takes a vote away only when a second person approves', THOROUGH, async () => {
    await admin.open(paths.cluster);
    await admin.click('Plan a job…');
    await admin.click('Take the vote away');
    await admin.fill('to confirm', 'hansen-pve');
    await admin.click('Ask for approval: hansen-pve');
    await admin.sees('Somebody else has to approve this');
    await second.open('/approvals');
    await inspect('approvals', second);
    await second.click(/^Bäckerei Hansen.*: Take the vote away$/);
    await second.sees('The exact request');
    await inspect('approval', second);
    await second.click('Approve and start');
    await admin.click('Watch it run');
    await admin.heading('done');
  });

  it('returns to the sign-in page when the session ends, and has shown no fault on any page', async () => {
    await admin.page.locator('.me').click();
    await admin.click('Sign out');
    await admin.heading('Sign in');
    expect([...admin.faults, ...second.faults, ...blemishes]).toEqual([]);
  });
});
