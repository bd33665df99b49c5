/** @module-tag chromium */
/** @module-tag viewers */
import { execFile, execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempDisposableSync, readdirSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { Browser } from 'playwright-core';
import { agent } from 'supertest';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DAY_MS } from '../../src/kernel/time.ts';
import { REPORT_KINDS } from '../../src/reports/rules/report-kind.ts';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { buildWhenStale, PROJECT } from '../machine/build.ts';
import { ask, ended, fileOf } from './reports/reports-app.ts';

const NOBODY = { uid: 65_534, gid: 65_534 };
/** Root becomes nobody, unless that cannot read the checkout. */
const canBeNobody = process.getuid?.() === 0 && spawnSync('test', ['-r', import.meta.filename], NOBODY).status === 0;
const isRoot = process.getuid?.() === 0 && !canBeNobody;

const home = mkdtempDisposableSync('/tmp/umpire-visitor-');
let demo: ChildProcess, browser: Browser, visitor: Visitor;
let printed = '';

beforeAll(async () => {
  await buildWhenStale();
  chmodSync(home.path, 0o777);
  const env = { PATH: process.env['PATH'], HOME: home.path, TMPDIR: home.path };
  const args = ['test/demo/demo.ts', ...(isRoot ? ['--simulated'] : [])];
  demo = spawn(process.execPath, args, { cwd: PROJECT, env, ...(canBeNobody && NOBODY) });
  const link = new Promise<string>((resolve, reject) => {
    for (const stream of [demo.stdout, demo.stderr])
      stream?.on('data', (chunk) => {
        printed += chunk;
        const [found] = /http\S+#token=\S+(?=\n)/.exec(printed) ?? [];
        if (found) resolve(found);
      });
    demo.on('close', () => reject(new Error(printed)));
  });
  browser = await launchBrowser();
  visitor = await Visitor.of(browser, new URL(await link).origin);
  // After a failure, the guests are read about once a minute.
  visitor.page.setDefaultTimeout(180_000);
  await visitor.page.goto(await link);
});
afterAll(async () => {
  demo.kill();
  await browser.close();
  home.remove();
});

const look = async (name: string): Promise<void> => {
  await visitor.sees('Simulation.');
  expect([...(await visitor.inspect(`demo-${name}`)), ...visitor.faults]).toEqual([]);
};

const api = () => agent(new URL(visitor.page.url()).origin).auth(/token=(\S+)/.exec(printed)![1]!, { type: 'bearer' });

const flip = async (label: string): Promise<void> => {
  await visitor.page.getByLabel('What happens').selectOption({ label });
  await visitor.click('Do it');
};

it('says first that its hosts are simulated, and how to get real ones', async () => {
  expect(printed).toMatch(/^This is the real Umpire on simulated hosts\. For real ones, /);
  await visitor.sees('6 clusters have the arbiter’s vote.');
  await look('overview');
});

it('prints no warning of Node', () => {
  expect(printed).not.toMatch(/\(node:\d+\)/);
});

it('onboards the cluster that waits', async () => {
  await visitor.click('Onboard Oakfield Vets');
  await visitor.sees('survives no loss');
  await visitor.click('Onboard: surgery');
  await visitor.heading('done: surgery survives 1 loss');
  await look('onboarded');
});

it('rotates certificates', async () => {
  await visitor.click('Rotate Hansen Bakery’s certificates');
  await visitor.click('Replace the certificates: bakery');
  await visitor.heading('done: Replace the certificates');
  await look('rotated');
});

it('leaves the buttons for a selection free', async () => {
  await visitor.open('/clusters');
  await visitor.page.getByLabel('Select Hansen Bakery / bakery').check();
  await visitor.page.getByRole('button', { name: 'Clear' }).click({ trial: true, timeout: 10_000 });
  await look('selection');
  const bar = visitor.page.locator('#simulation');
  expect(await bar.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
});

it('makes an invitation', async () => {
  await visitor.open('/invite');
  await visitor.fill(/^Customer/, 'Hansen Bakery');
  await visitor.click('Show the commands');
  await visitor.heading('Waiting for the nodes to connect');
});

it('has a colleague, whose request the visitor approves, and who approves the visitor’s', async () => {
  await flip('A colleague approves your request');
  await visitor.sees('No request of yours waits.');
  await visitor.click('Back to the dashboard');
  await flip('A colleague asks for your approval');
  await visitor.click('Approve and start');
  await visitor.sees('approved');
  await look('approved');
  const umpire = api();
  const { items } = (await umpire.get('/v1/customers?name=Marlow Legal')).body;
  await umpire.post(`/v1/customers/${items[0].id}/waive-approvals`).send({}).expect(201);
  await flip('A colleague approves your request');
  await visitor.heading('approved');
});

it('takes a reboot lock through its states', async () => {
  await flip('A colleague takes the reboot lock for depot1');
  await visitor.sees('depot1 may be updated.');
  await look('lock');
  await flip('A colleague reboots depot1, and releases the lock');
  await visitor.sees('Umpire waits until depot1 has rebooted');
  await visitor.sees('depot1 had the reboot lock, and is back.');
});

it('has the auditor’s archive', async () => {
  const download = visitor.page.waitForEvent('download');
  await visitor.click('Get the auditor’s archive');
  expect(readFileSync(await (await download).path(), 'latin1')).toMatch(/^PK/);
  const path = await visitor.page.getByRole('link', { name: 'Get the auditor’s archive' }).getAttribute('href');
  await api()
    .delete(path!.replace(/\/file$/, ''))
    .set('If-Match', '*')
    .expect(204);
  await visitor.click('Get the auditor’s archive');
  await visitor.heading('That is not possible now');
  await visitor.click('Back to the dashboard');
});

it('records a short power cut with its real time', async () => {
  const cutAt = Date.now();
  await flip('Riverside Dental / practice: Cut the power of pve2');
  await visitor.sees('practice: pve2 is down');
  await flip('Riverside Dental / practice: Switch on pve2');
  const [{ id }] = (await api().get('/v1/clusters?name=practice')).body.items;
  const events = async () => (await api().get(`/v1/cluster-events?clusterId=${id}`).expect(200)).body.items;
  const ended = { kind: 'node_down', source: 'journal', to: expect.any(String) };
  await expect.poll(events, { timeout: 150_000, interval: 1_000 }).toMatchObject([ended]);
  const [{ cause, from, fromLatest }] = await events();
  expect(cause).toBe('crashed');
  expect(Date.parse(fromLatest ?? from)).toBeGreaterThan(cutAt - 2_000);
});

it('shows the incident and the guests of a node that has lost power, until it is back', async () => {
  await flip('Hansen Bakery / bakery: Cut the power of pve2');
  const incident = visitor.page.getByRole('link', { name: 'bakery: pve2 is down' });
  await incident.waitFor();
  await look('node-down');
  await incident.click();
  await visitor.sees('VM 103 (tills)');
  await visitor.sees('runs again on pve1');
  await look('incident');
  await flip('Hansen Bakery / bakery: Switch on pve2');
  await visitor.sees('6 clusters have the arbiter’s vote.');
});

it('has a summary that is marked as simulated', async () => {
  const path = await visitor.page.getByRole('link', { name: 'Read its summary' }).getAttribute('href');
  const input = await (await visitor.page.request.get(path!)).body();
  const text = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' });
  expect(text).toContain('(simulation)');
  expect(text).toContain('pve1 failed for 7 hours');
});

it('marks every other report too', async () => {
  const umpire = api();
  const [from, to] = [3, 0].map((days) => new Date(Date.now() - days * DAY_MS).toISOString());
  const customerId = (await umpire.get('/v1/customers')).body.items.at(-1).id;
  for (const kind of REPORT_KINDS)
    for (const format of ['json', 'csv', 'pdf']) {
      const path = await ask(umpire, { kind, format, customerId, from, to });
      await ended(umpire, path);
      const { bytes: input } = await fileOf(umpire, path);
      const text = format === 'pdf' ? execFileSync('pdftotext', ['-', '-'], { input }) : input;
      expect.soft(text.toString(), `${kind}.${format}`).toContain('(simulation)');
    }
});

it('takes the vote of a cluster away, and removes it', async () => {
  const env = { UMPIRE_URL: new URL(visitor.page.url()).origin, UMPIRE_TOKEN: /token=(\S+)/.exec(printed)![1]! };
  const umpire = (...args: string[]) =>
    promisify(execFile)(process.execPath, ['dist/umpire.cjs', ...args], { cwd: PROJECT, env });
  expect((await umpire('clusters')).stdout).toContain('campus');
  await umpire('remove', 'campus', '--offboard', '--yes');
  expect((await umpire('clusters')).stdout).not.toContain('campus');
});

it('leaves nothing behind', async () => {
  demo.kill('SIGINT');
  expect(await once(demo, 'close')).toEqual([0, null]);
  expect(readdirSync(home.path)).toEqual([]);
});
