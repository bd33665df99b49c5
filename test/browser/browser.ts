import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import axe from 'axe-core';
import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from 'playwright-core';
import { PROJECT } from '../machine/build.ts';

export const SCREENSHOTS = join(PROJECT, 'test-results/screenshots');
export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 390, height: 800 };
/** What is left of the desktop at 200 % zoom. */
export const ZOOMED = { width: 640, height: 400 };

/**
 * Debian's Chromium, or the one named by `CHROMIUM`.
 * @param keepsPages whether it keeps a page alive for the Back button, as browsers do. Playwright cannot wait for the return to one
 */
export const launchBrowser = ({ keepsPages = false } = {}): Promise<Browser> =>
  chromium.launch({
    executablePath:
      process.env['CHROMIUM'] ?? execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
    args: ['--disable-gpu', '--disable-quic'],
    ignoreDefaultArgs: keepsPages ? ['--disable-back-forward-cache'] : [],
  });

/** Somebody with a browser of their own, who uses the dashboard by its visible words. */
export class Visitor {
  readonly page: Page;
  /** Uncaught errors and violations of the Content-Security-Policy. */
  readonly faults: string[] = [];

  private constructor(page: Page) {
    this.page = page;
    page.on('pageerror', ({ message }) => this.faults.push(message));
    page.on('console', (line) => /Content.Security.Policy|Trusted/i.test(line.text()) && this.faults.push(line.text()));
  }

  static async of(browser: Browser, baseURL: string, options: BrowserContextOptions = {}): Promise<Visitor> {
    const context = await browser.newContext({ baseURL, viewport: DESKTOP, locale: 'en-GB', ...options });
    context.setDefaultTimeout(Number(process.env['UMPIRE_BROWSER_WAIT_MS'] ?? 90_000));
    return new Visitor(await context.newPage());
  }

  /** In the same browser, so with the same cookies. */
  async newTab(): Promise<Visitor> {
    return new Visitor(await this.page.context().newPage());
  }

  async signIn(token: string, at = '/'): Promise<void> {
    await this.page.goto(at);
    await this.page.locator('[name=token]').fill(token);
    await this.page.keyboard.press('Enter');
    await this.page.locator('.menu').waitFor();
  }

  /** Within the dialog, if one is open. */
  async #place(): Promise<Locator> {
    return this.page.locator((await this.page.locator('dialog[open]').count()) > 0 ? 'dialog' : 'body');
  }

  async click(name: string | RegExp): Promise<void> {
    const place = await this.#place();
    const wish = { name, exact: true };
    await place.getByRole('button', wish).or(place.getByRole('link', wish)).first().click();
  }

  async fill(label: string | RegExp, text: string): Promise<void> {
    await (await this.#place()).getByLabel(label).first().fill(text);
  }

  heading(text: string | RegExp): Promise<void> {
    return this.page.locator('h1').filter({ hasText: text }).waitFor();
  }

  sees(text: string | RegExp): Promise<void> {
    return this.page.getByText(text).filter({ visible: true }).first().waitFor();
  }

  /** Runs a script that replaces the page. On a busy machine, the page can be gone before it has answered. */
  async leaveBy(script: string): Promise<void> {
    await this.page.evaluate(script).catch((thrown: Error) => {
      if (!thrown.message.includes('Execution context was destroyed')) throw thrown;
    });
  }

  /** Closes any dialog, follows a link within the page, and waits for its content. */
  async open(path: string): Promise<void> {
    await this.page.evaluate(`document.querySelector('dialog .close')?.click()`);
    await this.page.evaluate(
      `history.pushState(null, '', ${JSON.stringify(path)}); dispatchEvent(new Event('popstate'))`,
    );
    await this.settled();
  }

  async settled(): Promise<void> {
    await this.page.waitForTimeout(100);
    await this.page.locator('h1').waitFor();
    await this.page.locator('[aria-busy=true]').first().waitFor({ state: 'detached' });
  }

  /**
   * Looks at the page in each theme and width. It takes a screenshot if something is wrong, or if `UMPIRE_SCREENSHOTS` is set.
   * @returns what axe finds, and where the page is too wide
   */
  async inspect(name: string, looks: readonly Look[] = LOOKS): Promise<string[]> {
    const { page } = this;
    const found: string[] = [];
    mkdirSync(SCREENSHOTS, { recursive: true });
    if (await page.evaluate('typeof axe === "undefined"')) await page.evaluate(axe.source);
    for (const [look, colorScheme, size, rules] of looks) {
      const known = found.length;
      await Promise.all([page.emulateMedia({ colorScheme }), page.setViewportSize(size)]);
      if (await page.evaluate('document.documentElement.scrollWidth > innerWidth'))
        found.push(`${name} is too wide: ${look}`);
      if (size === ZOOMED) continue;
      const options = JSON.stringify({ resultTypes: ['violations'], preload: false, runOnly: rules });
      const { violations } = await page.evaluate<axe.AxeResults>(
        `axe.run(${options}).then(({ violations }) => ({ violations }))`,
      );
      found.push(...violations.map(({ id, nodes }) => `${name}, ${look}: ${id} in ${nodes[0]?.html.slice(0, 150)}`));
      if (found.length > known || process.env['UMPIRE_SCREENSHOTS'])
        await page.screenshot({ path: join(SCREENSHOTS, `${name}-${look}.png`), fullPage: true });
    }
    await Promise.all([page.emulateMedia({ colorScheme: 'light' }), page.setViewportSize(DESKTOP)]);
    return found;
  }
}

type Look = readonly [name: string, theme: 'light' | 'dark', size: typeof DESKTOP, onlyRules?: readonly string[]];

export const LOOKS: readonly Look[] = [
  ['light', 'light', DESKTOP],
  ['phone', 'dark', PHONE],
  ['zoomed', 'light', ZOOMED],
  // Only its colours differ from the first.
  ['dark', 'dark', DESKTOP, ['color-contrast', 'link-in-text-block']],
];
