/** @module-tag chromium */
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../src/kernel/time.ts';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { ADMIN_TOKEN, startApp, type IssuedToken, type TestApp } from './app.ts';

const DRAFT = 'root@node-1.northgate.example';

let browser: Browser, app: TestApp, tab: Visitor, anna: IssuedToken, bakery: IssuedToken, secret: string;

beforeAll(async () => void (browser = await launchBrowser({ keepsPages: true })));
afterAll(() => browser.close());

/* Anna leaves the dialog with a new secret open, in a tab that has a draft. */
beforeEach(async () => {
  app = await startApp();
  anna = await app.tokenFor({ name: 'anna', scopes: ['admin'] });
  bakery = await app.tokenFor({ name: 'baker', scopes: ['read'], customerId: await app.customer('Bakery') });
  tab = await Visitor.of(browser, app.url);
  await tab.signIn(anna.token, '/settings/access');
  await tab.click('Add');
  await tab.fill('Name', 'wall display');
  await tab.page.locator('dialog .primary').click();
  secret = await tab.page.locator('dialog').getByText(/^ump_/).innerText();
  await tab.page.evaluate(`window.held = '${secret}'; sessionStorage.setItem('draft', '${DRAFT}')`);
});
afterEach(async () => {
  await tab.page.context().close();
  await app.close();
});

/** A variable of the window stands for everything that scripts keep: only a new page has none of it. */
const held = (): Promise<string> =>
  tab.page
    .evaluate<string>('JSON.stringify([window.held, sessionStorage, localStorage, document.documentElement.outerHTML])')
    .catch(() => secret);

const expectCleared = async (): Promise<void> => {
  await expect.poll(async () => (await held()).includes(secret), { timeout: 30_000 }).toBe(false);
  await tab.page.locator('h1').waitFor();
  expect(await held()).not.toContain(DRAFT);
  expect(tab.faults).toEqual([]);
};

const expectBaker = async (): Promise<void> => {
  await tab.page.locator('.menu').getByText('baker').first().waitFor({ state: 'attached' });
  await expectCleared();
};

const signInAsBaker = async ({ page }: Visitor): Promise<void> => {
  await page.locator('[name=token]').fill(bakery.token);
  await page.keyboard.press('Enter');
  await page.locator('.menu').waitFor();
};

const revokeAnna = () => app.admin.delete(`/v1/tokens/${anna.id}`).set('If-Match', '*').expect(204);

/** Replaces the cookie, and no page of the dashboard takes part. */
const giveCookieToBaker = async (): Promise<void> => {
  const headers = { authorization: `Bearer ${bakery.token}` };
  expect((await tab.page.request.post('/session', { headers })).status()).toBe(204);
};

describe('The next person at a tab finds nothing of the previous one (invariant 51)', () => {
  it.each<[string, () => Promise<unknown>]>([
    ['her token is revoked', revokeAnna],
    ['her session expires', () => Promise.resolve(app.clock.advance(13 * HOUR_MS))],
  ])('after %s', async (_, end) => {
    await end();
    await tab.sees('Your session has ended');
    await signInAsBaker(tab);
    await expectBaker();
    expect(new URL(tab.page.url()).pathname).toBe('/settings/access');
  });

  it('after she signs out in a second tab', async () => {
    const second = await tab.newTab();
    await second.page.goto('/settings/access');
    await second.page.locator('.menu').waitFor();
    await second.page.locator('.me').click();
    await second.click('Sign out');
    await second.heading('Sign in');
    await tab.heading('Sign in');
    await expectCleared();
  });

  it('after he signs in in a second tab', async () => {
    const second = await tab.newTab();
    await tab.page.route('**/v1/**', () => undefined);
    await tab.page.context().clearCookies();
    await second.page.goto('/');
    await signInAsBaker(second);
    // The first tab gets no answer from Umpire, so only the second can have told it.
    await expect.poll(async () => (await held()).includes(secret), { timeout: 30_000 }).toBe(false);
    await tab.page.unrouteAll();
    await tab.page.reload();
    await expectBaker();
  });

  it('after the cookie has become his without any page', async () => {
    await giveCookieToBaker();
    await expectBaker();
  });

  it('after he pastes a sign-in link into the tab', async () => {
    const { code } = (await bakery.agent.post('/session/links').expect(200)).body as { code: string };
    // The old page gets no answer from Umpire, so only the link can end it, and not the missing cookie.
    let isOldPage = true;
    tab.page.on('request', (request) => (isOldPage &&= !request.isNavigationRequest()));
    await tab.page.route('**/v1/**', (route) => (isOldPage ? undefined : route.continue()));
    await tab.page.context().clearCookies();
    await tab.leaveBy(`location.hash = 'link=${code}'`);
    await expectBaker();
  });

  it('after the tab was on another page meanwhile, and goes back', async () => {
    await tab.leaveBy(`location.assign('/healthz')`);
    await tab.page.waitForURL('**/healthz');
    await giveCookieToBaker();
    await tab.leaveBy('history.back()');
    await expect.poll(() => tab.page.evaluate('location.pathname').catch(() => '')).toBe('/settings/access');
    expect(await tab.page.evaluate<string>('document.body.innerHTML').catch(() => '')).not.toContain(secret);
    await expectBaker();
  });
});

it('tells the holder of a suspended token what to do, and lets the first admin token keep or drop it', async () => {
  await app.admin.post('/v1/restore').expect(202);
  await tab.sees('Your session has ended');
  await tab.page.locator('[name=token]').fill(anna.token);
  await tab.page.keyboard.press('Enter');
  await tab.sees('sudo umpire tokens keep');
  await tab.signIn(ADMIN_TOKEN, '/settings/service');
  for (const [name, action] of [
    ['anna', 'Keep'],
    ['baker', 'Delete'],
  ]) {
    const row = tab.page.locator('p.row', { hasText: name });
    await row.getByRole('button', { name: action }).click();
    if (action === 'Delete') await tab.page.getByRole('dialog').getByRole('button', { name: action }).click();
    await row.waitFor({ state: 'detached' });
  }
  await anna.agent.get('/v1/me').expect(200);
  expect((await bakery.agent.get('/v1/me')).body.code).toBe('token_invalid');
});

it('keeps the draft of the same person through a reload, and her dialog when she opens a second tab', async () => {
  const second = await tab.newTab();
  await second.page.goto('/');
  await second.page.locator('.menu').waitFor();
  await tab.page.waitForResponse('**/v1/**');
  await tab.sees(secret);
  await tab.page.reload();
  await tab.page.locator('.menu').waitFor();
  expect(await held()).toContain(DRAFT);
});
