import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag } from './schema-words.ts';

/** Whether new customers get a credential. Nothing stored shows that anybody has asked for that, so none is shared. */
export class SharedCredentials1764000118000 implements MigrationInterface {
  name = 'SharedCredentials1764000118000';

  async up(runner: QueryRunner): Promise<void> {
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn('ssh_credentials', new TableColumn({ ...flag('is_shared'), default: no }));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('ssh_credentials', 'is_shared');
  }
}
