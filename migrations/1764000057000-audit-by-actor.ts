import { TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';

const BY_A_PERSON = `actor LIKE '%"kind":"token"%' AND actor NOT LIKE '%"campaignId":%'`;
const BY_A_JOB = `actor LIKE '{"jobId":%'`;

const INDEXES = [
  { name: 'audit_events_of_people', columnNames: ['id'], where: BY_A_PERSON },
  { name: 'audit_events_of_people_by_customer', columnNames: ['customer_id', 'id'], where: BY_A_PERSON },
  { name: 'audit_events_of_jobs', columnNames: ['actor', 'id'], where: BY_A_JOB },
];

/** Finds the few events of people among the many of the service, and the events of one job. */
export class AuditByActor1764000057000 implements MigrationInterface {
  name = 'AuditByActor1764000057000';

  async up(runner: QueryRunner): Promise<void> {
    for (const index of INDEXES) await runner.createIndex('audit_events', new TableIndex(index));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const { name } of INDEXES) await runner.dropIndex('audit_events', name);
  }
}
