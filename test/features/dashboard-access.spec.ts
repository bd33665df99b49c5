/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser, BrowserContextOptions } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { StepWatch } from '../../src/changes/engine/run/step-watch.ts';
import { MINUTE_MS } from '../../src/kernel/time.ts';
import { launchBrowser, LOOKS, Visitor } from '../browser/browser.ts';
import { ADMIN_TOKEN, startApp, TestClock, type TestApp } from './app.ts';
import type { JobsApp } from './changes/jobs-app.ts';
import { takeOwnForPrepared } from './changes/own-instance.ts';
import { ANNA, NODES, Restrictable } from './changes/restrictable.ts';
import { refusing } from './fake-hosts.ts';
import { runLine, startUnregistered } from './onboardings/onboardings-app.ts';
import { CallingFleet } from './records/calling-fleet.ts';
import { part, startRestrictedApp, type RestrictedApp } from './windows/restricted-app.ts';

let browser: Browser;
beforeAll(async () => void (browser = await launchBrowser()));
afterEach(() => void vi.restoreAllMocks());
afterAll(() => browser.close());

/** The page takes the time of the service from its HTTP server. */
const presentClock = (): TestClock => {
  const clock = new TestClock();
  clock.advance(Date.now() - clock.now());
  return clock;
};

const visit = async (
  app: TestApp,
  path: string,
  options: BrowserContextOptions = {},
  token = ADMIN_TOKEN,
): Promise<Visitor> => {
  const visitor = await Visitor.of(browser, app.url, options);
  onTestFinished(() => visitor.page.context().close());
  await visitor.signIn(token, path);
  return visitor;
};

/** At the widths of a desktop and of a phone. */
const expectFlawless = async (visitor: Visitor, name: string): Promise<void> => {
  await visitor.settled();
  expect.soft([...(await visitor.inspect(name, LOOKS.slice(0, 2))), ...visitor.faults]).toEqual([]);
};

describe('the dashboard, with a restricted cluster', () => {
  let app: RestrictedApp;
  const start = async (): Promise<void> => {
    app = await startRestrictedApp({ app: { clock: presentClock(), config: { resumesJobs: true } } });
    onTestFinished(() => app.close());
  };
  const windows = async (): Promise<unknown[]> => (await app.admin.get('/v1/restrictions').expect(200)).body.windows;

  it('shows what is open, and closes it', async () => {
    await start();
    await app.openWindow(60);
    const reader = await visit(app, '/', {}, (await app.tokenFor({ scopes: ['read'] })).token);
    await reader.sees('Access window for all customers, open until');
    expect(await reader.page.getByRole('button', { name: 'Close it' }).count()).toBe(0);

    const admin = await visit(app, `/clusters/${app.clusterId}`);
    await admin.sees('Signed by ada.');
    await admin.page.getByRole('link', { name: 'restricted', exact: true }).waitFor();
    await expectFlawless(admin, 'window-cluster');
    await admin.click('Close it');
    await admin.sees('only for this customer');
    await expectFlawless(admin, 'window-closing');
    await admin.click('Close the access window');
    await admin.sees(/^Closed\.$/);
    await admin.click('Close');
    await admin.page.getByText('Access window for').waitFor({ state: 'detached' });
    expect(await windows()).toMatchObject([{ closedFor: [{ customerId: app.customerId }] }]);

    await admin.open('/');
    await admin.sees('Access window for all customers except The customer, open until');
    await expectFlawless(admin, 'window-now');
    await admin.click('Close it');
    await admin.sees('A job that is running in it pauses');
    expect(await admin.page.getByText('only for this customer').count()).toBe(0);
    await admin.click('Close the access window');
    await admin.page.getByText('Access window for').waitFor({ state: 'detached' });
    expect(await windows()).toEqual([]);
  });

  it('says that a plan or a job needs a window, with the command', async () => {
    await start();
    await takeOwnForPrepared(app, app.arbiterId, app.customerId);
    const command = "umpire window --customer 'The customer'";
    const admin = await visit(app, `/clusters/${app.clusterId}/plan/move`);
    await admin.heading('Open an access window first');
    await admin.sees(command);
    await expectFlawless(admin, 'window-plan');

    await app.openWindow(60);
    const nearItsEnd = app.clock.now() + 57 * MINUTE_MS;
    part(app, StepWatch).observe((moment, { name }) => {
      // No hand-over begins in the last five minutes of a window.
      if (moment === 'recorded' && name === 'prepare-device') app.clock.advance(nearItsEnd - app.clock.now());
      return Promise.resolve();
    });
    await admin.click('Check again');
    await admin.click(/^Move to another qnetd: /);
    await admin.heading('needs you: open an access window');
    await admin.sees(command);
    await expectFlawless(admin, 'window-job');
  });
});

describe('an invitation in the dashboard', () => {
  let app: JobsApp;
  const invite = async (): Promise<{ admin: Visitor; lines: string[] }> => {
    app = await startUnregistered();
    onTestFinished(() => app.close());
    const admin = await visit(app, '/invite');
    await admin.fill(/^Customer/, 'Zahnarztpraxis Dr. Müller');
    await admin.page.getByLabel('Restrict the nodes').check();
    await admin.click('Show the commands');
    await admin.sees('2 of 2 unused');
    return { admin, lines: await admin.page.locator('.form .command code').allTextContents() };
  };
  const callIn = async (lines: readonly string[]): Promise<void> => {
    for (const [at, line] of lines.entries()) await runLine(app, line, at + 1);
  };
  const restricted = (): string[] => NODES.filter((address) => app.hosts.access.isRestricted(address));

  it('is listed and revoked, also in German', async () => {
    const { admin: inviter } = await invite();
    await expectFlawless(inviter, 'invitation-lines');
    const admin = await visit(app, '/invite', { locale: 'de-DE' });
    await admin.sees('Die Knoten einschränken');
    await admin.sees('2 von 2');
    await expectFlawless(admin, 'invitation-list');
    await admin.click('Widerrufen');
    await admin.page.locator('dialog .primary').click();
    await admin.page.getByText('2 von 2').waitFor({ state: 'detached' });
    expect((await app.admin.get('/v1/invitations').expect(200)).body.items).toMatchObject([{ state: 'revoked' }]);
    await inviter.sees('Show new commands for the missing nodes');
    expect(await inviter.page.locator('.form .command').count()).toBe(0);
  });

  it('ends restricted once the scripts are signed, and says so if that fails', async () => {
    const { admin, lines } = await invite();
    await callIn(lines);
    await admin.sees('There is no signer');
    await expectFlawless(admin, 'invitation-unsigned');
    const permits = new Restrictable(app);
    await permits.trust(ANNA);
    await permits.signScripts();
    app.hosts.before('install-gate.sh', () => refusing('gate_test_failed'));
    await admin.click('Check again');
    await admin.sees('a second job restricts the nodes');
    await admin.click(/^Onboard: /);
    await admin.page.locator('section', { hasText: 'The nodes are not restricted yet' }).locator('.findings').waitFor();
    await expectFlawless(admin, 'invitation-not-restricted');
    expect(restricted()).toEqual([]);
    app.hosts.leave('install-gate.sh');
    await admin.click('Restrict them');
    await admin.sees('The nodes are restricted');
    await expectFlawless(admin, 'invitation-restricted');
    expect(restricted()).toEqual(NODES);
  });

  it('can do without a restriction that is not possible', async () => {
    const { admin, lines } = await invite();
    await callIn(lines);
    await admin.click('Plan without the restriction');
    await admin.click(/^Onboard: /);
    await admin.sees('For the customer’s file');
    expect(await admin.page.getByText(/nodes are.* restricted/).count()).toBe(0);
    expect((await app.admin.get('/v1/onboardings').expect(200)).body.items).toMatchObject([
      { stage: 'done', restricted: false },
    ]);
  });
});

describe('the keys of the tunnel server in the dashboard', { tags: ['sshd'] }, () => {
  it('are replaced without a node that is away, which then gets a command', async () => {
    await using fleet = await CallingFleet.start(startApp);
    await fleet.disconnect(await fleet.enrol('pve-1'));
    await fleet.invite();
    const { fingerprint: old } = await fleet.settle();
    const admin = await visit(fleet.app, '/settings/service');
    const section = admin.page.locator('section', { hasText: 'Keys of the tunnel server' });
    await section.getByRole('button', { name: 'Replace' }).click();
    await admin.sees('Umpire gives every node new keys');
    await admin.click('Replace');
    await admin.sees('It is updated when it connects.');
    await expectFlawless(admin, 'tunnel-keys-waiting');
    await admin.click('Switch now');
    await admin.sees('These invitations will be revoked');
    await admin.fill('to confirm', 'switch');
    await expectFlawless(admin, 'tunnel-keys-switch');
    await admin.click('Switch now');
    await admin.sees('Run this on the node as root');
    await expectFlawless(admin, 'tunnel-keys-locked-out');
    const { fingerprint } = await fleet.settle();
    expect(fingerprint).not.toBe(old);
    await admin.sees(fingerprint);
  });
});

it('revokes with a colleague the tokens that they created, but not those that a program created', async () => {
  const app = await startApp({ clock: presentClock() });
  onTestFinished(() => app.close());
  const add = async (by: string, name: string, colleague = false): Promise<string> =>
    (
      await app
        .as(by)
        .post('/v1/tokens')
        .send({ name, scopes: ['admin'], colleague })
        .expect(201)
    ).body.token;
  await add(await add(ADMIN_TOKEN, 'Bob', true), 'spare');
  await add(await add(ADMIN_TOKEN, 'playbook'), 'monitoring');
  const { page } = await visit(app, '/settings/access');
  for (const name of ['Bob', 'playbook']) {
    await page.getByRole('row').filter({ hasText: name }).getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('row').filter({ hasText: name }).waitFor({ state: 'detached' });
  }
  expect((await app.admin.get('/v1/tokens')).body.items).toMatchObject([{ name: 'monitoring' }, { name: 'boot' }]);
});
