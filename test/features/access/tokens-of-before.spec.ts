import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { Access1764000020000 } from '../../../migrations/1764000020000-access.ts';
import { MIGRATIONS } from '../../../migrations/migrations.ts';

it('tokens created before lineage was recorded descend from the first admin token', async () => {
  const before = MIGRATIONS.slice(0, MIGRATIONS.indexOf(Access1764000020000));
  const source = new DataSource({ type: 'better-sqlite3', database: ':memory:', migrations: before });
  await source.initialize();
  await source.runMigrations();
  const values = ['boot', 'issued'].map((origin) => `('${origin}', 'n', '${origin}', '["admin"]', '${origin}', 1, 0)`);
  await source.query(
    `INSERT INTO tokens (id, name, secret_hash, scopes, origin, version, created_at) VALUES ${values.join()}`,
  );
  await new Access1764000020000().up(source.createQueryRunner());
  expect(await source.query('SELECT id, lineage FROM tokens ORDER BY id')).toEqual([
    { id: 'boot', lineage: '[]' },
    { id: 'issued', lineage: '["boot"]' },
  ]);
  await source.destroy();
});
