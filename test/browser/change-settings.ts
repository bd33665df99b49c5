import { expect } from 'vitest';
import type { Visitor } from './browser.ts';

/** Submits the forms of the settings and of an alert, and expects the service to accept each. */
export const changeSettings = async (admin: Visitor, clusterPage: string, webhookUrl: string): Promise<void> => {
  const inSection = (title: string, name: string) =>
    admin.page
      .locator('.section', { has: admin.page.getByText(title, { exact: true }) })
      .getByRole('button', { name, exact: true })
      .first()
      .click();
  /** Fills in the open dialog and submits it. */
  const submit = async (values: Record<string, string> = {}, isClosed = true): Promise<void> => {
    for (const [label, text] of Object.entries(values)) await admin.fill(new RegExp(`^${label}`), text);
    await admin.page.locator('dialog input:invalid').first().waitFor({ state: 'detached' });
    await admin.page.locator('dialog .primary').click();
    await admin.settled();
    expect(await admin.page.locator('.failure').allInnerTexts()).toEqual([]);
    if (!isClosed) await admin.click('Close');
    await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
  };
  const change = async (title: string, button: string, values?: Record<string, string>, isClosed?: boolean) => {
    await inSection(title, button);
    await (values ? submit(values, isClosed) : admin.settled());
    expect(await admin.page.locator('.failure').allInnerTexts(), `${title}: ${button}`).toEqual([]);
  };
  await admin.open('/settings/access');
  await change('Tokens', 'Add', { Name: 'wall display' }, false);
  await admin.sees('wall display');
  await change('Tokens', 'New secret', {}, false);
  await change('Tokens', 'Delete', {});
  await change('Blocked users', 'Add', { Subject: 'eve', Reason: 'left' });
  await change('Blocked users', 'Unblock');
  await admin.open('/settings/notifications');
  await inSection('Webhooks', 'Add');
  await admin.click('Your own JSON');
  await submit({ Name: 'tickets', URL: webhookUrl }, false);
  await change('Webhooks', 'Edit', { Name: 'desk' });
  await admin.sees('desk');
  await change('Webhooks', 'New secret', {}, false);
  await change('Webhooks', 'Delete', {});
  await inSection('E-mail', 'Deliveries');
  await admin.click('Send a test');
  await admin.sees(/^test,/);
  await admin.open('/settings/maintenance');
  await change('Maintenance', 'Plan maintenance', { Cluster: 'Bäckerei Hansen/hansen-pve', Reason: 'a new disk' });
  await change('Maintenance', 'Cancel the maintenance', {});
  await admin.open('/settings/renewal');
  await change('Lifetime of certificates', 'Edit', { Lifetime: '400' });
  await change('Lifetime of certificates', 'Reset', {});
  await change('Hours for renewals', 'Add', { 'or an arbiter': 'arbiter', Reason: 'at night' });
  await change('Hours for renewals', 'Delete', {});
  await admin.open('/settings/ssh');
  await change('Umpire’s SSH keys', 'Add', { Name: 'spare' }, false);
  await admin.sees('spare');
  await change('Umpire’s SSH keys', 'Edit', { User: 'admin' });
  await change('Umpire’s SSH keys', 'Delete', {});
  await admin.open('/reports');
  await change('Regular reports', 'Add', {});
  await change('Regular reports', 'Delete', {});
  await admin.open(clusterPage);
  await change('Do now', 'Ticket', { 'Ticket \\(': 'T-2042' });
  await change('Do now', 'Mute', {});
  await change('Do now', 'Unmute');
  await change('Nodes', 'Edit', {});
  await admin.open('/settings/service');
  await change('Keys that encrypt the secrets', 'Encrypt everything with the current key');
  await admin.fill('Reason', 'a storm');
  await admin.click('Start a change freeze');
  await admin.sees('A change freeze is in force.');
  await admin.click('Allow jobs again');
  await admin.page.getByText('A change freeze is in force.').waitFor({ state: 'detached' });
};
