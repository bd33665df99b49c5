/** @module-tag thorough */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Job, TranscriptEntry } from '../../../src/changes/engine/records/job.entity.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { DAY_MS, iso, plus, type Instant } from '../../../src/kernel/time.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { closeVotePorts } from '../failover/closed-ports.ts';
import { readJson } from './reports-app.ts';

const CUSTOMERS = 1_500;
const CLUSTERS = 2 * CUSTOMERS;
const DAYS = 365;
const PROOFS = CUSTOMERS * DAYS;

/** The first year, which has the most jobs: every cluster is onboarded and renewed twice, and each customer's qnetd has two jobs. */
const JOBS = { onboard: CLUSTERS, rotate: 2 * CLUSTERS, rotateServer: 2 * CUSTOMERS } as const;
const ALL_JOBS = JOBS.onboard + JOBS.rotate + JOBS.rotateServer;

const INSERT_PROOFS = `WITH RECURSIVE numbers(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${PROOFS})
  INSERT INTO proofs (arbiter_id, at, id, instance_id, kind, outcome, has_job)
  SELECT ?, ? + n / ${CUSTOMERS} * ${DAY_MS} + n % ${CUSTOMERS}, n, n % ${CUSTOMERS}, 'prove-arbiter', 'passed', FALSE FROM numbers`;

let app: JobsApp;
let from: Instant;
let to: Instant;
let sessions = 0;

/** Spreads copies of a job over the year, with one command for each of its hosts. */
const repeat = (id: string, count: number): Promise<void> =>
  app.database.write(async (tx) => {
    const job = await tx.manager.findOneByOrFail(Job, { id });
    const commands = await tx.manager.findBy(TranscriptEntry, { jobId: id });
    const onEachHost = [...new Map(commands.map((command) => [command.host, command])).values()];
    for (let index = 0; index < count; index += 1) {
      const jobId = randomUUIDv7();
      const at = plus(from, Math.floor((index * DAYS * DAY_MS) / count));
      await insertRows(tx, Job, { ...job, id: jobId, createdAt: at, startedAt: at, endedAt: at });
      const copies = onEachHost.map((command) => ({ ...command, id: randomUUIDv7(), jobId, startedAt: at }));
      await insertRows(tx, TranscriptEntry, ...copies);
    }
    sessions += count * onEachHost.length;
  });

beforeAll(async () => {
  closeVotePorts();
  app = await startJobsApp();
  vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
  from = plus(app.clock.now(), -(DAYS + 1) * DAY_MS);
  to = plus(from, DAYS * DAY_MS);
  const ids = new Map<string, number>();
  for (const kind of ['onboard', 'rotate', 'rotateServer'] as const) {
    const { id, state } = await app.ended(await app[kind]());
    expect(state).toBe('done');
    ids.set(id, JOBS[kind]);
  }
  for (const [id, count] of ids) await repeat(id, count);
  await app.database.write((tx) => tx.manager.query(INSERT_PROOFS, [app.arbiterId, from]));
});
afterAll(async () => {
  await app.close();
  vi.restoreAllMocks();
});

it.each(['access', 'changes'])('the %s report holds a year of 1,500 customers', async (kind) => {
  const { tables, notes } = await readJson(app.admin, { kind, from: iso(from), to: iso(to) });
  expect(tables['jobs']).toHaveLength(ALL_JOBS);
  expect(tables['sessions']?.length).toBe(kind === 'access' ? sessions : undefined);
  expect(notes[0]).toMatch(/^north: 547,500 of 547,500 proofs passed/);
});
