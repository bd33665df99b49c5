import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, unique, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'campaigns',
    columns: [
      key(id('id')),
      word('kind'),
      optional(id('customer_id')),
      text('reason'),
      text('pace'),
      text('options'),
      optional(text('asked_by')),
      word('state'),
      optional(text('stopped_because')),
      number('losses_since'),
      number('version'),
      number('created_at'),
      optional(number('ended_at')),
    ],
    indices: [indexOn('customer_id'), indexOn('state')],
  }),
  new Table({
    name: 'campaign_members',
    columns: [
      key(id('id')),
      id('campaign_id'),
      optional(id('customer_id')),
      id('cluster_id'),
      id('arbiter_id'),
      number('wave'),
      word('state'),
      optional(id('job_id')),
      optional(text('finding')),
      optional(number('not_before')),
      optional(number('begun_at')),
      optional(number('ended_at')),
    ],
    uniques: [unique('campaign_id', 'cluster_id')],
    indices: [indexOn('state')],
  }),
];

/** Changes to many clusters, in waves. */
export class Campaigns1764000016000 implements MigrationInterface {
  name = 'Campaigns1764000016000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES.toReversed()) await runner.dropTable(table.name);
  }
}
