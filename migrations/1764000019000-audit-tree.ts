import { hash } from 'node:crypto';
import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { GrowingTree } from '../src/audit/rules/growing-tree.ts';
import { canonicalJson, hashedOf, leafText } from '../src/audit/rules/leaf.ts';
import { instant } from '../src/kernel/time.ts';
import { id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const EVENTS = 'audit_events';
const SEQ = new TableColumn(number('seq'));
const LEAF_HASH = new TableColumn(word('leaf_hash'));

const TABLES = [
  new Table({
    name: 'audit_tree',
    columns: [
      key(word('key')),
      number('size'),
      number('recheck_from'),
      number('rechecked_at'),
      optional(text('damage')),
    ],
  }),
  new Table({ name: 'audit_nodes', columns: [key(number('tier')), key(number('position')), word('hash')] }),
  new Table({
    name: 'audit_log_key',
    columns: [key(word('key')), word('origin'), word('public_key'), text('sealed_private_key'), number('created_at')],
  }),
  new Table({
    name: 'audit_checkpoints',
    columns: [
      key(id('id')),
      number('size'),
      word('root_hash'),
      text('text'),
      number('created_at'),
      optional(number('filed_at')),
    ],
    indices: [uniqueIndexOn('size'), indexOn('filed_at')],
  }),
];

const AT_ONCE = 500;
const OF_ONE = 256;

interface OldEvent {
  readonly id: string;
  readonly at: number | string;
  readonly kind: string;
  readonly customer_id: string | null;
  readonly actor: string;
  readonly data: string;
}

const sha256 = (bytes: Uint8Array): Uint8Array => hash('sha256', bytes, 'buffer');
const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

/** Converts a statement's `?` placeholders to the current database's syntax. */
const words = (runner: QueryRunner, sql: string): string => {
  let count = 0;
  return runner.connection.options.type === 'postgres' ? sql.replace(/\?/g, () => `$${++count}`) : sql;
};

const dropIndexOn = async (runner: QueryRunner, ...columns: readonly string[]): Promise<void> => {
  const indices = (await runner.getTable(EVENTS))?.indices ?? [];
  const index = indices.find(({ columnNames }) => columnNames.join() === columns.join());
  if (index) await runner.dropIndex(EVENTS, index);
};

/** The audit log becomes a Merkle tree: existing events get their positions in id order. */
export class AuditTree1764000019000 implements MigrationInterface {
  name = 'AuditTree1764000019000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
    for (const column of [SEQ, LEAF_HASH]) await runner.addColumn(EVENTS, new TableColumn(optional(column)));
    const size = await this.place(runner);
    const insert = "INSERT INTO audit_tree (key, size, recheck_from, rechecked_at) VALUES ('this', ?, 0, 0)";
    await runner.query(words(runner, insert), [size]);
    for (const column of [SEQ, LEAF_HASH])
      await runner.changeColumn(EVENTS, new TableColumn(optional(column)), new TableColumn(column));
    await runner.createIndex(EVENTS, new TableIndex(uniqueIndexOn('seq')));
    // A customer's events are read by position.
    await dropIndexOn(runner, 'customer_id');
    await runner.createIndex(EVENTS, new TableIndex(indexOn('customer_id', 'seq')));
  }

  async down(runner: QueryRunner): Promise<void> {
    await dropIndexOn(runner, 'customer_id', 'seq');
    await runner.createIndex(EVENTS, new TableIndex(indexOn('customer_id')));
    await dropIndexOn(runner, 'seq');
    for (const column of ['leaf_hash', 'seq']) await runner.dropColumn(EVENTS, column);
    for (const { name } of TABLES.toReversed()) await runner.dropTable(name);
  }

  /** @returns how many events there are */
  private async place(runner: QueryRunner): Promise<number> {
    const tiers = new Tiers(runner);
    let seq = 0;
    for (let after = ''; ;) {
      const select = `SELECT id, at, kind, customer_id, actor, data FROM ${EVENTS} WHERE id > ? ORDER BY id LIMIT ${AT_ONCE}`;
      const events = (await runner.query(words(runner, select), [after])) as OldEvent[];
      for (const event of events) {
        await tiers.add(await this.placeOne(runner, event, seq));
        seq += 1;
      }
      if (events.length < AT_ONCE) return seq;
      after = events.at(-1)?.id ?? after;
    }
  }

  private async placeOne(runner: QueryRunner, event: OldEvent, seq: number): Promise<Uint8Array> {
    const [actor, data] = [event.actor, event.data].map((one) => canonicalJson(JSON.parse(one))) as [string, string];
    const { id, kind, customer_id: customerId } = event;
    const text = leafText({ seq, id, at: instant(Number(event.at)), kind, customerId, actor, data });
    const leaf = sha256(Buffer.from(hashedOf(text), 'utf8'));
    const update = `UPDATE ${EVENTS} SET seq = ?, leaf_hash = ?, actor = ?, data = ? WHERE id = ?`;
    await runner.query(words(runner, update), [seq, base64(leaf), actor, data, id]);
    return leaf;
  }
}

/** The hashes over 256, 65,536, … leaves, written as they become complete. */
class Tiers {
  private readonly open: GrowingTree[] = [];
  private readonly written: number[] = [];
  private readonly runner: QueryRunner;

  constructor(runner: QueryRunner) {
    this.runner = runner;
  }

  async add(leaf: Uint8Array, tier = 0): Promise<void> {
    const tree = (this.open[tier] ??= new GrowingTree(sha256));
    tree.add(leaf);
    if (tree.size < OF_ONE) return;
    const position = this.written[tier] ?? 0;
    this.open[tier] = new GrowingTree(sha256);
    this.written[tier] = position + 1;
    const insert = 'INSERT INTO audit_nodes (tier, position, hash) VALUES (?, ?, ?)';
    await this.runner.query(words(this.runner, insert), [tier + 1, position, base64(tree.root)]);
    await this.add(tree.root, tier + 1);
  }
}
