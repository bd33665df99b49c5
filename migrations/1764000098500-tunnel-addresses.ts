import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { number, optional, text } from './schema-words.ts';

const COLUMNS = [
  ['tunnels', optional(text('called_address'))],
  ['tunnels', optional(number('called_port'))],
  ['tunnels', optional(text('wanted_address'))],
  ['tunnels', optional(text('address_failure'))],
] as const;

/** Each tunnel records where its node calls the tunnel server, so that this address can change. */
export class TunnelAddresses1764000098500 implements MigrationInterface {
  name = 'TunnelAddresses1764000098500';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
  }
}
