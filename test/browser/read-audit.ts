import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

/** The audit page has a row for the onboarding of `hansen-pve`, and Umpire's steps only under it. */
export const readAudit = async (admin: Visitor): Promise<void> => {
  await admin.open('/audit');
  const row = admin.page.getByRole('row').filter({ hasText: /^Bäckerei Hansen \/ hansen-pve.*Job requested Onboard/s });
  await row.waitFor();
  expect(await admin.page.getByText('Step started').count()).toBe(0);
  await row.locator('summary').click();
  await admin.sees('Step started');
};
