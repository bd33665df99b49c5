import type Sqlite from 'better-sqlite3';
import type { StoredEvent } from '../../../src/audit/audit.store.ts';
import { leafOf } from '../../../src/audit/export-rows.ts';
import { GrowingTree } from '../../../src/audit/rules/growing-tree.ts';
import { hashedOf } from '../../../src/audit/rules/leaf.ts';
import { sha256Base64, sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import type { Chance } from './seeded.ts';

export interface TamperedRows {
  readonly kind: string;
  /** The first entry that was tampered with. */
  readonly entry: number;
  /** Whether the exact entry must be named, not just a range around it. */
  readonly isExact: boolean;
}
type Outcome = Omit<TamperedRows, 'kind'>;
type Database = Sqlite.Database;

const sizeOf = (database: Database): number =>
  (database.prepare('SELECT COUNT(*) AS n FROM audit_events').get() as { n: number }).n;
const anEntry = (database: Database, chance: Chance): number => chance.below(sizeOf(database));
const eventAt = (database: Database, seq: number): StoredEvent =>
  database.prepare('SELECT * FROM audit_events WHERE seq = ?').get(seq) as StoredEvent;
const eventsFrom = (database: Database, from: number, to: number): StoredEvent[] =>
  database.prepare('SELECT * FROM audit_events WHERE seq >= ? AND seq < ? ORDER BY seq').all(from, to) as StoredEvent[];

/** Recomputes the leaf hashes from this position on. */
const rehash = (database: Database, from: number, to = sizeOf(database)): void => {
  const update = database.prepare('UPDATE audit_events SET leaf_hash = ? WHERE seq = ?');
  for (const event of eventsFrom(database, from, to)) update.run(sha256Base64(hashedOf(leafOf(event))), event.seq);
};

/** Recomputes the hashes over each 256 entries. */
const renode = (database: Database): void => {
  database.exec('DELETE FROM audit_nodes');
  for (let position = 0; (position + 1) * 256 <= sizeOf(database); position += 1) {
    const tree = new GrowingTree(sha256Bytes);
    for (const { leaf_hash: hash } of eventsFrom(database, position * 256, (position + 1) * 256))
      tree.add(Buffer.from(hash, 'base64'));
    database.prepare('INSERT INTO audit_nodes VALUES (1, ?, ?)').run(position, tree.root.toBase64());
  }
};

const shift = (database: Database, from: number, by: number): void => {
  database.prepare('UPDATE audit_events SET seq = -1 - seq WHERE seq >= ?').run(from);
  database.prepare('UPDATE audit_events SET seq = -1 - seq + ? WHERE seq < 0').run(by);
};

/** Changes one character of a text. */
const spoiled = (text: string, chance: Chance): string => {
  const at = chance.below(text.length);
  const other = String.fromCharCode(33 + ((text.charCodeAt(at) + 1 + chance.below(90)) % 93));
  return text[at] === other ? spoiled(text, chance) : text.slice(0, at) + other + text.slice(at + 1);
};

const COLUMNS = ['id', 'at', 'kind', 'customer_id', 'actor', 'data', 'leaf_hash'] as const;

const changeField = (database: Database, chance: Chance): number => {
  const seq = anEntry(database, chance);
  const column = chance.of(COLUMNS);
  const value = eventAt(database, seq)[column];
  const other =
    typeof value === 'number'
      ? value + 1 + chance.below(1_000)
      : value === null
        ? randomUUIDv7()
        : spoiled(value, chance);
  database.prepare(`UPDATE audit_events SET ${column} = ? WHERE seq = ?`).run(other, seq);
  return seq;
};

const changeData = (database: Database, chance: Chance): number => {
  const seq = anEntry(database, chance);
  database.prepare(`UPDATE audit_events SET data = '{"reason":"nothing happened"}' WHERE seq = ?`).run(seq);
  return seq;
};

const remove = (database: Database, chance: Chance): number => {
  const seq = anEntry(database, chance);
  database.prepare('DELETE FROM audit_events WHERE seq = ?').run(seq);
  return seq;
};

const insert = (database: Database, seq: number): void => {
  const { at, kind, customer_id: customer, actor, data, leaf_hash: hash } = eventAt(database, seq);
  shift(database, seq, 1);
  database
    .prepare(
      'INSERT INTO audit_events (id, at, kind, customer_id, actor, data, seq, leaf_hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
    )
    .run(randomUUIDv7(), at, kind, customer, actor, data, seq, hash);
};

const exchange = (database: Database, chance: Chance): number => {
  const seq = chance.below(sizeOf(database) - 1);
  const other = seq + 1 + chance.below(sizeOf(database) - seq - 1);
  for (const [from, to] of [
    [seq, -1],
    [other, seq],
    [-1, other],
  ])
    database.prepare('UPDATE audit_events SET seq = ? WHERE seq = ?').run(to, from);
  return seq;
};

const truncate = (database: Database, chance: Chance): number => {
  const seq = anEntry(database, chance);
  database.prepare('DELETE FROM audit_events WHERE seq >= ?').run(seq);
  return seq;
};

const exact = (entry: number): Outcome => ({ entry, isExact: true });
const around = (entry: number): Outcome => ({ entry, isExact: false });

const KINDS: Readonly<Record<string, (database: Database, chance: Chance) => Outcome>> = {
  'another character of a field': (database, chance) => exact(changeField(database, chance)),
  'a row rewritten': (database, chance) => exact(changeData(database, chance)),
  'a row rewritten with its hash': (database, chance) => {
    const seq = changeData(database, chance);
    rehash(database, seq, seq + 1);
    return around(seq);
  },
  'a row rewritten with all hashes': (database, chance) => {
    const seq = changeData(database, chance);
    rehash(database, seq, seq + 1);
    renode(database);
    return around(seq);
  },
  'a row deleted': (database, chance) => exact(remove(database, chance)),
  'a row deleted, the others moved up, with all hashes and the size': (database, chance) => {
    const seq = remove(database, chance);
    shift(database, seq + 1, -1);
    rehash(database, seq);
    renode(database);
    database.prepare('UPDATE audit_tree SET size = ?').run(sizeOf(database));
    return around(seq);
  },
  'a row put in between': (database, chance) => {
    const seq = anEntry(database, chance);
    insert(database, seq);
    return exact(seq);
  },
  'a row put in between with all hashes': (database, chance) => {
    const seq = anEntry(database, chance);
    insert(database, seq);
    rehash(database, seq);
    renode(database);
    return around(seq);
  },
  'two rows exchanged': (database, chance) => exact(exchange(database, chance)),
  'the newest rows deleted': (database, chance) => {
    const seq = truncate(database, chance);
    return around(seq);
  },
  'the newest rows deleted, and all that tells of them': (database, chance) => {
    const seq = truncate(database, chance);
    database.prepare('DELETE FROM audit_checkpoints WHERE size > ?').run(seq);
    renode(database);
    database.prepare('UPDATE audit_tree SET size = ?').run(seq);
    return around(seq);
  },
  'a hash over 256 rows changed': (database, chance) => {
    const { position, hash } = chance.of(
      database.prepare('SELECT position, hash FROM audit_nodes').all() as { position: number; hash: string }[],
    );
    database.prepare('UPDATE audit_nodes SET hash = ? WHERE position = ?').run(spoiled(hash, chance), position);
    return around(position * 256 + chance.below(256));
  },
  'a checkpoint changed, or an older one in its place': (database, chance) => {
    const all = database.prepare('SELECT id, size, text, root_hash FROM audit_checkpoints ORDER BY size').all() as {
      readonly id: string;
      readonly size: number;
      readonly text: string;
      readonly root_hash: string;
    }[];
    const [oldest] = all;
    const { id, size, text, root_hash: root } = chance.of(all);
    const change = (column: string, value: string) =>
      database.prepare(`UPDATE audit_checkpoints SET ${column} = ? WHERE id = ?`).run(value, id);
    const how = chance.below(3);
    if (how === 0 || size === oldest?.size) change('text', spoiled(text, chance));
    else if (how === 1) change('root_hash', spoiled(root, chance));
    else change('text', oldest?.text ?? '');
    return exact(size);
  },
};

/** Tampers with the audit tables in one of thirteen ways. */
export const tamperWithRows = (database: Database, chance: Chance): TamperedRows => {
  const kind = chance.of(Object.keys(KINDS));
  const tamper = KINDS[kind];
  if (!tamper) throw new Error(kind);
  return { kind, ...tamper(database, chance) };
};
