import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DAY_MS, instant, iso, plus } from '../../src/kernel/time.ts';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { User } from '../cli/user.ts';
import { untilVoted } from './arbiter-life.ts';
import { TOKEN } from './service.ts';
import { shutDown } from './shutdown.ts';
import { describeWorld } from './world.ts';

const PATIENCE = { timeout: 300_000, interval: 1_000 };
const LONG = { timeout: 600_000 };

/* With the default intervals, and a page that is never loaded again. */
describeWorld('What happens to real hosts, as Umpire shows it', {}, (world) => {
  let browser: Browser, admin: Visitor;
  const nodes = () => world().lab.cluster('duo').nodes;
  const rowOf = async (text: string): Promise<string> =>
    (await admin.page.getByRole('row').filter({ hasText: text }).allInnerTexts()).join('\n');
  /** In seconds. */
  const lengthIn = (row: string): number => {
    const [, minutes = 0, seconds = 0] =
      /(?:(\d+)\smins?)?\W*(?:(\d+)\ssecs?)?\s*$/.exec(row.split('\t').at(-1) ?? '') ?? [];
    return Number(minutes) * 60 + Number(seconds);
  };

  beforeAll(async () => {
    const { client, inventory } = world();
    await inventory.prepareArbiter();
    const clusterId = await inventory.register('duo');
    expect((await inventory.onboard(clusterId)).state).toBe('done');
    browser = await launchBrowser();
    admin = await Visitor.of(browser, client.url);
    await admin.signIn(TOKEN, `/clusters/${clusterId}`);
  });
  afterAll(() => browser.close());

  it('has the logins of each job in the access report, with the user that sshd has let in', async () => {
    const { client, lab } = world();
    using auditor = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN, TZ: 'UTC' });
    const now = instant(Date.now());
    const period = ['--from', iso(plus(now, -DAY_MS)).slice(0, 10), '--to', iso(now).slice(0, 10)];
    const { exitCode, out, err } = await auditor.run('report', 'access', ...period, '--format', 'json', '-o', '-');
    expect(exitCode, err).toBe(0);
    const sessions: { host: string; user: string; kind: string; commands: number }[] = JSON.parse(out).tables.sessions;
    for (const host of [lab.arbiter, ...nodes()]) {
      const own = sessions.filter((one) => one.kind === 'onboard' && [host.name, host.address].includes(one.host));
      expect(own, `${host.name} in ${JSON.stringify(sessions)}`).toHaveLength(1);
      expect(own[0]?.commands).toBeGreaterThan(0);
      const { stdout: journal } = await host.run('journalctl -u ssh -o cat');
      expect(journal).toContain(`Accepted publickey for ${own[0]?.user} from`);
    }
  });

  it('has a row for an announced reboot, and sends no message', LONG, async () => {
    const node = world().lab.host('duo-1');
    await admin.click(/^Announce a reboot/);
    await admin.sees(/^Maintenance until/);
    await shutDown([node]);
    await expect.poll(() => rowOf('duo-1'), PATIENCE).toContain('ongoing');
    await node.powerOn();
    await untilVoted(nodes());
    await expect.poll(() => rowOf('duo-1 was shut down.'), PATIENCE).toMatch(/no message was sent(?![^]*ongoing)/);
    await admin.click('End it');
    await admin.sees('Announce a reboot');
    expect(await world().client.get('/v1/incidents')).toMatchObject({ items: [] });
  });

  it('has a row for a power cut, with its length and its incident', LONG, async () => {
    const node = world().lab.host('duo-2');
    await node.powerOff();
    const cutAt = Date.now();
    await admin.heading('duo-2 is down');
    await expect.poll(() => rowOf('duo-2'), PATIENCE).toMatch(/the message had no receiver[^]*ongoing/);
    const offSeconds = (Date.now() - cutAt) / 1_000;
    await node.powerOn();
    await untilVoted(nodes());
    const awaySeconds = (Date.now() - cutAt) / 1_000;
    const crash = () => rowOf('duo-2 crashed, was reset or lost power. The arbiter’s vote kept the cluster running.');
    await expect.poll(crash, PATIENCE).toMatch(/the message had no receiver(?![^]*ongoing)/);
    // corosync needs some seconds to notice a lost node.
    expect(lengthIn(await crash()), await crash()).toBeGreaterThan(offSeconds - 10);
    expect(lengthIn(await crash()), await crash()).toBeLessThan(awaySeconds + 10);
    expect(admin.faults).toEqual([]);
  });
});
