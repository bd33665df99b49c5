import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text, word } from './schema-words.ts';

const COLUMNS = [
  ['qnetd_instances', { ...text('admit'), default: "'[]'" }],
  ['qnetd_instances', { ...text('service_addresses'), default: "'[]'" }],
  ['nodes', optional(word('way_in'))],
] as const;

/** Addresses other than nodes' that a port's firewall admits: those added by a user, NAT addresses, and the service's own. */
export class WhoIsLetIn1764000035000 implements MigrationInterface {
  name = 'WhoIsLetIn1764000035000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
  }
}
