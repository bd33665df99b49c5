import { Table, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, optional, text } from './schema-words.ts';

const ARCHIVES = new Table({
  name: 'job_archives',
  columns: [key(id('job_id')), text('events'), text('transcript'), optional(text('shared_outputs'))],
});

const FIRST_EVENTS = { name: 'job_events_first', columnNames: ['at'], where: 'sequence = 1' };

/** The compressed records of old jobs. The service moves them there in the background. */
export class JobArchives1764000074000 implements MigrationInterface {
  name = 'JobArchives1764000074000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(ARCHIVES.clone());
    await runner.createIndex('job_events', new TableIndex(FIRST_EVENTS));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex('job_events', FIRST_EVENTS.name);
    await runner.dropTable(ARCHIVES.name);
  }
}
