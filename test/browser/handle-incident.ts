import { expect } from 'vitest';
import type { Client } from '../e2e/client.ts';
import type { LabHost } from '../lab/host.ts';
import type { Visitor } from './browser.ts';

/** "Now" shows the dead node once, as an incident that takes a note and that the link of its alert leads to. */
export const handleIncident = async (admin: Visitor, client: Client): Promise<void> => {
  await admin.open('/');
  await admin.sees('Would not survive another failure: Bäckerei Hansen / hansen-pve');
  expect(await admin.page.locator('.incident h2, .needs strong').allInnerTexts()).toEqual([
    'Bäckerei Hansen / hansen-pve: hansen-pve-2 is down.',
  ]);
  await admin.click('Note');
  await admin.fill(/^Note/, 'Jens is on his way');
  await admin.click('Save');
  await admin.sees(/^Note by .*: Jens is on his way/);
  await admin.sees('taken by night shift');
  const { items } = await client.get<{ items: { id: string; incidentId: string }[] }>('/v1/alerts?state=open');
  await admin.open(`/alerts/${items[0]?.id}`);
  await admin.heading('hansen-pve-2 is down.');
  expect(admin.page.url()).toContain(`/incidents/${items[0]?.incidentId}`);
  await admin.sees('night shift took the incident.');
  await admin.sees(/^hansen-pve-2 (crashed|dropped out)/);
  expect(await admin.page.locator('.entries').first().innerText()).toMatch(
    /Umpire found:.*(Message|Update) to noc@msp.example: delivered\./s,
  );
  expect(await admin.page.getByText('Next failure stops the cluster').count()).toBe(0);
  await admin.page.getByText('Its alerts').click();
  await admin.sees('Next failure stops the cluster');
};

/** Once the node is back, the history has the incident as ended, and "Now" has no card for it. */
export const seeIncidentEnd = async (admin: Visitor): Promise<void> => {
  await admin.open('/incidents');
  await admin.page
    .getByRole('row', {
      name: /^Bäckerei Hansen \/ hansen-pve: hansen-pve-2 is down\..*taken by night shift.* resolved$/,
    })
    .getByRole('link')
    .click();
  await admin.sees('hansen-pve-2 was back in the cluster.');
  expect(await admin.inspect('timeline')).toEqual([]);
  await admin.open('/');
  await admin.page.locator('.incident').waitFor({ state: 'detached' });
};

/** A device that would not start after a reboot is an incident, and the button on its card leads to the job that repairs it. */
export const repairByButton = async (admin: Visitor, clusterPath: string, node: LabHost): Promise<void> => {
  await node.run('systemctl disable corosync-qdevice');
  await admin.open(clusterPath);
  const checked = admin.page.waitForResponse(
    (response) => response.request().method() === 'POST' && response.url().endsWith('/conformance'),
  );
  await admin.click('Check now');
  await checked;
  await admin.open('/');
  const card = admin.page.locator('.incident', {
    hasText: 'Cluster hansen-pve is no longer configured as it must be.',
  });
  await card.getByRole('link', { name: 'Reconcile' }).click();
  await admin.click('Reconcile: hansen-pve');
  await admin.heading('done');
  expect((await node.run('systemctl is-enabled corosync-qdevice')).stdout.trim()).toBe('enabled');
};
