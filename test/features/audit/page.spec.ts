/** @module-tag chromium */
/** @module-tag python */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KeepCheckpoints } from '../../../src/audit/keep-checkpoints.ts';
import { runVerify } from '../../../src/audit/verify-command.ts';
import { launchBrowser, Visitor } from '../../browser/browser.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, startApp } from '../app.ts';

describe('the page of the audit log', () => {
  const app = forAllTests(() => startApp());
  const folder = directoryForAllTests();
  let browser: Browser, admin: Visitor;

  beforeAll(async () => {
    app.clock.advance(Date.now() - app.clock.now());
    const { agent: anna } = await app.tokenFor({ name: 'anna', scopes: ['admin'] });
    const customerId = await app.customer('ACME');
    await app.tokenFor({ name: 'by the first', scopes: ['read'], customerId });
    await anna
      .post('/v1/tokens')
      .send({ name: 'by anna', scopes: ['read'], customerId })
      .expect(201);
    await anna
      .post('/v1/tokens')
      .send({ name: 'for all', scopes: ['read'] })
      .expect(201);
    await anna.post('/v1/customers').send({ name: 'Bakery' }).expect(201);
    browser = await launchBrowser();
    admin = await Visitor.of(browser, app.url, { timezoneId: 'Europe/Berlin' });
    await admin.signIn(ADMIN_TOKEN, '/audit');
  });
  afterAll(() => browser.close());

  const download = async (button: string): Promise<string> => {
    const [file] = await Promise.all([admin.page.waitForEvent('download'), admin.click(button)]);
    await file.saveAs(join(folder, file.suggestedFilename()));
    return join(folder, file.suggestedFilename());
  };
  const rows = () => admin.page.locator('tbody tr').count();
  const exported = async () =>
    parse<{ data: string }>(readFileSync(await download('CSV')), { columns: true, bom: true });
  const submit = async (button: string): Promise<void> => {
    await admin.click(button);
    await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
  };

  it('exports only what people did, unless it shows everything', async () => {
    await admin.sees('Bakery');
    const ofPeople = await rows();
    expect(await exported()).toHaveLength(ofPeople);
    await admin.click('Everything');
    await expect.poll(rows).toBeGreaterThan(ofPeople);
    expect(await exported()).toHaveLength(await rows());
  });

  it('shows its filter, keeps it when it is opened again, and exports what it leaves', async () => {
    await admin.click('Filter');
    await admin.page.locator('dialog [name=kind]').selectOption({ label: 'Token created' });
    await admin.page.locator('dialog [name=tokenId]').selectOption({ label: 'anna' });
    await admin.fill('Only for this customer', 'acme');
    await admin.page.locator('dialog [name=customerId]:not([value=""])').waitFor({ state: 'attached' });
    await admin.fill(/^From/, '2026-07-01T08:30');
    await submit('Filter');
    await admin.sees(/Token created · anna · ACME · from 1 Jul 2026, 08:30/);
    const url = admin.page.url();
    await admin.page.reload();
    await admin.click('Filter');
    await admin.page.locator('dialog[open]').waitFor();
    await submit('Filter');
    expect(admin.page.url()).toBe(url);
    await expect.poll(rows).toBe(2);
    expect(await exported()).toMatchObject(
      ['by anna', 'for all'].map((name) => ({ data: expect.stringContaining(name) })),
    );
    expect(await admin.inspect('audit-filter')).toEqual([]);
  });

  it('offers files that both verifiers accept as they are, although the log has grown in between', async () => {
    const log = await download('NDJSON');
    await app.customer('Later');
    const signature = await download('Key and checkpoint');
    const verifier = await download('Verifier');
    expect(await runVerify([log, '--key', signature, '--checkpoint', signature])).toEqual({
      exitCode: 0,
      lines: [expect.stringMatching(/^good: \d+ entries, 2 of them shown/)],
    });
    const command = await admin.page.locator('dialog code').first().innerText();
    expect(verifier).toMatch(/verify-audit\.py$/);
    expect(spawnSync('sh', ['-c', command], { cwd: folder, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^good: \d+ entries, 2 of them shown.*\n$/),
    });
    expect(await admin.inspect('audit-export')).toEqual([]);
    await admin.page.keyboard.press('Escape');
  });

  it('shows the result of the regular check, and finds a changed row at once when it is asked to', async () => {
    await app.umpire.app.get(KeepCheckpoints).run();
    await admin.page.reload();
    await admin.sees(/The log was intact at its last full check/);
    await app.database.write((tx) => tx.manager.query(`UPDATE audit_events SET data = '{}' WHERE seq = 2`));
    await admin.click('Verify now');
    await admin.sees('The log is damaged.');
    await admin.sees('event 2 was changed');
    expect([...(await admin.inspect('audit-damaged')), ...admin.faults]).toEqual([]);
  });
});

describe('the page of the reports', () => {
  const app = forAllTests(() => startApp());

  it('makes the archive of a quarter, and a report of two days', async () => {
    app.clock.advance(Date.now() - app.clock.now());
    await using browser = await launchBrowser();
    const admin = await Visitor.of(browser, app.url);
    await admin.signIn(ADMIN_TOKEN, '/reports');
    await admin.click('Create a report');
    await admin.page.locator('dialog [name=kind]').selectOption({ label: 'Archive for an auditor' });
    const [quarter] = await admin.page.locator('dialog [name=period]').selectOption({ index: 4 });
    expect(await admin.inspect('report-form')).toEqual([]);
    await admin.click('Create a report');
    await admin.page.locator('dialog[open]').waitFor({ state: 'detached' });
    const [file] = await Promise.all([admin.page.waitForEvent('download'), admin.click('Download')]);
    expect(file.suggestedFilename()).toMatch(new RegExp(`^umpire-audit-(?=\\d{4}-Q)${quarter}\\.zip$`));
    await admin.click('Create a report');
    await admin.page.getByText('Options').click();
    await admin.fill('First day', '2026-02-27');
    await admin.fill('Last day', '2026-02-28');
    await admin.click('Create a report');
    await admin.sees(/27 Feb 2026 – 28 Feb 2026/);
  });
});
