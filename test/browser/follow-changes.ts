import type { Request } from 'playwright-core';
import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

export const WITHIN = { timeout: 3_000, interval: 50 };
const IDLE_MS = 2_500;

export const textOf = ({ page }: Visitor): Promise<string> => page.locator('main').innerText();

/** The requests that an idle page repeats more often than one that follows what is not logged. */
export const loopsOf = async ({ page }: Visitor): Promise<string[]> => {
  const urls: string[] = [];
  const note = (request: Request): number => urls.push(request.url());
  page.on('request', note);
  await page.waitForTimeout(IDLE_MS);
  page.off('request', note);
  return [...Map.groupBy(urls, (url) => url.replace(/\d{4}-\d\d-\d\dT[^&]*/g, ''))]
    .filter(([, same]) => same.length > 3)
    .map(([url]) => url);
};

/** The page was opened less than 10 s before, so its regular reading cannot explain the change. */
export const expectToFollow = async (
  visitor: Visitor,
  path: string,
  change: () => Promise<unknown>,
  sign: RegExp,
): Promise<void> => {
  await visitor.open(path);
  expect(await loopsOf(visitor)).toEqual([]);
  expect(await textOf(visitor)).not.toMatch(sign);
  await change();
  const shown = (): Promise<unknown[]> => Promise.all([textOf(visitor), visitor.page.locator('h1').count()]);
  await expect.poll(shown, WITHIN).toEqual([expect.stringMatching(sign), 1]);
  expect(visitor.faults).toEqual([]);
};
