import { Table, TableColumn, TableUnique, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const ROLLOVERS = new Table({
  name: 'rollovers',
  columns: [
    key(id('id')),
    id('instance_id'),
    id('arbiter_id'),
    id('from_ca_id'),
    id('to_ca_id'),
    word('phase'),
    number('phase_since'),
    optional(number('over_since')),
    number('rest_ms'),
    word('clients'),
    text('waits_for'),
  ],
  indices: [indexOn('instance_id')],
});

const ISSUING = new TableColumn(optional(number('issuing_since')));
const PHASE = new TableColumn({ ...word('phase'), default: "'rotation'" });
const MEMBERS = 'campaign_members';

const uniqueOver = (...columnNames: string[]) => new TableUnique({ columnNames });

/** CA rollovers. Existing CAs are marked as issuing, and existing campaigns as rotations. */
export class CaRollover1764000017000 implements MigrationInterface {
  name = 'CaRollover1764000017000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(ROLLOVERS);
    await runner.addColumn('certificate_authorities', ISSUING);
    await runner.query('UPDATE certificate_authorities SET issuing_since = created_at');
    await runner.addColumn(MEMBERS, PHASE);
    await runner.changeColumn(MEMBERS, PHASE, new TableColumn(word('phase')));
    await runner.changeColumn(MEMBERS, new TableColumn(id('cluster_id')), new TableColumn(optional(id('cluster_id'))));
    await this.replaceUnique(runner, ['campaign_id', 'phase', 'cluster_id']);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`DELETE FROM ${MEMBERS} WHERE phase <> 'rotation'`);
    await runner.query("DELETE FROM campaigns WHERE kind <> 'rotation'");
    await this.replaceUnique(runner, ['campaign_id', 'cluster_id']);
    await runner.changeColumn(MEMBERS, new TableColumn(optional(id('cluster_id'))), new TableColumn(id('cluster_id')));
    await runner.dropColumn(MEMBERS, 'phase');
    await runner.dropColumn('certificate_authorities', 'issuing_since');
    await runner.dropTable('rollovers');
  }

  private async replaceUnique(runner: QueryRunner, columnNames: string[]): Promise<void> {
    const before = (await runner.getTable(MEMBERS))?.uniques[0];
    if (before) await runner.dropUniqueConstraint(MEMBERS, before);
    await runner.createUniqueConstraint(MEMBERS, uniqueOver(...columnNames));
  }
}
