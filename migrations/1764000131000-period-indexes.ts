import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';

const INDEXES = [
  ['alerts', 'begin', 'since'],
  ['approvals', 'begin', 'asked_at'],
  ['audit_checkpoints', 'begin', 'created_at'],
  ['campaigns', 'begin', 'created_at'],
  ['campaigns', 'end', 'ended_at'],
  ['incidents', 'begin', 'since'],
  ['maintenance_windows', 'begin', 'from_at'],
  ['reports', 'begin', 'from_at'],
  ['reports', 'end', 'to_at'],
] as const;

/** Indexes for the lists that can be asked for a period. */
export class PeriodIndexes1764000131000 implements MigrationInterface {
  name = 'PeriodIndexes1764000131000';

  async up(runner: QueryRunner): Promise<void> {
    for (const [table, edge, column] of INDEXES)
      await runner.createIndex(table, new TableIndex({ name: `${table}_by_${edge}`, columnNames: [column] }));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [table, edge] of INDEXES) await runner.dropIndex(table, `${table}_by_${edge}`);
  }
}
