import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

/** Creates a report for the bakery, previews it and downloads it. */
export const makeReport = async (admin: Visitor): Promise<void> => {
  await admin.open('/reports');
  await admin.click('Create a report');
  await admin.fill('Only for this customer', 'bäckerei hansen');
  await admin.page.locator('dialog [name=customerId]:not([value=""])').waitFor({ state: 'attached' });
  await admin.click('Create a report');
  await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
  const [preview] = await Promise.all([admin.page.waitForEvent('popup'), admin.click('Preview')]);
  await preview.waitForURL(/disposition=inline/);
  expect(await preview.evaluate('document.contentType')).toBe('application/pdf');
  await preview.close();
  const [download] = await Promise.all([admin.page.waitForEvent('download'), admin.click('Download')]);
  expect(download.suggestedFilename()).toMatch(/\.pdf$/);
};
