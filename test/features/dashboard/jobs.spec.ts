/** @module-tag chromium */
/** @module-tag thorough */
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { freePort } from '../../machine/free-port.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { created, eventually, FINGERPRINT } from '../changes/jobs-app.ts';
import { CLUSTERS } from '../pictures/customers.ts';
import { Installation, type Registered } from '../pictures/installation.ts';

const CLUSTER_JOBS = 'verify reconcile rotate move install-agent remove-agent restrict revoke offboard start-device';
const ARBITER_JOBS = 'prepare-arbiter firewall rotate sync-standby trust-ca distrust-ca';

describe('the pages that change hosts', () => {
  let world: Installation, browser: Browser, admin: Visitor, office: Registered, arbiterId: string;

  const text = (): Promise<string> => admin.page.locator('main').innerText();
  const itemsOf = async (path: string) => (await world.app.admin.get(`/v1/${path}`).expect(200)).body.items;
  const customers = async (): Promise<string[]> =>
    (await itemsOf('customers')).map(({ name }: { name: string }) => name);
  const finishCampaign = async (): Promise<void> => {
    const read = () => world.app.tick('drive-campaigns').then(() => itemsOf('campaigns'));
    await eventually(read, ([campaign]) => campaign.state === 'done');
    await admin.page.reload();
  };

  beforeAll(async () => {
    const address = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
    [world, browser] = await Promise.all([Installation.start(Date.now(), { tunnels }), launchBrowser()]);
    office = await world.onboard(CLUSTERS.law);
    await world.pass(1_000);
    arbiterId = (await itemsOf('arbiters'))[0].id;
    admin = await Visitor.of(browser, world.app.url);
    await admin.signIn(ADMIN_TOKEN);
  }, 200_000);
  afterAll(() => Promise.all([browser.close(), world[Symbol.asyncDispose]()]));

  it('open no plan on a request that is incomplete', async () => {
    const pages = [
      ...CLUSTER_JOBS.split(' ').map((kind) => `/clusters/${office.clusterId}/plan/${kind}`),
      ...ARBITER_JOBS.split(' ').map((kind) => `/arbiters/${arbiterId}/plan/${kind}`),
    ];
    const invalid: string[] = [];
    admin.page.on('response', (answer) => answer.status() === 400 && invalid.push(admin.page.url()));
    for (const page of pages) await admin.open(page);
    expect(invalid).toEqual([]);
    for (const page of [`/clusters/${office.clusterId}/plan/onboard`, `/onboard?clusterId=${office.clusterId}`]) {
      await admin.open(page);
      await admin.heading('Already done: Onboard');
      expect((await text()).match(/umpire verify/g)).toHaveLength(1);
    }
  });

  it('show the refusal of an option at its field', async () => {
    await admin.open(`/clusters/${office.clusterId}/plan/reconcile`);
    await admin.page.getByText('Options', { exact: true }).click();
    await admin.fill('Seconds until the nodes restore', '1');
    await admin.click('Update the plan');
    await admin.sees('Enter at least');
  });

  it('warn of a cluster that a campaign will skip, and retry it', async () => {
    office.site.switchOff(office.site.nodes[1], 'crash');
    await world.pass(30_000, 30_000);
    await admin.open(`/arbiters/${arbiterId}`);
    for (const name of ['Plan a job…', 'Replace the certificates of all its clusters']) await admin.click(name);
    await admin.fill('Reason', 'before the audit');
    const plan = admin.page.waitForResponse((answer) => answer.request().method() === 'POST');
    await admin.click('Show the plan');
    expect((await (await plan).json()).findings).toMatchObject([{ code: 'campaign_may_skip' }]);
    await admin.sees('The vote is not ok for Marlow Legal/office');
    await admin.click('Start for 1 cluster');
    await admin.heading('finished');
    await finishCampaign();
    await admin.heading('needs you: 0 of 1 finished');
    await admin.sees('Bring all nodes online');
    expect(await text()).toMatch(/skipped 1 cluster[^]*Last attempt[^]* ago[^]*host2/i);
    expect(await text()).not.toMatch(/umpire campaign|\(rotation\)/);
    expect(await admin.inspect('campaign-incomplete')).toEqual([]);
    office.site.switchOn(office.site.nodes[1]);
    await world.pass(60_000, 60_000);
    await admin.click('Retry the skipped clusters');
    await admin.heading('running');
    await finishCampaign();
    await admin.heading('done: 1 of 1 finished');
  });

  it('name the node before its certificate is revoked', async () => {
    await admin.open(`/clusters/${office.clusterId}/plan/revoke`);
    await admin.page.getByLabel('Used by').selectOption('host2');
    await admin.click('Show the plan');
    await admin.sees('host2 uses the certificate');
    const help = admin.page.getByRole('link', { name: 'Manual: revoke one' }).first();
    expect(await help.getAttribute('href')).toBe('/manual/how-to/certificates#revoke-one');
    expect(await text()).not.toContain('/manual/');
    expect(await admin.inspect('revoke-plan')).toEqual([]);
    await admin.open('/certificates');
    await admin.page.getByRole('row', { name: /host2/ }).getByRole('link', { name: 'Revoke' }).click();
    await admin.click('Show the plan');
    await admin.sees('host2 uses the certificate');
    const { id } = (await itemsOf(`certificates?clusterId=${office.clusterId}&state=installed`))[0];
    await world.app.database.write(({ manager }) => manager.update(Certificate, { id }, { state: 'revoked' }));
    await world.app.tick('watch-renewals');
    await admin.open('/certificates');
    await admin.heading('1 node has no valid certificate');
    expect(await admin.inspect('certificates')).toEqual([]);
  });

  it('mark a revoked invitation, and offer only its own commands', async () => {
    await created(world.app.admin, '/v1/onboardings', { customerId: office.customerId, invitation: {} });
    await admin.open(`/invite?customerId=${office.customerId}`);
    await admin.click('Show the commands');
    await admin.heading('Waiting for the nodes');
    await admin.click('Revoke');
    await admin.sees('Its unused commands stop working.');
    await admin.click('Revoke');
    await admin.heading('revoked: its commands no longer work');
    await expect.poll(text).not.toMatch(/unused|Run one command/);
    await admin.open('/invite');
    await admin.sees('revoked');
    expect(await admin.inspect('invitations')).toEqual([]);
  });

  it('stop showing a reusable command that was revoked', async () => {
    await admin.open('/invite?reusable=yes');
    await admin.fill('Customer', 'Dental');
    await admin.fill('Days that', '0');
    await admin.click('Show the command');
    await admin.sees('Enter at least 1.');
    await admin.fill('Days that', '1');
    await admin.click('Show the command');
    await admin.sees('Run it as root');
    await admin.page.locator('p.row', { hasText: 'Dental' }).getByRole('button').click();
    await admin.click('Revoke');
    await admin.page.getByText('Run it as root').waitFor({ state: 'detached' });
  });

  it('let a mistyped customer be corrected, also after a reload', async () => {
    await admin.open('/onboard');
    await admin.fill('Customer', 'Typo Dentl');
    await admin.fill('Address of any one node', '127.0.0.1');
    await admin.fill('SSH port', String(await freePort()));
    await admin.click('Next: compare the host keys');
    await admin.heading('Typo Dentl');
    await admin.page.reload();
    await admin.click('Back');
    await admin.sees('If you correct the name');
    await admin.fill('Customer', 'Typo Dental');
    await admin.click('Next: compare the host keys');
    await admin.heading('Typo Dental');
    expect(await customers()).not.toContain('Typo Dentl');
  });

  it('say what depends on an arbiter, and send only what was edited', async () => {
    const [{ id: credentialId }] = (await itemsOf('ssh-credentials')).slice(-1);
    const host = { name: 'south', address: '192.0.2.8', credentialId, hostKeyFingerprint: FINGERPRINT };
    const id = await created(world.app.admin, '/v1/arbiters', host);
    await created(world.app.admin, '/v1/onboardings', { customer: 'Dental', arbiterId: id, invitation: {} });
    await admin.open(`/arbiters/${id}`);
    await admin.heading('no qnetd yet');
    expect(await admin.inspect('new-arbiter')).toEqual([]);
    await admin.click('Edit');
    await admin.fill('Name', 'west');
    const sent = admin.page.waitForRequest((request) => request.method() === 'PATCH');
    await admin.click('Save');
    expect((await sent).postDataJSON()).toEqual({ name: 'west' });
    await admin.heading('west');
    await admin.click('Delete');
    await admin.sees('Nothing changes on the host.');
    await admin.click('Delete');
    await admin.sees('An unfinished invitation leads to "west"');
  });

  it('offer a customer’s admin nothing about arbiters', async () => {
    const token = { name: 'theirs', scopes: ['admin'], customerId: office.customerId };
    const { body } = await world.app.admin.post('/v1/tokens').send(token).expect(201);
    const customer = await Visitor.of(browser, world.app.url);
    await customer.signIn(body.token, '/arbiters');
    await customer.settled();
    expect(await customer.page.locator('main .button').count()).toBe(0);
    await customer.open(`/clusters/${office.clusterId}/plan/reconcile`);
    expect([await customer.page.getByText('Move to this arbiter').count(), ...admin.faults]).toEqual([0]);
  });

  it('offer to delete or erase only what is not in use', async () => {
    const { admin: api } = world.app;
    const key = (name: string) => created(api, '/v1/ssh-credentials', { name, user: 'root', generate: true });
    const [credentialId] = [await key('busy-key'), await key('spare-key')];
    const host = { credentialId, hostKeyFingerprint: FINGERPRINT };
    const via = await created(api, '/v1/jump-hosts', { ...host, name: 'busy-gate', address: '192.0.2.20' });
    await created(api, '/v1/jump-hosts', { ...host, name: 'spare-gate', address: '192.0.2.21' });
    await created(api, '/v1/arbiters', { ...host, name: 'east', address: '192.0.2.22', via });
    await admin.open('/settings/ssh');
    await admin.sees('spare-gate');
    const deletable = admin.page.getByRole('row', { name: /(busy|spare)-.*Delete/ });
    expect.soft(await deletable.allInnerTexts()).toEqual(Array(2).fill(expect.stringContaining('spare-')));
    expect(await admin.inspect('in-use')).toEqual([]);
    for (const page of [`/customers/${office.customerId}`, `/arbiters/${arbiterId}`]) {
      await admin.open(page);
      const buttons = await admin.page.locator('.heading button').allInnerTexts();
      expect(buttons).toContain('Edit');
      expect.soft(buttons.filter((name) => ['Delete', 'Erase'].includes(name))).toEqual([]);
    }
  });

  it('name the nodes in the steps of an approval, and call an opened plan a draft', async () => {
    const { clusterId, customerId } = await world.onboard(CLUSTERS.dental);
    const { admin: api } = world.app;
    await api.patch(`/v1/customers/${customerId}`).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
    const { name, nodes } = (await api.get(`/v1/clusters/${clusterId}`).expect(200)).body;
    await admin.open(`/clusters/${clusterId}/plan/offboard`);
    await admin.sees('Nothing changes until a second person approves.');
    await admin.fill('to confirm', name);
    await admin.click(`Ask for approval: ${name}`);
    await admin.sees('Somebody else has to approve this');
    await admin.open('/');
    await admin.sees('Waiting for approval');
    expect(await admin.inspect('now-approval')).toEqual([]);
    await admin.click(/: Take the vote away$/);
    const steps = () => admin.page.locator('.steps').innerText();
    await expect.poll(steps).toContain(nodes[0].name);
    expect(await steps()).not.toMatch(/\d+\.\d+\.\d+\.\d+/);
    expect(await admin.inspect('approval-steps')).toEqual([]);
    await admin.click('Withdraw');
    await admin.fill('Reason', 'They stay');
    await admin.click('Withdraw');
    await admin.heading('rejected');
    await created(api, '/v1/onboardings', { customerId, arbiterId, invitation: {} });
    await admin.open('/audit');
    await admin.sees('Draft of an onboarding created');
    expect(await admin.inspect('audit-changes')).toEqual([]);
  });

  it('name the node in the job that has revoked its certificate', async () => {
    const { clusterId } = await world.onboard(CLUSTERS.bakery);
    const { nodes } = (await world.app.admin.get(`/v1/clusters/${clusterId}`).expect(200)).body;
    const [{ id: certificateId, nodeId }] = await itemsOf(`certificates?clusterId=${clusterId}&state=installed`);
    const request = { kind: 'revoke', clusterId, options: { certificateId } };
    const { body: job } = await world.app.admin.post('/v1/jobs').send(request).expect(202);
    await admin.open(`/jobs/${job.id}`);
    await admin.heading(`${nodes.find(({ id }: { id: string }) => id === nodeId).name} / Revoke`);
  });
});
