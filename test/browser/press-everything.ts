import type { Locator, Request } from 'playwright-core';
import { mayDo } from '../../src/access/rules/permission.ts';
import type { TokenScope } from '../../src/kernel/token-scopes.ts';
import { ROUTES } from '../features/access/route-table.ts';
import type { Visitor } from './browser.ts';

const REFUSAL = 'The service refuses this.';
const PROBLEM = { type: 'urn:umpire:problem:refused', title: 'Refused', status: 409, code: 'refused', requestId: 'r' };
/** Between the halves of a double press. */
const GAP_MS = 150;
const BUTTONS = 'button:not(.close):visible';
/** What the API calls its fields, and how its validation speaks. */
const API_WORDS = /\b(?:[a-z]+Id|[a-z]+(?:Minutes|Seconds)|options\.\w+)\b|Invalid (?:input|UUID)|Too (?:small|big)/;

const EXAMPLES: Readonly<Record<string, string>> = {
  number: '30',
  date: '2030-01-01',
  'datetime-local': '2030-01-01T10:00',
};

export interface Role {
  readonly scopes: TokenScope[];
  readonly customerId?: string;
}

const isChange = (request: Request): boolean =>
  request.method() !== 'GET' && !request.postData()?.includes('"dryRun":true');

const nameOf = (request: Request): string => `${request.method().toLowerCase()} ${new URL(request.url()).pathname}`;

const wouldBeForbidden = (request: string, { scopes, customerId }: Role): boolean =>
  Object.entries(ROUTES).some(
    ([route, { needs, own }]) =>
      new RegExp(`^${route.replace(/\{\w+\}/g, '[^/]+')}$`).test(request) &&
      !['any', 'open'].includes(needs) &&
      (!mayDo(scopes, needs as TokenScope) || (customerId !== undefined && own === 403)),
  );

/** Presses each button of a page twice, and submits each form that this opens. Every change is refused before it reaches the service. */
export class PressEverything {
  /** What is wrong, each with its page and button. */
  readonly found: string[] = [];
  /** The requests for a change since the start. */
  readonly asked: string[] = [];
  readonly #visitor: Visitor;
  #where = '';

  private constructor(visitor: Visitor) {
    this.#visitor = visitor;
  }

  static async as(visitor: Visitor, role: Role): Promise<PressEverything> {
    const sweep = new PressEverything(visitor);
    await visitor.page.route('**/v1/**', (route) => {
      if (!isChange(route.request())) return route.fallback();
      const request = nameOf(route.request());
      sweep.asked.push(request);
      if (wouldBeForbidden(request, role)) sweep.#note(`offers ${request}, which is forbidden`);
      const json = { ...PROBLEM, detail: REFUSAL, findings: [] };
      return route.fulfill({ status: 409, contentType: 'application/problem+json', json });
    });
    visitor.page.on('response', (response) => {
      if (response.status() === 403) sweep.#note(`gets 403 for ${nameOf(response.request())}`);
    });
    return sweep;
  }

  async onPage(name: string, path: string): Promise<void> {
    const { page } = this.#visitor;
    this.#where = name;
    await this.#return(path);
    await this.#look(page.locator('main'));
    for (const label of await this.#labelsIn('main')) {
      this.#where = `${name}, “${label}”`;
      await this.#try('main', label);
      for (const inner of await this.#labelsIn('dialog[open]', ':not(form *)')) {
        this.#where = `${name}, “${label}”, “${inner}”`;
        await this.#try('dialog[open]', inner);
        await this.#return(path);
        await this.#button('main', label).click();
      }
      await this.#return(path);
    }
  }

  #note(fault: string): void {
    const text = `${this.#where}: ${fault}`;
    if (!this.found.includes(text)) this.found.push(text);
  }

  async #return(path: string): Promise<void> {
    await this.#visitor.open('/nowhere');
    await this.#visitor.open(path);
    await this.#visitor.page.locator('main details').evaluateAll((all) => all.forEach((one) => (one.open = true)));
  }

  async #labelsIn(place: string, only = ''): Promise<string[]> {
    const buttons = this.#visitor.page.locator(`${place} ${BUTTONS}${only}:not(.seat, [aria-pressed])`);
    return [...new Set(await buttons.allTextContents())];
  }

  #button(place: string, label: string): Locator {
    const { page } = this.#visitor;
    return page
      .locator(`${place} ${BUTTONS}`)
      .and(page.getByText(label, { exact: true }))
      .first();
  }

  async #try(place: string, label: string): Promise<void> {
    const { page } = this.#visitor;
    const button = this.#button(place, label);
    // An earlier button may have replaced this one.
    if ((await button.count()) === 0) return;
    const ownForm = page.locator('form').filter({ has: button });
    if ((await ownForm.count()) > 0) await this.#fillIn(ownForm);
    if (await this.#pressTwice(button)) return;
    const dialog = page.locator('dialog[open]');
    if ((await dialog.count()) === 0) return;
    await this.#look(dialog);
    const submit = dialog.locator('form > .acts > .primary').first();
    if ((await submit.count()) === 0) return;
    await this.#fillIn(dialog);
    if (!(await this.#pressTwice(submit))) await this.#look(page.locator('body'), { mayRefuse: true });
  }

  /** The second press comes from the page itself, so that a busy machine cannot delay it. @returns whether a change was asked for */
  async #pressTwice(button: Locator): Promise<boolean> {
    const { page } = this.#visitor;
    const before = this.asked.length;
    await button.click({ trial: true });
    await button.evaluate(async (element, gapMs) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      element.click();
      await new Promise((done) => setTimeout(done, gapMs));
      element.ownerDocument
        .elementFromPoint(x + width / 2, y + height / 2)
        ?.closest('button:not(.close)')
        ?.click();
    }, GAP_MS);
    await this.#visitor.settled();
    const requests = this.asked.slice(before);
    if (new Set(requests).size < requests.length) this.#note(`a double press sends ${requests.join(', ')}`);
    if (requests.length > 0 && (await page.getByText(REFUSAL).count()) === 0) this.#note('does not show the refusal');
    return requests.length > 0;
  }

  async #fillIn(place: Locator): Promise<void> {
    for (const input of await place.locator(':is(input, textarea):invalid:visible').elementHandles()) {
      const [type, label, suggestion] = await input.evaluate((one) => [
        one.type,
        one.closest('label')?.textContent ?? '',
        one.list?.querySelector('option')?.value,
      ]);
      const toConfirm = /[“„](.+?)[”“]/.exec(label)?.[1];
      if (type === 'checkbox') await input.check();
      else await input.fill(EXAMPLES[type] ?? suggestion ?? toConfirm ?? 'example');
    }
  }

  async #look(place: Locator, { mayRefuse = false } = {}): Promise<void> {
    const failures = await place.locator('.failure').allInnerTexts();
    if (!mayRefuse && failures.length > 0) this.#note(`opens on an error: ${failures.join(' ')}`);
    const texts = await place.locator(':is(.failure, [role=alert], label)').allInnerTexts();
    const word = API_WORDS.exec(texts.join('\n'))?.[0];
    if (word) this.#note(`speaks the API’s language: ${word}`);
    const cutOff = await place.evaluate((root) =>
      [...root.querySelectorAll('button, .button, td, input, select')]
        .filter(
          (one) =>
            one.checkVisibility() && one.getBoundingClientRect().right > root.ownerDocument.defaultView.innerWidth + 1,
        )
        .map((one) => one.innerText.split('\n')[0] || one.tagName),
    );
    if (cutOff.length > 0) this.#note(`cuts off ${cutOff[0]}`);
  }
}
