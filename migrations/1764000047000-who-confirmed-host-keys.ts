import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag } from './schema-words.ts';

/** Marks the host keys that only a customer has confirmed. Existing keys stay trusted, so that no host stops being watched. */
export class WhoConfirmedHostKeys1764000047000 implements MigrationInterface {
  name = 'WhoConfirmedHostKeys1764000047000';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn('host_keys', new TableColumn({ ...flag('by_customer'), default: no }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('host_keys', 'by_customer');
  }
}
