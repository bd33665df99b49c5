import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const RESULTS = new Table({
  name: 'conformance_results',
  columns: [
    key(id('subject_id')),
    word('kind'),
    optional(id('customer_id')),
    id('arbiter_id'),
    word('state'),
    number('failed'),
    number('unseen'),
    text('checks'),
    number('checked_at'),
    number('next_at'),
    optional(number('evaluate_at')),
  ],
  indices: [indexOn('evaluate_at'), indexOn('customer_id')],
});

/** The latest conformance result of each cluster and arbiter, per rule. */
export class Conformance1764000022000 implements MigrationInterface {
  name = 'Conformance1764000022000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(RESULTS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(RESULTS.name);
  }
}
