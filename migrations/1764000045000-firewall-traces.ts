import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text } from './schema-words.ts';

/** What the arbiter's firewall does with a node that cannot connect. */
export class FirewallTraces1764000045000 implements MigrationInterface {
  name = 'FirewallTraces1764000045000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('nodes', new TableColumn(optional(text('firewall_trace'))));
    // The checks of ports have changed. Alerts about open ports, and warnings about firewalls, should not wait for six hours.
    await runner.query(`UPDATE conformance_results SET next_at = 0 WHERE kind = 'arbiter'`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('nodes', 'firewall_trace');
  }
}
