import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const SIGHTINGS = new Table({
  name: 'sightings',
  columns: [
    key(id('id')),
    word('cause_key'),
    optional(word('open_key')),
    optional(id('customer_id')),
    optional(id('cluster_id')),
    optional(id('arbiter_id')),
    optional(id('incident_id')),
    text('assessment'),
    text('timers'),
    text('alerts'),
    number('since'),
    optional(number('ended_at')),
    optional(number('held_until')),
    number('version'),
  ],
  indices: [uniqueIndexOn('open_key'), indexOn('customer_id'), indexOn('cluster_id'), indexOn('incident_id')],
});

/** The causes that each cluster and arbiter shows. The first round derives those of the open incidents from their alerts. */
export class Sightings1764000101500 implements MigrationInterface {
  name = 'Sightings1764000101500';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(SIGHTINGS.clone());
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(SIGHTINGS.name);
  }
}
