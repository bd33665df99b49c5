import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

/** Takes the forms for rare and drastic changes as far as their dry runs, and expects the service to understand each. */
export const rehearseChanges = async (
  admin: Visitor,
  pages: { readonly cluster: string; readonly arbiter: string },
): Promise<void> => {
  const planOf = async (page: string | null, ...clicks: readonly string[]): Promise<string> => {
    if (page) await admin.open(page);
    for (const name of clicks) await admin.click(name);
    const reason = admin.page.locator('dialog input[name=reason]');
    if ((await reason.count()) > 0) await reason.fill('a test');
    const answer = admin.page.waitForResponse((response) => response.request().method() === 'POST');
    await admin.click('Show the plan');
    expect((await answer).status(), clicks.join()).toBeOneOf([200, 409]);
    await admin.settled();
    const text = await admin.page.locator('dialog').innerText();
    await admin.click('Close');
    return text;
  };
  await admin.open('/certificates');
  for (const name of ['Revoke', 'Show the plan']) await admin.click(name);
  await admin.sees('to confirm');
  expect(await planOf(pages.cluster, 'Forget')).toContain('is still in use');
  expect(await planOf(pages.arbiter, 'Plan a job…', 'Forget')).toMatch(/cluster/);
  expect(await planOf(pages.arbiter, 'Plan a job…', 'Switch to the standby')).toMatch(/no standby/i);
  expect(await planOf(pages.arbiter, 'Plan a job…', 'Replace the host')).toMatch(/host/);
  await admin.open(pages.arbiter);
  await admin.page
    .getByRole('row', { name: /Hansen/ })
    .getByRole('button')
    .first()
    .click();
  expect(await planOf(null, 'Replace the CA')).toMatch(/Start/);

  await admin.open('/customers');
  await admin.click('Add a customer');
  await admin.fill('Name', 'Gone Ltd');
  await admin.click('Save');
  await admin.heading('Gone Ltd');
  await admin.click('Erase');
  await admin.fill('to confirm', 'Gone Ltd');
  await admin.click('Erase');
  await admin.heading('Customers');
  await admin.settled();
  expect(await admin.page.locator('main').innerText()).not.toContain('Gone Ltd');
};
