/** @module-tag chromium */
/** @module-tag viewers */
import { execFile, execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempDisposableSync, readdirSync } from 'node:fs';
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

const flip = async (label: string): Promise<void> => {
  await visitor.page.getByLabel('Power').selectOption({ label });
  await visitor.click('Do it');
};

it('says first that its hosts are simulated, and how to get real ones', async () => {
  expect(printed).toMatch(/^This is the real Umpire on simulated hosts\. For real ones, /);
  await visitor.sees('6 clusters have the arbiter’s vote.');
  await look('overview');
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
  await visitor.sees('7 clusters have the arbiter’s vote.');
});

it('has a summary that is marked as simulated', async () => {
  const path = await visitor.page.getByRole('link', { name: 'Read its summary' }).getAttribute('href');
  const input = await (await visitor.page.request.get(path!)).body();
  const text = execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' });
  expect(text).toContain('(simulation)');
  expect(text).toContain('pve1 failed for 7 hours');
});

it('marks every other report too', async () => {
  const umpire = agent(new URL(visitor.page.url()).origin).auth(/token=(\S+)/.exec(printed)![1]!, { type: 'bearer' });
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
