import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional } from './schema-words.ts';

/** When a check of the whole audit log last ended without a fault. */
export class LastLogCheck1764000125000 implements MigrationInterface {
  name = 'LastLogCheck1764000125000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('audit_tree', new TableColumn(optional(number('intact_at'))));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('audit_tree', 'intact_at');
  }
}
