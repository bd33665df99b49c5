import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { MailRecipient } from '../../../src/alerts/delivery/mail-recipient.entity.ts';
import { Webhook } from '../../../src/alerts/delivery/webhook.entity.ts';
import { Job } from '../../../src/changes/job.entity.ts';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { Repeat } from '../../../src/platform/clock/repeat.ts';
import { WatchRenewals } from '../../../src/renewal/watch-renewals.ts';
import { Report } from '../../../src/reports/report.entity.ts';
import { reportOptions } from '../../../src/reports/reports.schema.ts';
import { startWorld, type World } from '../access/world.ts';
import type { TestApp } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ask, ended } from '../reports/reports-app.ts';
import { HISTORY_TABLES } from './history-tables.ts';
import { readingPaths } from './requests.ts';
import { Statements } from './statements.ts';
import { wideReads } from './wide-reads.ts';

const filtersIn = (path: string): string[] => {
  const [route, query] = path.split('?');
  return [...new URLSearchParams(query).keys()].map((name) => `${route}?${name}`);
};

onEachDatabase('the history is read through indexes', (start) => {
  const statements = new Statements();
  let world: World;
  let app: TestApp;
  beforeAll(async () => {
    app = world = await startWorld(start);
  });
  afterAll(() => app.close());

  const expectIndexed = async (work: () => Promise<unknown>): Promise<void> => {
    const run = await statements.during(work);
    expect(run.filter(({ sql }) => HISTORY_TABLES.some((table) => sql.includes(table))).length).toBeGreaterThan(10);
    expect(await wideReads(app, run)).toEqual([]);
  };

  it('by every route, with its filters', async () => {
    const paths = await readingPaths(world);
    const answered = new Set<string>();
    await expectIndexed(async () => {
      for (const path of paths) {
        statements.causedBy(path);
        if ((await world.admin.get(path)).ok) for (const filter of filtersIn(path)) answered.add(filter);
        if (!path.includes('&')) await world.customers.admin.get(path);
      }
    });
    // A filter whose values are all refused runs no statement. Give it a valid one in requests.ts.
    expect([...new Set(paths.flatMap(filtersIn))].filter((filter) => !answered.has(filter))).toEqual([]);
  }, 300_000);

  it('and the test notices a statement that has none', async () => {
    const run = await statements.during(() => app.database.read.manager.findBy(Job, { direction: 'backward' }));
    expect(await wideReads(app, run)).toEqual([expect.stringContaining('Job.direction')]);
  });

  it('by the start, and by every sweep', async () => {
    // Without receivers, the alerts of the sweeps are sent nowhere.
    await world.database.write(async ({ manager }) => {
      for (const receivers of [Webhook, MailRecipient]) await manager.deleteAll(receivers);
    });
    await world.stop();
    vi.restoreAllMocks();
    const started = vi.spyOn(Repeat.prototype, 'start');
    const { config, clock, ssh } = world;
    await expectIndexed(async () => {
      statements.causedBy('the start');
      app = await start({ config, clock, dataDirectory: config.dataDirectory, login: ssh.answer });
      statements.causedBy('a sweep');
      clock.advance(2 * DAY_MS);
      for (const sweep of started.mock.contexts as Repeat[]) await sweep.again();
      await app.umpire.app.get(WatchRenewals, { strict: false }).pass();
    });
    expect(started.mock.contexts.length).toBeGreaterThan(15);
  });

  it('by every kind of report', async () => {
    const period = { from: iso(plus(app.clock.now(), -30 * DAY_MS)), to: iso(app.clock.now()) };
    await expectIndexed(async () => {
      for (const kind of reportOptions.kind.options)
        for (const customerId of [world.ours.customerId, undefined]) {
          statements.causedBy(`the report ${kind}`);
          const report = await ask(app.admin, { kind, format: 'json', customerId, ...period });
          expect(await ended(app.admin, report)).toMatchObject({ state: 'done' });
        }
    });
  });

  it('by an erasure', async () => {
    const customerId = await app.customer('Former');
    await app.database.write(async ({ manager }) => {
      await manager.update(Job, { id: world.theirs.jobId }, { customerId });
      await manager.update(Report, { id: world.theirs.reportId }, { customerId });
    });
    statements.causedBy('an erasure');
    await expectIndexed(() =>
      app.admin.post(`/v1/customers/${customerId}/erasure`).send({ name: 'Former' }).expect(200),
    );
  });

  it('by the jobs of a cluster', async () => {
    await app.close();
    const jobs = await startJobsApp({ start });
    app = jobs;
    statements.causedBy('a job');
    await expectIndexed(async () => {
      for (const request of [() => jobs.onboard(), () => jobs.rotate(), () => jobs.offboard()])
        expect(await jobs.ended(await request())).toMatchObject({ state: 'done' });
      await jobs.admin.delete(`/v1/clusters/${jobs.clusterId}`).set('If-Match', '*').expect(204);
    });
  });
});
