import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { changeRows, eachRow } from '../../../../src/platform/database/each-row.ts';
import { rowsWhere, rowWhere } from '../../../../src/platform/database/entity-rows.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { onPostgres, PostgresServer } from '../postgres-server.ts';
import { Note, openTestDatabase, type TestDatabase } from './open-test-database.ts';

const guarantees = (open: () => Promise<TestDatabase>): void => {
  let opened: TestDatabase;
  beforeAll(async () => {
    opened = await open();
  });
  beforeEach(() => opened.database.write((tx) => tx.manager.clear(Note)));
  afterAll(() => opened[Symbol.asyncDispose]());

  const notes = (count: number, words: string): Note[] =>
    Array.from({ length: count }, () => ({ id: randomUUIDv7(), words }));

  it('inserts thousands of rows at once, as when one arbiter affects a thousand clusters', async () => {
    const rows = notes(2_500, 'x');
    await opened.database.write((tx) => insertRows(tx, Note, ...rows));
    expect(await opened.database.read.manager.count(Note)).toBe(rows.length);
  });

  it('bulk and single statements change the expected rows', async () => {
    const rows = notes(30, 'x');
    const changed = await opened.database.write(async (tx) => {
      await eachRow(
        tx,
        'INSERT INTO notes (id, words) VALUES (?, ?)',
        rows.map(({ id, words }) => [id, words]),
      );
      const one = await changeRows(tx, 'UPDATE notes SET words = ? WHERE id = ?', ['y', rows[0]?.id ?? '']);
      const others = await changeRows(tx, 'UPDATE notes SET words = ? WHERE words = ?', ['z', 'x']);
      return [one, others, await changeRows(tx, 'UPDATE notes SET words = ? WHERE words = ?', ['z', 'x'])];
    });
    expect(changed).toEqual([1, 29, 0]);
  });

  it('finds rows by a value or by a list of values, and none by an empty list or a missing value', async () => {
    const rows = ['a', 'b', 'c'].map((words) => ({ id: randomUUIDv7(), words }));
    await opened.database.write((tx) => insertRows(tx, Note, ...rows));
    const { read } = opened.database;
    const id = rows[0]?.id;
    expect(await rowWhere(read, Note, { id })).toEqual(rows[0]);
    expect(await rowWhere(read, Note, { id, words: 'b' })).toBeNull();
    expect(await rowsWhere(read, Note, { words: ['b', 'c', 'd'] }, 'ORDER BY words')).toEqual(rows.slice(1));
    expect(await rowsWhere(read, Note, { words: [] })).toEqual([]);
    expect(await rowsWhere(read, Note, { id: undefined })).toEqual([]);
  });
};

describe('many rows in SQLite', () => guarantees(() => openTestDatabase(null)));

describe('many rows in PostgreSQL', () => {
  onPostgres(() => {
    let server: PostgresServer;
    beforeAll(async () => {
      server = await PostgresServer.start();
    });
    afterAll(() => server.stop());
    guarantees(() => openTestDatabase(server.createDatabase()));
  });
});
