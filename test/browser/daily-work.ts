import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

type Inspect = (name: string) => Promise<void>;

/** From a what-if, while the device of `hansen-pve-1` is stopped. No picture shows that as ok, and no command is needed to start it. */
export const startDeviceByButton = async (admin: Visitor, clusterPage: string): Promise<void> => {
  await admin.click('Back to now');
  await admin.sees('3 of 3 votes, 2 needed. None to spare.');
  await admin.sees('does not reach every node');
  await admin.open('/clusters');
  await admin.page
    .getByRole('row', { name: /Bäckerei Hansen \/ hansen-pve (at risk|error)/ })
    .locator('.tally .weak')
    .waitFor();
  await admin.open(clusterPage);
  await admin.click(/^Announce a reboot/);
  await admin.sees('A reboot can stop the cluster.');
  await admin.click('Close');
  await admin.page.locator('.advice .button').click();
  await admin.click('Start the device: hansen-pve');
  await admin.heading('done');
  await admin.open(clusterPage);
  await admin.heading('survives 1 loss');
};

export const announceReboot = async (admin: Visitor, clusterPage: string, inspect: Inspect): Promise<void> => {
  await admin.open(clusterPage);
  await admin.heading(/^Bäckerei Hansen \/ hansen-pve ok/);
  await expect.poll(() => admin.page.title()).toMatch(/^Bäckerei Hansen · hansen-pve · ok/);
  await admin.click(/^Announce a reboot/);
  await admin.sees(/^Maintenance until .*: Reboot\./);
  await inspect('cluster-maintenance');
  await admin.open('/');
  await admin.sees('Bäckerei Hansen / hansen-pve: Reboot');
  await admin.open(clusterPage);
  await admin.click('End it');
  await admin.sees('Announce a reboot');
};

/** Nothing watches the service of this suite. */
export const readBriefing = async (admin: Visitor, inspect: Inspect): Promise<void> => {
  await admin.open('/');
  await admin.sees('Last 7 days');
  await admin.sees('Nobody would notice if Umpire stopped.');
  const backup = admin.page.waitForResponse((response) => response.url().endsWith('/v1/backups'));
  await admin.click('Back up now');
  expect((await backup).status()).toBe(200);
  await admin.sees(/Last backup: \d+ secs? ago/);
  await inspect('now-briefing');
  await admin.click('How to set it up');
  await admin.page.locator('#watch-umpire-itself').waitFor();
  await admin.page.goBack();
  await admin.settled();
};
