import { beforeEach, describe, expect, it } from 'vitest';
import * as fc from 'fast-check';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import type { Database } from '../../../../src/platform/database/database.ts';
import { changeRows, eachRow } from '../../../../src/platform/database/each-row.ts';
import { insertRows, rowsWhere, rowWhere } from '../../../../src/platform/database/rows.ts';
import { findPage, type Page } from '../../../../src/platform/database/page.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../postgres-server.ts';
import { Note, openTestDatabase, type TestDatabase } from './open-test-database.ts';

/** In creation order: within one millisecond, RFC 9562 ids are unordered. */
const newIds = (howMany: number): string[] => Array.from({ length: howMany }, () => randomUUIDv7()).sort();

const insert = (database: Database, id: string) => database.write((tx) => tx.manager.insert(Note, { id, words: '' }));

/** Reads all pages, and runs an action between them. */
const walk = async (database: Database, limit: number, between: () => Promise<unknown>): Promise<string[]> => {
  const seen: string[] = [];
  let after: string | null = null;
  do {
    const page: Page<Note> = await findPage(database.read.manager, Note, {}, { limit, after });
    seen.push(...page.items.map(({ id }) => id));
    after = page.next;
    await between();
  } while (after !== null);
  return seen;
};

const guarantees = (open: () => Promise<TestDatabase>): void => {
  const opened = forAllTests(open);
  beforeEach(() => opened.database.write((tx) => tx.manager.clear(Note)));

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

  it('returns every row once, newest first, for any page size', async () => {
    const ids = newIds(23);
    for (const id of ids) await insert(opened.database, id);
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 30 }), async (limit) => {
        expect(await walk(opened.database, limit, () => Promise.resolve())).toEqual(ids.toReversed());
      }),
      { numRuns: 30 },
    );
  });

  it('rows inserted while paging neither hide nor repeat existing ones', async () => {
    const ids = newIds(10);
    for (const id of ids) await insert(opened.database, id);
    const seen = await walk(opened.database, 3, () => insert(opened.database, randomUUIDv7()));
    expect(seen.filter((id) => ids.includes(id))).toEqual(ids.toReversed());
  });

  it('rows deleted while paging hide no others', async () => {
    const ids = newIds(9);
    for (const id of ids) await insert(opened.database, id);
    const newestFirst = ids.toReversed();
    // Deletes the row that the cursor points to.
    let pages = 0;
    const seen = await walk(opened.database, 3, async () => {
      pages += 1;
      if (pages === 1) await opened.database.write((tx) => tx.manager.delete(Note, { id: newestFirst[2] ?? '' }));
    });
    expect(seen).toEqual(newestFirst);
  });

  it('marks the last page, even if it is full or empty', async () => {
    const first = () => findPage(opened.database.read.manager, Note, {}, { limit: 2, after: null });
    expect(await first()).toEqual({ items: [], next: null });
    await insert(opened.database, randomUUIDv7());
    await insert(opened.database, randomUUIDv7());
    expect((await first()).next).toBeNull();
    await insert(opened.database, randomUUIDv7());
    expect((await first()).next).not.toBeNull();
  });
};

describe('many rows in SQLite', () => guarantees(() => openTestDatabase(null)));

describe('many rows in PostgreSQL', () => {
  onPostgres(() => {
    const server = forAllTests(() => PostgresServer.start());
    guarantees(() => openTestDatabase(server.createDatabase()));
  });
});
