import type { BrowserContextOptions } from 'playwright-core';
import type { Visitor } from './browser.ts';

/** Reads the pages of `hansen-pve`, whose second node is down, in German and in French. */
export const readTranslations = async (
  admin: Visitor,
  visitorWith: (options: BrowserContextOptions) => Promise<Visitor>,
  inspect: (name: string, visitor: Visitor) => Promise<void>,
): Promise<void> => {
  const storageState = await admin.page.context().storageState();
  for (const [locale, sentence, date, step] of [
    ['de-DE', 'Fehler: hansen-pve-2 ist ausgefallen', /Seit \d\d\.\d\d\.\d{4}/, 'Zertifikat signieren'],
    ['fr-FR', 'erreur', /Depuis le \d+ \S+ \d{4}/, 'Signer un certificat'],
  ] as const) {
    const visitor = await visitorWith({ locale, storageState });
    await visitor.page.goto('/go/hansen-pve');
    await visitor.heading(sentence);
    await visitor.sees(date);
    await visitor.settled();
    await inspect(`cluster-${locale}`, visitor);
    await visitor.page.locator('a[href^="/jobs/"]').last().click();
    await visitor.sees(step);
    await visitor.open('/');
    await inspect(`now-${locale}`, visitor);
    await visitor.page.context().close();
  }
};
