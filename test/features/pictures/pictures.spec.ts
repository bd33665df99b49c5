/** @module-tag chromium */
/** @module-tag pngquant */
/** @module-tag viewers */
/** @module-tag thorough */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { VERSION } from '../../../src/platform/version.ts';
import { DESKTOP, launchBrowser, SCREENSHOTS, Visitor } from '../../browser/browser.ts';
import { ask, ended, fileOf } from '../reports/reports-app.ts';
import { Installation } from './installation.ts';
import { crash, DAYS, daysAgo, playMonth, type Month } from './month.ts';

/* The pictures of the manual. `npm run pictures` replaces those in docs/images. */

const FOLDER = process.env['UMPIRE_PICTURES'] ?? SCREENSHOTS;

let umpire: Installation, month: Month, browser: Browser, visitor: Visitor;

beforeAll(async () => {
  mkdirSync(FOLDER, { recursive: true });
  umpire = await Installation.start(daysAgo(DAYS));
  [month, browser] = await Promise.all([playMonth(umpire), launchBrowser()]);
  await umpire.passUntil(Date.now() - 9 * MINUTE_MS);
  await crash(umpire, month.dental, month.dental.site.nodes[1]);
  await umpire.passUntil(Date.now());
  await umpire.app.nobody.get('/metrics').expect(200);
  visitor = await Visitor.of(browser, umpire.app.url, { timezoneId: 'UTC' });
  await visitor.signIn((await umpire.app.tokenFor({ scopes: ['admin'], name: 'support' })).token);
});
afterAll(() => Promise.all([browser.close(), umpire[Symbol.asyncDispose]()]));

/** With a palette, a file has a third of the size. */
const save = (name: string, input: Buffer): void =>
  writeFileSync(join(FOLDER, `${name}.png`), execFileSync('pngquant', ['--nofs', '--strip', '128', '-'], { input }));

/**
 * @param last the lowest part of the page that is shown
 * @returns the text of the page
 */
const takePicture = async (name: string, path: string, last: string): Promise<string> => {
  const { page } = visitor;
  await umpire.passUntil(Date.now());
  await page.goto(path);
  await page.locator(last).waitFor();
  await visitor.settled();
  // Otherwise every release would outdate the pictures.
  await page.getByText(VERSION, { exact: true }).evaluate((version) => version.remove());
  await page.setViewportSize({ ...DESKTOP, height: 2_000 });
  const { y, height } = (await page.locator(last).boundingBox()) ?? expect.fail();
  await page.setViewportSize({ ...DESKTOP, height: Math.round(y + height) + 16 });
  save(name, await page.screenshot({ animations: 'disabled' }));
  expect(visitor.faults).toEqual([]);
  return page.locator('main').innerText();
};

it('shows the overview, with one open incident and the past week', async () => {
  const text = await takePicture('overview', '/', 'section:has-text("unprotected guests")');
  expect(text).toMatch(/1 of 6 clusters[^]*Riverside Dental \/ practice: pve2 is down[^]*Hansen Bakery/);
});

it('shows a cluster with its guests and its month', async () => {
  const text = await takePicture('cluster', `/clusters/${month.bakery.clusterId}?period=30d`, 'section:has(.lanes)');
  expect(text).toMatch(/3 of 4 guests would restart[^]*tills[^]*100%[^]*pve1 crashed[^]*pve1 was shut down/);
});

it('shows the timeline of a crash', async () => {
  const text = await takePicture('incident', `/incidents/${month.incidentId}`, 'section:has-text("Timeline")');
  expect(text).toMatch(/04:52:17\s+pve1 crashed[^]*delivered[^]*pve1 was back/);
});

it('shows the summary for the customer', async () => {
  const { admin } = umpire.app;
  const [from, to] = [DAYS - 1, 0].map((days) => new Date(daysAgo(days)).toISOString());
  const path = await ask(admin, { kind: 'summary', format: 'pdf', customerId: month.bakery.customerId, from, to });
  expect(await ended(admin, path)).toMatchObject({ state: 'done' });
  const { bytes: input } = await fileOf(admin, path);
  save('summary', execFileSync('pdftoppm', ['-png', '-singlefile', '-r', '100', '-'], { input }));
  const pages = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }).trim().split('\f');
  expect(pages).toEqual([expect.stringMatching(/ran without stopping[^]*pve1 failed for 7 hours/)]);
});

it('shows a hatched, a dashed and a dotted block', async () => {
  const { page } = visitor;
  const { site, clusterId } = month.bakery;
  const pictureOf = async (look: string): Promise<string> => {
    await umpire.pass(5 * SECOND_MS, 5 * SECOND_MS);
    await page.goto(`/clusters/${clusterId}`);
    await page.locator(`.seat.${look}`).first().waitFor();
    const picture = await page.locator('.seats').screenshot({ animations: 'disabled' });
    return `<img style="display: block" src="data:image/png;base64,${picture.toString('base64')}">`;
  };
  await page.setViewportSize(DESKTOP);
  const [, node] = site.nodes;
  node.isCutOff = true;
  const hatched = await pictureOf('weak');
  node.isCutOff = false;
  site.switchOff(node, 'crash');
  const dashed = await pictureOf('missing');
  site.switchOn(node);
  site.loseInternet();
  const dotted = await pictureOf('unknown');

  const background = await page.evaluate<string>(`getComputedStyle(document.querySelector('section')).backgroundColor`);
  const sheet = await browser.newPage();
  await sheet.setContent(
    `<div style="float: left; padding: 0 20px 12px; background: ${background}">${hatched}${dashed}${dotted}</div>`,
  );
  save('votes', await sheet.locator('div').screenshot());
});
