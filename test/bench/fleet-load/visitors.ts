import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { launchBrowser, SCREENSHOTS, Visitor } from '../../browser/browser.ts';
import { TOKEN } from '../../e2e/service.ts';
import type { Pages } from './browsers.ts';
import { stayOnLastCore } from './cores.ts';
import { percentiles } from './percentiles.ts';

/* People who keep the first page of the dashboard open, each with their own session and stream. A process of its own. */

/** People do not open their browsers in step. */
const APART_MS = 1_370;
/** By then the last page has found its pace. */
const SETTLE_MS = 20_000;

/** With sched(7)'s autogroups, a thread's priority only counts within its session, and the browser has its own. */
const lowerSession = (pid: number): void => {
  const [theirs, ours] = [`/proc/${pid}/autogroup`, '/proc/self/autogroup'];
  if (existsSync(ours) && readFileSync(theirs, 'utf8') !== readFileSync(ours, 'utf8')) writeFileSync(theirs, '19');
};

/** Real browsers run on other machines, so these get only the processor time that the service leaves. */
const stepBack = async (browser: Browser): Promise<void> => {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  for (const { id } of processInfo)
    try {
      for (const thread of readdirSync(`/proc/${id}/task`)) setPriority(Number(thread), 19);
      lowerSession(id);
    } catch {
      // It has just ended.
    }
};

/** @returns the processor time of the page's process until it was usable */
const openFirstPage = async ({ page }: Visitor): Promise<number> => {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Performance.enable');
  await page.goto(`/#token=${TOKEN}`);
  await page.locator('.field figure').first().waitFor();
  await page.locator('.waiting').first().waitFor({ state: 'detached' });
  const { metrics } = await devTools.send('Performance.getMetrics');
  return 1_000 * (metrics.find(({ name }) => name === 'ProcessTime')?.value ?? NaN);
};

const [url = '', count] = process.argv.slice(2);
stayOnLastCore();
const browser = await launchBrowser();
process.once('disconnect', () => void browser.close());
const [visitors, firstPageMs]: [Visitor[], number[]] = [[], []];
while (visitors.length < Number(count)) {
  const visitor = await Visitor.of(browser, url);
  firstPageMs.push(await openFirstPage(visitor));
  visitors.push(visitor);
  await stepBack(browser);
  await wait(APART_MS);
}
setPriority(19);
await wait(SETTLE_MS);
process.send?.('open');

await once(process, 'message');
const stale = await Promise.all(visitors.map(({ page }) => page.locator('h1', { hasText: 'unknown' }).count()));
mkdirSync(SCREENSHOTS, { recursive: true });
await visitors[0]?.page.screenshot({ path: join(SCREENSHOTS, 'large-fleet.png'), fullPage: true });
const live = stale.filter((headings) => headings === 0).length;
process.send?.({ open: visitors.length, live, firstPageMs: percentiles(firstPageMs) } satisfies Pages);
