import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, inject, it, onTestFinished } from 'vitest';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import { FORMER_STEPS } from '../../../src/changes/engine/step.ts';
import { MigrationRefused, openDatabase } from '../../../src/platform/database/open-database.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';

const JOB = '01900000-0000-7000-8000-000000000001';
const OLD_TIMER = JSON.stringify({ restore: { device: 'returns' } });
const FIRST_SCHEMA = MIGRATIONS.slice(0, 1);

const guarantees = (newDatabase: () => string | null): void => {
  /** A database of the first release, with one job. */
  const withJob = async (state: string, step: string, input = '{}') => {
    const place = { url: newDatabase(), dataDirectory: mkdtempSync(join(tmpdir(), 'umpire-test-')), entities: [] };
    onTestFinished(() => rmSync(place.dataDirectory, { recursive: true }));
    const run = async (migrations: typeof FIRST_SCHEMA, statement: string): Promise<unknown[]> => {
      const database = await openDatabase({ ...place, migrations });
      return database.write<unknown[]>(({ manager }) => manager.query(statement)).finally(() => database.close());
    };
    const asBefore = (statement: string) => run(FIRST_SCHEMA, statement);
    await asBefore(
      `INSERT INTO jobs (id, kind, arbiter_id, options, state, direction, plan, cancel_requested, version, created_at, planned_at)
       VALUES ('${JOB}', 'move', '${JOB}', '{}', '${state}', 'forward', '{}', false, 1, 0, 0)`,
    );
    await asBefore(
      `INSERT INTO job_steps (job_id, position, stage, name, subject, input, state, attempts)
       VALUES ('${JOB}', 0, 0, '${step}', 'duo', '${input}', 'done', 1)`,
    );
    return { asBefore, upgrade: () => run(MIGRATIONS, 'SELECT name FROM job_steps') };
  };

  it.each([
    ...[...FORMER_STEPS.keys()].map((step) => ['frozen', step, '{}']),
    ['queued', 'hand-over', '{}'],
    ['running', 'guard-config', OLD_TIMER],
  ])('is refused before any migration for a %s job with %s, until that has ended', async (state, step, input) => {
    const { asBefore, upgrade } = await withJob(state, step, input);
    const refusal: unknown = await upgrade().catch((thrown: unknown) => thrown);
    expect(refusal).toBeInstanceOf(MigrationRefused);
    expect(String(refusal)).toMatch(new RegExp(`${JOB}  move, ${state}\n[^]*umpire jobs --state frozen`));
    expect(await asBefore('SELECT name FROM migrations')).toHaveLength(1);

    await asBefore("UPDATE jobs SET state = 'undone'");
    expect(await upgrade()).toEqual([{ name: step }]);
  });

  it('goes ahead with an unfinished job that this version can continue', async () => {
    const { upgrade } = await withJob('frozen', 'guard-config', JSON.stringify({ restore: { device: 'stops' } }));
    expect(await upgrade()).toEqual([{ name: 'guard-config' }]);
  });
};

describe('an upgrade of SQLite', () => guarantees(() => null));

describe('an upgrade of PostgreSQL', () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    afterAll(() => server.dropCreatedDatabases());
    guarantees(() => server.createDatabase());
  });
});
