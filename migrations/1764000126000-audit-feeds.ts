import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number } from './schema-words.ts';

/** How much of the audit log each webhook has received. */
export class AuditFeeds1764000126000 implements MigrationInterface {
  name = 'AuditFeeds1764000126000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('webhooks', new TableColumn({ ...number('next_audit_seq'), default: '0' }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('webhooks', 'next_audit_seq');
  }
}
