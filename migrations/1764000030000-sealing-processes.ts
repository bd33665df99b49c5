import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number, text, word } from './schema-words.ts';

const PROCESSES = new Table({
  name: 'sealing_processes',
  columns: [key(id('id')), word('host'), text('key_ids'), number('seen_at')],
});

/** The key-encryption keys held by each process that shares the database. */
export class SealingProcesses1764000030000 implements MigrationInterface {
  name = 'SealingProcesses1764000030000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(PROCESSES);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(PROCESSES.name);
  }
}
