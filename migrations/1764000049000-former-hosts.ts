import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { text } from './schema-words.ts';

const list = (name: string): TableColumn => new TableColumn({ ...text(name), default: `'[]'` });

/** The hosts that an instance had before, and the qnetds that a cluster depends on besides its recorded one. */
export class FormerHosts1764000049000 implements MigrationInterface {
  name = 'FormerHosts1764000049000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('qnetd_instances', list('former_hosts'));
    await runner.addColumn('clusters', list('dependencies'));
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('clusters', 'dependencies');
    await runner.dropColumn('qnetd_instances', 'former_hosts');
  }
}
