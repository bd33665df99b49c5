import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'renewal_policies',
    columns: [
      key(word('kind')),
      key(word('whose')),
      optional(id('customer_id')),
      number('validity_minutes'),
      optional(number('renew_before_minutes')),
      number('version'),
      number('updated_at'),
    ],
  }),
  new Table({
    name: 'rotation_schedules',
    columns: [
      key(id('id')),
      optional(id('customer_id')),
      optional(id('cluster_id')),
      optional(id('arbiter_id')),
      text('reason'),
      word('cron'),
      word('time_zone'),
      number('duration_minutes'),
      number('version'),
      number('created_at'),
    ],
    indices: [indexOn('customer_id'), indexOn('cluster_id'), indexOn('arbiter_id')],
  }),
  new Table({
    name: 'renewals',
    columns: [
      key(id('id')),
      word('kind'),
      optional(id('customer_id')),
      id('arbiter_id'),
      word('state'),
      optional(word('reason')),
      optional(number('since')),
      optional(number('due_at')),
      optional(text('message')),
      text('serials'),
      number('due_count'),
      number('rank'),
      optional(number('ends_at')),
      optional(number('last_call_at')),
      number('window_ms'),
      optional(word('waits_for')),
      optional(number('ready_at')),
      number('look_at'),
      number('failures'),
      optional(number('held_until')),
      optional(text('essence')),
      optional(id('job_id')),
      optional(number('asked_at')),
      optional(text('finding')),
      number('version'),
      number('updated_at'),
    ],
    indices: [indexOn('customer_id'), indexOn('arbiter_id'), indexOn('look_at'), indexOn('ready_at')],
  }),
];

const CA_COLUMNS = [optional(number('retiring_at')), optional(number('distrusted_at'))];

/** Renewal policies, rotation schedules and planned rotations. */
export class Renewal1764000013000 implements MigrationInterface {
  name = 'Renewal1764000013000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
    for (const column of CA_COLUMNS) await runner.addColumn('certificate_authorities', new TableColumn(column));
    await runner.createIndex('certificates', new TableIndex(indexOn('revoked_at')));
  }

  async down(runner: QueryRunner): Promise<void> {
    const table = await runner.getTable('certificates');
    const index = table?.indices.find(({ columnNames }) => columnNames.join() === 'revoked_at');
    if (index) await runner.dropIndex('certificates', index);
    for (const { name } of CA_COLUMNS.toReversed()) await runner.dropColumn('certificate_authorities', name);
    for (const table of TABLES.toReversed()) await runner.dropTable(table.name);
  }
}
