import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';

const INDEXES = [
  { table: 'campaigns', name: 'campaigns_open', columnNames: ['losses_since'], where: 'ended_at IS NULL' },
  { table: 'approvals', name: 'approvals_undecided', columnNames: ['expires_at'], where: 'decided_at IS NULL' },
  { table: 'tickets', name: 'tickets_by_customer', columnNames: ['customer_id'] },
  { table: 'revoked_tokens', name: 'revoked_tokens_by_customer', columnNames: ['customer_id'] },
  { table: 'reports', name: 'reports_by_kind', columnNames: ['kind', 'id'], where: `kind <> ''` },
  { table: 'reports', name: 'reports_by_state', columnNames: ['state', 'id'], where: `state <> ''` },
  { table: 'reports', name: 'reports_by_schedule', columnNames: ['schedule_id', 'id'] },
];

/** Indexes for the sweeps of campaigns and approvals, for erasure, and for the list of reports. */
export class SweepIndexes1764000075000 implements MigrationInterface {
  name = 'SweepIndexes1764000075000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, ...options } of INDEXES) await runner.createIndex(table, new TableIndex(options));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { table, name } of INDEXES) await runner.dropIndex(table, name);
  }
}
