import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, word } from './schema-words.ts';

/** Lets a report say why it has reached nobody. Of earlier reports that is not known. */
export class UndeliveredReports1764000124100 implements MigrationInterface {
  name = 'UndeliveredReports1764000124100';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('reports', new TableColumn(optional(word('undelivered'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('reports', 'undelivered');
  }
}
