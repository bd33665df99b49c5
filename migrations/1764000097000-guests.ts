import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const EVIDENCE = new Table({
  name: 'guest_evidence',
  columns: [key(id('cluster_id')), id('customer_id'), text('evidence')],
});

const STATES = new Table({
  name: 'guest_states',
  columns: [
    key(id('cluster_id')),
    id('customer_id'),
    optional(number('read_at')),
    number('tried_at'),
    number('due_at'),
    optional(word('problem')),
    text('figures'),
    optional(text('tally')),
    text('not_needed'),
    text('lapses'),
    text('down'),
    optional(number('followed_since')),
    optional(number('evaluate_at')),
  ],
  indices: [indexOn('evaluate_at')],
});

/** What is known about the guests of each cluster, and what has become of them after the failure of a node. */
export class Guests1764000097000 implements MigrationInterface {
  name = 'Guests1764000097000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of [EVIDENCE, STATES]) await runner.createTable(table.clone());
    // TypeORM would copy the whole history to add a column on SQLite.
    await runner.query('ALTER TABLE cluster_events ADD COLUMN guests text');
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('ALTER TABLE cluster_events DROP COLUMN guests');
    for (const table of [STATES, EVIDENCE]) await runner.dropTable(table.name);
  }
}
