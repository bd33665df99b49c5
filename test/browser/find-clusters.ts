import { expect } from 'vitest';
import type { Client } from '../e2e/client.ts';
import type { Visitor } from './browser.ts';

/** Filters the list, in which `hansen-pve` is at risk and `lager` is not onboarded. */
export const filterClusters = async (admin: Visitor): Promise<void> => {
  const names = () => admin.page.locator('tbody a').allInnerTexts();
  await admin.open('/clusters');
  await admin.page.getByRole('img', { name: '1 day with trouble' }).waitFor();
  await admin.fill('Filter', '-customer:bäckerei arbiter:ARB');
  await expect.poll(names, { timeout: 30_000 }).toEqual([expect.stringMatching(/ \/ lager$/)]);
  await admin.fill('Filter', 'hansne');
  await admin.click('Did you mean hansen-pve?');
  await expect.poll(names, { timeout: 30_000 }).toEqual(['Bäckerei Hansen / hansen-pve']);
};

/** A row that arrives while the pointer is on the list waits for a click. */
export const pointAtList = async (admin: Visitor, client: Client): Promise<void> => {
  await admin.open('/customers');
  await admin.page.getByRole('row', { name: /Bäckerei Hansen 1 at risk/ }).waitFor();
  // What follows an action at once counts as its result.
  await admin.page.waitForTimeout(3_000);
  await admin.page.locator('tbody tr').first().hover();
  await client.post('/v1/customers', { name: 'Werft Iversen' });
  await admin.sees('1 new');
  expect(await admin.page.getByText('Werft Iversen').count()).toBe(0);
  await admin.click('1 new');
  await admin.sees('Werft Iversen');
};

/** Notes about a customer appear on the page of its cluster, with a link to the other system. */
export const writeNotes = async (admin: Visitor, clusterPage: string, notes: string): Promise<void> => {
  await admin.open(clusterPage);
  await admin.click('Bäckerei Hansen');
  await admin.heading(/^Bäckerei Hansen$/);
  await admin.click('Edit');
  await admin.fill('References in other systems', 'psa:47/11');
  await admin.fill(/^Notes/, notes);
  await admin.click('Save');
  await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
  await admin.open(clusterPage);
  await admin.sees(notes);
  expect(await admin.page.getByRole('link', { name: '47/11' }).getAttribute('href')).toBe(
    'https://psa.example/47%2F11',
  );
};
