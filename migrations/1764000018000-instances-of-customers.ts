import { TableColumn, TableForeignKey, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, holds, id, optional, uniqueIndexOn } from './schema-words.ts';

const INSTANCES = 'qnetd_instances';
const OWNER = new TableForeignKey(holds('customer_id', 'customers'));
const ONE_A_CUSTOMER = new TableIndex({
  name: 'qnetd_instances_customer',
  ...uniqueIndexOn('arbiter_id', 'customer_id'),
});
const ONE_A_PORT = new TableIndex({ name: 'qnetd_instances_port', ...uniqueIndexOn('arbiter_id', 'port') });

/**
 * An arbiter may run one qnetd per customer. Instances get an owner, and jobs and server certificate renewals now target a single
 * instance. Each existing arbiter has one instance.
 */
export class InstancesOfCustomers1764000018000 implements MigrationInterface {
  name = 'InstancesOfCustomers1764000018000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn(INSTANCES, new TableColumn(optional(id('customer_id'))));
    await runner.addColumn(INSTANCES, new TableColumn(optional(id('job_id'))));
    // Write the default the way each database reports it.
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn(INSTANCES, new TableColumn({ ...flag('firewalled'), default: no }));
    await runner.query(
      `UPDATE ${INSTANCES} SET job_id = (SELECT a.job_id FROM arbiters a WHERE a.id = ${INSTANCES}.arbiter_id)`,
    );
    await runner.dropColumn('arbiters', 'job_id');
    await runner.createForeignKey(INSTANCES, OWNER);
    await runner.createIndex(INSTANCES, ONE_A_CUSTOMER);
    await runner.createIndex(INSTANCES, ONE_A_PORT);
    await runner.addColumn('jobs', new TableColumn(optional(id('instance_id'))));
    await runner.query(
      `UPDATE jobs SET instance_id = (SELECT i.id FROM ${INSTANCES} i WHERE i.arbiter_id = jobs.arbiter_id)`,
    );
    await runner.query(
      `UPDATE renewals SET kind = 'instance', id = (SELECT i.id FROM ${INSTANCES} i WHERE i.arbiter_id = renewals.arbiter_id) WHERE kind = 'arbiter'`,
    );
  }

  /** Reverting only supports arbiters with one instance. */
  async down(runner: QueryRunner): Promise<void> {
    await runner.query("UPDATE renewals SET kind = 'arbiter', id = arbiter_id WHERE kind = 'instance'");
    await runner.dropColumn('jobs', 'instance_id');
    await runner.dropIndex(INSTANCES, ONE_A_PORT);
    await runner.dropIndex(INSTANCES, ONE_A_CUSTOMER);
    const table = await runner.getTable(INSTANCES);
    const owner = table?.foreignKeys.find(({ columnNames }) => columnNames.includes('customer_id'));
    if (owner) await runner.dropForeignKey(INSTANCES, owner);
    await runner.addColumn('arbiters', new TableColumn(optional(id('job_id'))));
    await runner.query(
      `UPDATE arbiters SET job_id = (SELECT i.job_id FROM ${INSTANCES} i WHERE i.arbiter_id = arbiters.id)`,
    );
    await runner.dropColumn(INSTANCES, 'firewalled');
    await runner.dropColumn(INSTANCES, 'job_id');
    await runner.dropColumn(INSTANCES, 'customer_id');
  }
}
