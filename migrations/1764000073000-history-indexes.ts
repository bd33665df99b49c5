import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';

const index = (table: string, name: string, columnNames: string[], where?: string) => ({
  table,
  options: { name: `${table}_${name}`, columnNames, where },
});

const optional = (table: string, name: string, columnNames: [string, string]) =>
  index(table, name, columnNames, `${columnNames[0]} <> ''`);

const DELIVERED = `state NOT IN ('reserved', 'discarded')`;

const INDEXES = [
  optional('audit_events', 'by_kind', ['kind', 'at']),
  index('audit_events', 'of_tokens', ['id'], `actor LIKE '%"tokenId":%'`),
  index('jobs', 'by_arbiter', ['arbiter_id', 'id']),
  optional('jobs', 'by_kind', ['kind', 'id']),
  index('jobs', 'by_end', ['ended_at', 'created_at']),
  index('alerts', 'by_arbiter', ['arbiter_id', 'id']),
  optional('alerts', 'by_rule', ['rule', 'id']),
  optional('alerts', 'by_severity', ['severity', 'id']),
  index('incidents', 'by_cluster', ['cluster_id']),
  optional('incidents', 'by_arbiter', ['arbiter_id', 'id']),
  optional('certificates', 'by_state', ['state', 'id']),
  optional('certificates', 'by_arbiter', ['arbiter_id', 'id']),
  index('certificates', 'of_servers', ['id'], `purpose = 'server'`),
  index('certificates', 'by_creation', ['created_at'], DELIVERED),
  index('certificates', 'expiring', ['not_after', 'id'], `expired_at IS NULL AND ${DELIVERED}`),
  index('certificates', 'by_end', ['not_after', 'id']),
  index('certificates', 'expired', ['expired_at'], 'expired_at IS NOT NULL'),
  index('certificates', 'by_job', ['job_id']),
  index('certificates', 'by_fingerprint', ['sha256']),
  index('notices', 'by_customer', ['customer_id']),
  index('campaign_members', 'by_customer', ['customer_id']),
];

/** The indexes on these columns alone, which longer ones replace. */
const REPLACED = [
  { table: 'jobs', column: 'arbiter_id' },
  { table: 'alerts', column: 'arbiter_id' },
  { table: 'certificates', column: 'not_after' },
];

/** Indexes for the lists and sweeps that read the whole history. */
export class HistoryIndexes1764000073000 implements MigrationInterface {
  name = 'HistoryIndexes1764000073000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { table, column } of REPLACED) {
      const replaced = (await runner.getTable(table))?.indices.find((one) => one.columnNames.join() === column);
      if (replaced) await runner.dropIndex(table, replaced);
    }
    for (const { table, options } of INDEXES) await runner.createIndex(table, new TableIndex(options));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { table, options } of INDEXES) await runner.dropIndex(table, options.name);
    for (const { table, column } of REPLACED)
      await runner.createIndex(table, new TableIndex({ columnNames: [column] }));
  }
}
