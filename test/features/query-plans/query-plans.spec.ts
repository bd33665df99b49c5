/** @module-tag thorough */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { SendToMailbox } from '../../../src/delivery/send-to-mailbox.ts';
import { SendToWebhook } from '../../../src/delivery/send-to-webhook.ts';
import { JobArchive } from '../../../src/changes/engine/archive/job-archive.entity.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { Report } from '../../../src/reports/report.entity.ts';
import { reportOptions } from '../../../src/reports/reports.schema.ts';
import { startWorld, type World } from '../access/world.ts';
import type { TestApp } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { closeVotePorts } from '../failover/closed-ports.ts';
import { loopsOf } from '../manual-loops.ts';
import { ask, ended } from '../reports/reports-app.ts';
import { HISTORY_TABLES } from './history-tables.ts';
import { laterPage, readingPaths, WRITING_ROUTES } from './requests.ts';
import { Statements } from './statements.ts';
import { wideReads } from './wide-reads.ts';

const filtersIn = (path: string): string[] => {
  const [route, query] = path.split('?');
  return [...new URLSearchParams(query).keys()].map((name) => `${route}?${name}`);
};

/** Notices are delivered as far as the database can tell, and no port of a host is dialled. */
const sendNothing = (): void => {
  const delivered = { status: 200, answer: '', finding: null, retryAfterMs: null, retry: 'later' } as const;
  for (const { prototype } of [SendToWebhook, SendToMailbox]) vi.spyOn(prototype, 'run').mockResolvedValue(delivered);
  closeVotePorts();
};

onEachDatabase('the history is read through indexes', (start) => {
  const statements = new Statements();
  let world: World;
  let app: TestApp;
  beforeAll(async () => {
    app = world = await startWorld(start);
  });
  afterAll(async () => {
    await app.close();
    vi.restoreAllMocks();
  });

  const expectIndexed = async (work: () => Promise<unknown>): Promise<void> => {
    const run = await statements.during(work);
    expect(run.filter(({ sql }) => HISTORY_TABLES.some((table) => sql.includes(table))).length).toBeGreaterThan(10);
    expect(await wideReads(app, run)).toEqual([]);
  };

  const sweepAfter = async (days: number): Promise<void> => {
    app.clock.advance(days * DAY_MS);
    await app.tick(...loopsOf(app.config));
  };

  it('by every route, with its filters', async () => {
    const paths = await readingPaths(world);
    const answered = new Set<string>();
    await expectIndexed(async () => {
      for (const path of paths) {
        statements.causedBy(path);
        const { ok, body } = await world.admin.get(path);
        if (ok) for (const filter of filtersIn(path)) answered.add(filter);
        if (path.includes('&')) continue;
        await world.customers.admin.get(path);
        if (ok && 'nextCursor' in body) await world.admin.get(laterPage(path, world));
      }
    });
    // A filter whose values are all refused runs no statement. Give it a valid one in requests.ts.
    expect([...new Set(paths.flatMap(filtersIn))].filter((filter) => !answered.has(filter))).toEqual([]);
  }, 300_000);

  it('and the test notices a statement that has none', async () => {
    const run = await statements.during(() => app.database.read.manager.findBy(Job, { direction: 'backward' }));
    expect(await wideReads(app, run)).toEqual([expect.stringContaining('jobs.direction')]);
  });

  it('by every route that writes', async () => {
    sendNothing();
    await expectIndexed(async () => {
      for (const { method, name, row } of WRITING_ROUTES) {
        statements.causedBy(name);
        const agent = row.needs === 'agent' ? world.nodeAgent : world.admin;
        const { status } = await agent[method](row.at(world.ours)).set('If-Match', '*').send(row.body?.(world.ours));
        expect(status, name).toBeLessThan(500);
      }
    });
  });

  it('by the start, and by every sweep', async () => {
    await world.stop();
    vi.restoreAllMocks();
    sendNothing();
    const { config, clock, ssh } = world;
    await expectIndexed(async () => {
      statements.causedBy('the start');
      app = await start({ config, clock, dataDirectory: config.dataDirectory, login: ssh.answer });
      statements.causedBy('a sweep');
      await sweepAfter(2);
    });
    expect(loopsOf(app.config).length).toBeGreaterThan(15);
  });

  it('by every kind of report', async () => {
    const period = { from: iso(plus(app.clock.now(), -30 * DAY_MS)), to: iso(app.clock.now()) };
    await expectIndexed(async () => {
      for (const kind of reportOptions.kind.options)
        for (const customerId of [world.ours.customerId, undefined]) {
          statements.causedBy(`the report ${kind}`);
          const format = kind === 'audit' ? 'zip' : 'json';
          const report = await ask(app.admin, { kind, format, customerId, ...period });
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

  it('by the jobs of a cluster, and by a nightly proof', async () => {
    await app.close();
    const jobs = await startJobsApp({ start, app: { config: { arbiterTestsCron: '17 3 * * *' } } });
    app = jobs;
    await expectIndexed(async () => {
      statements.causedBy('a job');
      for (const request of [() => jobs.onboard(), () => jobs.rotate(), () => jobs.offboard()]) {
        expect(await jobs.ended(await request())).toMatchObject({ state: 'done' });
        await jobs.tick('sweep-jobs', 'look-at-nodes', 'look-at-arbiter', 'evaluate-alerts', 'watch-renewals');
      }
      await jobs.admin.post(`/v1/clusters/${jobs.clusterId}/removal`).expect(200);
      statements.causedBy('a proof');
      await sweepAfter(1);
      const proofs = async () => (await jobs.admin.get(`/v1/arbiters/${jobs.arbiterId}/proofs`)).body.items;
      await expect.poll(proofs).toMatchObject([{ outcome: 'failed' }]);
    });
  });

  it('by the sweeps that archive and delete what is old', async () => {
    statements.causedBy('a sweep of old rows');
    await expectIndexed(async () => {
      for (const days of [40, 2_000]) await sweepAfter(days);
    });
    expect(await app.database.read.manager.count(JobArchive)).toBeGreaterThan(0);
  });
});
