import { expect } from 'vitest';
import { PHONE, type Visitor } from './browser.ts';

/** Opens the changes of a cluster that has no agent, the menu of a phone, and the help. */
export const openMenus = async (
  admin: Visitor,
  clusterPage: string,
  inspect: (name: string) => Promise<void>,
): Promise<void> => {
  await admin.open(clusterPage);
  await admin.click('Plan a job…');
  await admin.sees('Install the agent');
  expect(await admin.page.getByText('Remove the agent').count()).toBe(0);
  await inspect('choose-change');
  await admin.click('Close');
  await admin.page.setViewportSize(PHONE);
  await admin.click('Menu');
  await inspect('menu');
  await admin.click('Help');
  await admin.sees('A square is a node’s vote');
  expect(await admin.page.getByRole('link', { name: 'Open the manual' }).getAttribute('href')).toBe('/manual/');
  await inspect('help');
  await admin.click('Close');
};
