import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, number } from './schema-words.ts';

const SHARED = new Table({ name: 'audit_shared_events', columns: [key(id('customer_id')), key(number('seq'))] });

/** Which customers used an arbiter or a key at the time of an earlier event is not known, so only those for all customers are added. */
const FOR_ALL = `INSERT INTO audit_shared_events (customer_id, seq)
  SELECT c.id, e.seq FROM audit_events e JOIN customers c ON c.created_at <= e.at
  WHERE e.customer_id IS NULL AND (
    e.kind IN ('token.created', 'token.rotated', 'token.revoked', 'signer.added', 'signer.removed', 'routine-scripts.signed',
      'access-window.opened', 'access-window.closed', 'alert-rule.set', 'alert-rule.reset', 'renewal-policy.set',
      'renewal-policy.reset', 'freeze.set', 'freeze.released', 'restore.noticed')
    OR (e.kind LIKE 'rotation-schedule.%' AND e.data LIKE '%"arbiterId":null%'))`;

/** The provider's events that concern a customer. */
export class SharedEvents1764000123000 implements MigrationInterface {
  name = 'SharedEvents1764000123000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(SHARED);
    await runner.query(FOR_ALL);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(SHARED.name);
  }
}
