import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, holds, id, indexOn, key, number, optional, text } from './schema-words.ts';

const ONBOARDINGS = new Table({
  name: 'onboardings',
  columns: [
    key(id('id')),
    id('customer_id'),
    flag('by_customer'),
    id('arbiter_id'),
    optional(id('cluster_id')),
    id('job_id'),
    text('given'),
    text('progress'),
    number('version'),
    number('created_at'),
  ],
  indices: [indexOn('customer_id')],
  foreignKeys: [holds('customer_id', 'customers')],
});

export class Onboardings1764000063000 implements MigrationInterface {
  name = 'Onboardings1764000063000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(ONBOARDINGS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable(ONBOARDINGS.name);
  }
}
