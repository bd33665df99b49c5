import { afterEach, expect, it, describe } from 'vitest';
import { setTimeout as wait } from 'node:timers/promises';
import { iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { updateRow } from '../../../src/platform/database/rows.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { Pace, ReportFailure, type ReportSource } from '../../../src/reports/report-source.ts';
import { Report, ReportPart } from '../../../src/reports/report.entity.ts';
import { ReportsStore } from '../../../src/reports/reports.store.ts';
import { startApp, type TestApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { eventually } from '../changes/jobs-app.ts';
import { ask, ended, fileOf, instead, PATH, shown } from './reports-app.ts';

const CHANGES = { kind: 'changes', format: 'csv', from: '2026-11-01T00:00:00Z', to: '2026-11-02T00:00:00Z' };

/** Runs until it is aborted. */
const forEver: ReportSource['gather'] = async ({ pace }) => {
  for (;;) {
    await wait(20);
    await pace.between();
  }
};

onEachDatabase('a running report', (start) => {
  let app: TestApp;
  afterEach(() => app.close());

  it('is taken over by another run when its lease ends', async () => {
    app = await start();
    const back = instead(app, () => Promise.reject(new Error('the disk is full')));
    const path = await ask(app.admin, CHANGES);
    await eventually(
      () => app.database.read.manager.findOneByOrFail(Report, { id: path.slice(PATH.length + 1) }),
      ({ attempts, state }) => attempts === 1 && state === 'running',
    );
    back();
    const { id } = await shown(app.admin, path);
    // Simulates a process that was killed while it created the report.
    const dead = { run: randomUUIDv7(), dueAt: plus(app.clock.now(), MINUTE_MS), state: 'running' as const };
    await app.database.write((tx) => updateRow(tx, Report, { id }, dead));
    await app.tick('reports');
    expect(await shown(app.admin, path)).toMatchObject({ state: 'running' });
    app.clock.advance(MINUTE_MS);
    await app.tick('reports');
    expect(await ended(app.admin, path)).toMatchObject({ state: 'done' });
    await fileOf(app.admin, path);
  });

  it('fails after three failed runs', async () => {
    app = await start();
    instead(app, () => Promise.reject(new Error('the disk is full')));
    const path = await ask(app.admin, CHANGES);
    await eventually(
      () => app.tick('reports').then(() => shown(app.admin, path)),
      ({ state }) => state === 'failed',
    );
    expect(await ended(app.admin, path)).toMatchObject({ state: 'failed', finding: { code: 'report_gave_up' } });
    const { body } = await app.admin.get(`${path}/file`).expect(409);
    expect(body).toMatchObject({ code: 'report_failed', findings: [{ code: 'report_gave_up' }] });
  });

  it('about one customer does not wait for one about the fleet', async () => {
    app = await start();
    instead(app, forEver);
    const ofFleet = await ask(app.admin, CHANGES);
    await expect.poll(() => shown(app.admin, ofFleet)).toMatchObject({ state: 'running' });
    const path = await ask(app.admin, { ...CHANGES, kind: 'access', customerId: await app.customer('Acme') });
    expect(await ended(app.admin, path)).toMatchObject({ state: 'done' });
    expect(await shown(app.admin, ofFleet)).toMatchObject({ state: 'running' });
  });

  it('fails at once if it is too large', async () => {
    app = await start();
    instead(app, () => {
      new Pace(new AbortController().signal).take(100_001);
      return Promise.reject(new Error('it was not noticed'));
    });
    const path = await ask(app.admin, CHANGES);
    expect(await ended(app.admin, path)).toMatchObject({ state: 'failed', finding: { code: 'report_too_large' } });
  });

  it('stops when it is deleted', async () => {
    app = await start();
    let goOn = (): void => undefined;
    instead(app, async () => {
      await new Promise<void>((resolve) => (goOn = resolve));
      throw new ReportFailure({ code: 'report_too_large', severity: 'error', subject: '', message: '', params: {} });
    });
    const path = await ask(app.admin, CHANGES);
    await eventually(
      () => shown(app.admin, path),
      ({ state }) => state === 'running',
    );
    await app.admin.get(`${path}/file`).expect(409);
    await app.admin.delete(path).set('If-Match', '*').expect(204);
    goOn();
    await wait(200);
    await app.admin.get(path).expect(404);
  });

  it('leaves no parts when it is deleted while its file is being saved', async () => {
    app = await start();
    const rows = Array.from({ length: 5_000 }, () => ['x'.repeat(100)]);
    const columns = [{ key: 'text', kind: 'text', title: 'Text', width: 1 }] as const;
    const table = { key: 'long', title: 'Long', about: '', empty: '', columns, rows };
    instead(app, () => Promise.resolve({ summary: [], chart: null, tables: [table], notes: [] }));
    const store = app.umpire.app.get(ReportsStore, { strict: false });
    const keepParts = store.keepParts.bind(store);
    store.keepParts = async (tx, parts) => {
      await keepParts(tx, parts);
      for (const report of await tx.manager.find(Report)) await store.delete(tx, report);
    };
    const died = Promise.withResolvers<void>();
    store.end = () => {
      died.resolve();
      return Promise.reject(new Error('killed'));
    };
    await ask(app.admin, CHANGES);
    await died.promise;
    expect(await app.database.read.manager.count(ReportPart)).toBe(0);
  });

  it('is one of at most fifty unfinished reports', async () => {
    app = await start();
    const from = iso(plus(app.clock.now(), -MINUTE_MS));
    instead(app, forEver);
    const body = { ...CHANGES, from, to: iso(app.clock.now()) };
    for (let asked = 0; asked < 50; asked += 1) await ask(app.admin, body);
    const { body: problem } = await app.admin.post(PATH).send(body).expect(409);
    expect(problem).toMatchObject({ code: 'too_many_reports' });
    const ids = (await app.database.read.manager.find(Report, { select: { id: true } })).map(({ id }) => id);
    await app.database.write(async (tx) => {
      await tx.manager.delete(Report, ids);
    });
  });
});

describe('a restart', () => {
  const underWay = async (app: TestApp): Promise<string> => {
    instead(app, forEver);
    const path = await ask(app.admin, CHANGES);
    await eventually(
      () => shown(app.admin, path),
      ({ state }) => state === 'running',
    );
    return path;
  };
  const madeAfter = async (first: TestApp, path: string): Promise<void> => {
    const second = await startApp({ dataDirectory: first.config.dataDirectory, clock: first.clock });
    try {
      expect(await ended(second.admin, path)).toMatchObject({ state: 'done' });
    } finally {
      await second.close();
    }
  };

  it('continues an interrupted report, which does not count as a failure', async () => {
    const first = await startApp();
    const path = await underWay(first);
    await first.stop();
    await madeAfter(first, path);
  });

  it('continues the report of a killed process at once', async () => {
    const first = await startApp();
    const path = await underWay(first);
    const id = path.slice(PATH.length + 1);
    await first.stop();
    const between = await startApp({ dataDirectory: first.config.dataDirectory, clock: first.clock });
    await ended(between.admin, path);
    const killed = { state: 'running' as const, run: randomUUIDv7(), dueAt: plus(first.clock.now(), 2 * MINUTE_MS) };
    await between.database.write((tx) => updateRow(tx, Report, { id }, killed));
    await between.stop();
    await madeAfter(first, path);
  });
});
