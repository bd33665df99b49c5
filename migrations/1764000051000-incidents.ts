import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const INCIDENTS = new Table({
  name: 'incidents',
  columns: [
    key(id('id')),
    word('cause_key'),
    optional(word('open_key')),
    word('state'),
    word('severity'),
    text('assessment'),
    optional(id('customer_id')),
    optional(id('cluster_id')),
    optional(id('arbiter_id')),
    number('since'),
    number('opened_at'),
    number('changed_at'),
    optional(number('cleared_at')),
    optional(number('resolved_at')),
    optional(word('resolution')),
    optional(text('notified')),
    optional(number('update_sent_at')),
    text('notified_customer_ids'),
    optional(text('ticket')),
    optional(text('taken_by')),
    optional(number('taken_at')),
    optional(text('note')),
    optional(number('muted_until')),
    number('version'),
  ],
  indices: [
    indexOn('state', 'id'),
    indexOn('cause_key'),
    uniqueIndexOn('open_key'),
    indexOn('customer_id'),
    indexOn('resolved_at'),
  ],
});

/** Alerts that are open now were sent to pagers and ticket systems by themselves, and have to be closed there. */
export class Incidents1764000051000 implements MigrationInterface {
  name = 'Incidents1764000051000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(INCIDENTS);
    await runner.addColumns('alerts', [
      new TableColumn(optional(id('incident_id'))),
      new TableColumn(optional(flag('predates_incidents'))),
    ]);
    await runner.createIndex('alerts', new TableIndex(indexOn('incident_id')));
    await runner.query(`UPDATE alerts SET predates_incidents = TRUE WHERE state = 'open'`);
    await runner.addColumn('mail_recipients', new TableColumn(optional(word('language'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('mail_recipients', 'language');
    const alerts = await runner.getTable('alerts');
    const index = alerts?.indices.find(({ columnNames }) => columnNames.join() === 'incident_id');
    if (index) await runner.dropIndex('alerts', index);
    await runner.dropColumns('alerts', ['incident_id', 'predates_incidents']);
    await runner.dropTable(INCIDENTS.name);
  }
}
