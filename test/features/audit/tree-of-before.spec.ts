/** @module-tag thorough */
import { join } from 'node:path';
import { DataSource, type DataSourceOptions } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { AuditTree1764000019000 } from '../../../migrations/1764000019000-audit-tree.ts';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { recomputed, storedEvents } from './recomputed.ts';

const EVENTS = 1_300;
const ACTOR = `{"kind": "token", "tokenId":"t","requestId":"r","remoteAddress":"::1"}`;

const idOf = (index: number): string => `01900000-0000-7000-8000-${String(index).padStart(12, '0')}`;

const guarantees = (open: (migrations: readonly (new () => unknown)[]) => Promise<DataSource>): void => {
  let source: DataSource;
  beforeAll(async () => {
    const before = MIGRATIONS.slice(0, MIGRATIONS.indexOf(AuditTree1764000019000));
    const old = await open(before);
    await old.runMigrations();
    // Not inserted in id order.
    for (let step = 0; step < EVENTS; step += 1) {
      const index = (step * 7) % EVENTS;
      const values = `'${idOf(index)}', ${index}, 'freeze.set', ${index % 2 === 0 ? 'NULL' : `'${idOf(0)}'`}`;
      await old.query(
        `INSERT INTO audit_events (id, at, kind, customer_id, actor, data) VALUES (${values}, '${ACTOR}', '{"reason" : "${index}", "b":1,"a":2}')`,
      );
    }
    await old.destroy();
    source = await open(MIGRATIONS);
    await source.runMigrations();
  });
  afterAll(() => source.destroy());

  it('orders them by id, and hashes them', async () => {
    expect((await storedEvents(source)).map(({ id }) => id)).toEqual(
      Array.from({ length: EVENTS }, (_, index) => idOf(index)),
    );
    const { size, wrong, tiers } = await recomputed(source);
    expect({ size, wrong }).toEqual({ size: EVENTS, wrong: [] });
    const [row] = await source.query<{ size: number | string }[]>('SELECT size FROM audit_tree');
    expect(Number(row?.size)).toBe(EVENTS);
    const nodes = await source.query<{ tier: number; position: number; hash: string }[]>('SELECT * FROM audit_nodes');
    expect(new Map(nodes.map(({ tier, position, hash }) => [`${tier} ${position}`, hash]))).toEqual(tiers);
    expect(tiers.size).toBe(5);
  });
};

const opened = (options: DataSourceOptions) => async (migrations: readonly (new () => unknown)[]) =>
  new DataSource({ ...options, entities: ENTITIES, migrations: migrations as never }).initialize();

describe('audit events that predate the tree, in SQLite', () => {
  const folder = directoryForAllTests();
  guarantees(opened({ type: 'better-sqlite3', database: join(folder, 'umpire.sqlite') }));
});

describe('audit events that predate the tree, in PostgreSQL', () => {
  onPostgres(() => {
    let url: string;
    const server = forAllTests(() => PostgresServer.start());
    beforeAll(() => {
      url = server.createDatabase();
    });
    guarantees((migrations) => opened({ type: 'postgres', url })(migrations));
  });
});
