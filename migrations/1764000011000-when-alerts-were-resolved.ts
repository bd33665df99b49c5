import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn } from './schema-words.ts';

const RESOLVED = indexOn('resolved_at');

/** Old alerts are looked up every minute for deletion. */
export class WhenAlertsWereResolved1764000011000 implements MigrationInterface {
  name = 'WhenAlertsWereResolved1764000011000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createIndex('alerts', new TableIndex(RESOLVED));
  }

  async down(runner: QueryRunner): Promise<void> {
    const table = await runner.getTable('alerts');
    const index = table?.indices.find(({ columnNames }) => columnNames.join() === RESOLVED.columnNames.join());
    if (index) await runner.dropIndex('alerts', index);
  }
}
