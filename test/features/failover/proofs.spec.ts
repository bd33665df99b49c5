import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Proofs1764000072000 } from '../../../migrations/1764000072000-proofs.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { RequestJob } from '../../../src/changes/engine/plan/request-job.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { Proof } from '../../../src/changes/engine/proofs/proof.entity.ts';
import { isOnlyTest } from '../../../src/changes/rules/jobs/proof.ts';
import { RoutineVoteProof } from '../../../src/changes/proofs/routine-vote-proof.ts';
import { RunTests } from '../../../src/failover/run-tests.ts';
import { theServiceAsCaller } from '../../../src/kernel/caller.ts';
import { DAY_MS, iso, MINUTE_MS } from '../../../src/kernel/time.ts';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { User } from '../../cli/user.ts';
import { onEachEarlierDatabase } from '../access/earlier-data.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { told } from '../fake-cluster.ts';
import { created, eventually, jobsOnRecord, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { refusing } from '../fake-hosts.ts';
import { readJson } from '../reports/reports-app.ts';
import { DOWN, sourcesOf } from '../votes/sources.ts';
import { closeVotePorts } from './closed-ports.ts';

interface ShownProof {
  readonly id: string;
  readonly outcome: string;
  readonly cause: string | null;
  readonly jobId: string | null;
  readonly serial: string | null;
}

onEachDatabase('The nightly proof', (start) => {
  let app: JobsApp;
  beforeEach(async () => {
    app = await startJobsApp({ start, app: { config: { arbiterTestsCron: '17 3 * * *' } } });
    app.hosts.before('renew-settings.sh', () => told(''));
    closeVotePorts();
  });
  afterEach(async () => {
    await app.close();
    vi.restoreAllMocks();
  });

  const part = <T>(type: new (...args: never[]) => T): T => app.umpire.app.get(type, { strict: false });
  const get = async (path: string) => (await app.admin.get(path).expect(200)).body;
  const proofs = async (): Promise<ShownProof[]> => (await get(`/v1/arbiters/${app.arbiterId}/proofs`)).items;
  const decideSplits = (decide = () => Promise.resolve({ winner: 1 })): void =>
    void vi.spyOn(part(RoutineVoteProof), 'withSerial').mockReturnValue({ name: 'prove-vote', do: decide, undo: null });
  const runDue = async (): Promise<void> => {
    await app.tick('test-arbiters');
    await part(RunTests).ended();
  };
  const night = async (): Promise<void> => {
    app.clock.advance(DAY_MS);
    await runDue();
  };
  const recorded = (jobId: string) =>
    eventually(
      () => get(`/v1/arbiters/${app.arbiterId}/tests`),
      ({ instances }) => instances[0].proof?.jobId === jobId,
    );
  /** Waits until there are this many proofs, and the result of the latest is recorded. Its row can appear after the round. */
  const latestJob = async (count = 1) => {
    const [latest] = await eventually(proofs, (rows) => rows.length >= count);
    const id = latest?.id ?? '';
    await recorded(id);
    return app.job(id);
  };

  it('is one row if it passes, and is summed up in the audit log and in reports (invariants 16, 22)', async () => {
    decideSplits();
    const from = iso(app.clock.now());
    const announced: number[] = [];
    app.hosts.before('renew-settings.sh', async () => {
      announced.push((await get('/v1/audit/events?kind=proofs.started')).items.length);
      return told('');
    });
    await runDue();
    expect(await proofs()).toEqual([]);
    await night();
    await night();
    await runDue();
    expect(announced).toEqual([1, 2]);
    const [second, first] = await proofs();
    expect([first, second]).toMatchObject(Array.from({ length: 2 }, () => ({ outcome: 'passed', jobId: null })));
    expect([await jobsOnRecord(app), await app.database.read.manager.count(Certificate)]).toEqual([0, 0]);
    expect((await get('/v1/audit/events?kind=proofs.ended')).items[0].data).toMatchObject({
      ...{ total: 1, passed: 1, commands: 2 },
      serialsSha256: sha256(`${second?.serial}\n`),
    });
    expect(await get(`/v1/arbiters/${app.arbiterId}/tests`)).toMatchObject({
      proofs: { passedCount: 2, total: 2 },
      instances: [{ proof: { passed: true, jobId: null } }],
    });
    const { nextCursor } = await get(`/v1/arbiters/${app.arbiterId}/proofs?limit=1`);
    const rest = await get(`/v1/arbiters/${app.arbiterId}/proofs?limit=1&cursor=${nextCursor}`);
    expect(rest).toMatchObject({ items: [{ id: first?.id }], nextCursor: null });
    await app.admin.get(`/v1/arbiters/${app.arbiterId}/proofs?cursor=nonsense`).expect(400);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await user.run('proofs', 'north')).toMatchObject({
      out: expect.stringMatching(/CUSTOMER\npassed\s+arbiter\s+5403/),
      err: expect.stringContaining('2 of 2 proofs passed in 365 days'),
    });
    app.clock.advance(1_000);
    const { notes } = await readJson(app.admin, { kind: 'access', from, to: iso(app.clock.now()) });
    expect(notes[0]).toMatch(/^north: 2 of 2 proofs passed/);
  });

  it('waits for a freeze, and keeps everything if it fails (invariant 29)', async () => {
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    await night();
    expect(await proofs()).toEqual([]);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await runDue();
    const job = await latestJob();
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'qnetd_refused' } });
    expect((await get(`/v1/jobs/${job.id}/transcript`)).items[0]).toMatchObject({ step: 'renew-settings' });
    await runDue();
    expect(await proofs()).toMatchObject([{ outcome: 'failed', cause: 'qnetd_refused', jobId: job.id }]);
  });

  it('waits for a qnetd that is restarting, but not for one that stays down', async () => {
    decideSplits();
    const { saying, keep } = sourcesOf(() => app);
    await app.ended(await app.onboard());
    await app.tick('read-after-job');
    app.clock.advance(DAY_MS);
    await keep(await saying('arbiter', (outputs) => ({ ...outputs, clients: DOWN, status: DOWN })));
    await runDue();
    expect(await proofs()).toEqual([]);
    app.clock.advance(5 * MINUTE_MS);
    await runDue();
    expect(await proofs()).toHaveLength(1);
  });

  it('keeps a warning as a job only the first time', async () => {
    decideSplits();
    app.hosts.before('renew-settings.sh', () => refusing('run_not_written'));
    await night();
    const job = await latestJob();
    await night();
    const warned = { outcome: 'passed', cause: 'run_not_written' };
    expect(await proofs()).toMatchObject([
      { ...warned, jobId: null },
      { ...warned, jobId: job.id },
    ]);
  });

  it('is left out of lists and reports if it passed as a job, unless a person asked', async () => {
    const from = iso(app.clock.now());
    const asked = await created(app.admin, '/v1/jobs', { kind: 'prove-arbiter', arbiterId: app.arbiterId }, 202);
    await app.ended(asked);
    // A result that is recorded after the clock has moved would count as that night's.
    await recorded(asked);
    await app.database.write((tx) => tx.manager.update(Job, { id: asked }, { state: 'done' }));
    await night();
    const failed = await latestJob(2);
    const passed = randomUUIDv7();
    const scheduled = { kind: 'prove-arbiter', arbiterId: app.arbiterId, options: {}, dryRun: false } as const;
    await part(RequestJob).run(theServiceAsCaller(passed), scheduled);
    await app.ended(passed);
    await app.database.write((tx) => tx.manager.update(Job, { id: passed }, { state: 'done' }));
    expect((await get('/v1/jobs')).items).toHaveLength(3);
    expect((await get('/v1/jobs?scheduledTests=hide')).items).toMatchObject([{ id: failed.id }, { id: asked }]);
    app.clock.advance(1_000);
    const { summary } = await readJson(app.admin, { kind: 'access', from, to: iso(app.clock.now()) });
    expect(summary).toMatchObject({ jobs: 2, sessions: 2 });
  });

  it('holds the lease of its qnetd, does not delay other checks, and is repeated after an interruption (invariant 6)', async () => {
    const split = Promise.withResolvers<{ winner: number }>();
    decideSplits(() => split.promise);
    app.clock.advance(DAY_MS);
    await app.tick('test-arbiters');
    await eventually(proofs, (rows) => rows.length > 0);
    await app.tick('test-arbiters');
    const id = await created(app.admin, '/v1/jobs', { kind: 'prove-arbiter', arbiterId: app.arbiterId }, 202);
    expect(await app.job(id)).toMatchObject({ state: 'queued' });
    await app.admin.post(`/v1/jobs/${id}/cancel`).expect(202);
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    split.resolve({ winner: 1 });
    await part(RunTests).ended();
    expect(await proofs()).toMatchObject([{ outcome: 'unfinished' }]);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await runDue();
    expect((await proofs()).map(({ outcome }) => outcome).toSorted()).toEqual(['passed', 'unfinished']);
  });
});

it('a job that gives the standby a new copy is more than a test', () => {
  expect(isOnlyTest('sync-standby', [{ name: 'try-instance' }])).toBe(true);
  expect(isOnlyTest('sync-standby', [{ name: 'try-instance' }, { name: 'record-standby' }])).toBe(false);
  expect(isOnlyTest('rotate', [])).toBe(false);
});

onEachEarlierDatabase('Proofs that ran as jobs', (upgrade) => {
  it('begin the history of proofs, and stay jobs', async () => {
    const finding = JSON.stringify({ code: 'qnetd_refused', message: 'It said \0.' });
    const jobs = [
      { kind: 'prove-arbiter', state: 'done', finding: null },
      { kind: 'sync-standby', state: 'undone', finding },
      { kind: 'prove-arbiter', state: 'cancelled', finding: null },
      { kind: 'rotate', state: 'done', finding: null },
    ].map((job) => ({ ...job, id: randomUUIDv7() }));
    const at = Date.parse('2026-11-21T03:17:00Z');
    const common = { arbiter_id: randomUUIDv7(), options: '{}', direction: 'forward', plan: '{}', version: 1 };
    const app = await upgrade(Proofs1764000072000, async (insert) => {
      for (const job of jobs)
        await insert('jobs', { ...job, ...common, cancel_requested: false, created_at: at, planned_at: at });
    });
    onTestFinished(() => app.close());
    const { manager } = app.database.read;
    expect(await manager.find(Proof, { order: { id: 'ASC' } })).toMatchObject([
      { id: jobs[0]?.id, at, kind: 'prove-arbiter', outcome: 'passed', cause: null, hasJob: true },
      { id: jobs[1]?.id, at, kind: 'sync-standby', outcome: 'failed', cause: 'qnetd_refused', hasJob: true },
    ]);
    expect(await jobsOnRecord(app)).toBe(jobs.length);
  });
});
