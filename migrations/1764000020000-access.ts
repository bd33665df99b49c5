import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const APPROVALS = new Table({
  name: 'approvals',
  columns: [
    key(id('id')),
    optional(id('customer_id')),
    word('kind'),
    text('request'),
    text('subject'),
    word('digest'),
    text('plan'),
    text('asked_by'),
    number('asked_at'),
    number('expires_at'),
    word('state'),
    optional(text('decided_by')),
    optional(number('decided_at')),
    optional(text('reason')),
    optional(id('result_id')),
    optional(text('finding')),
    number('version'),
  ],
  indices: [indexOn('customer_id'), indexOn('state')],
});

const TOKEN_COLUMNS = [
  new TableColumn({ ...text('lineage'), default: "'[]'" }),
  new TableColumn(optional(word('old_secret_hash'))),
  new TableColumn(optional(number('old_secret_until'))),
];
const OLD_SECRETS = uniqueIndexOn('old_secret_hash');

/** A token's creator and previous secret; requests awaiting approval, and whose work needs it. */
export class Access1764000020000 implements MigrationInterface {
  name = 'Access1764000020000';

  async up(runner: QueryRunner): Promise<void> {
    for (const column of TOKEN_COLUMNS) await runner.addColumn('tokens', column);
    // The creators of existing tokens are unknown, but all descend from the first admin token.
    await runner.query(`UPDATE tokens SET lineage = '["boot"]' WHERE origin <> 'boot'`);
    await runner.createIndex('tokens', new TableIndex(OLD_SECRETS));
    // Write the default the way each database reports it.
    const no = runner.connection.options.type === 'postgres' ? 'false' : '0';
    await runner.addColumn('customers', new TableColumn({ ...flag('requires_approval'), default: no }));
    await runner.createTable(APPROVALS);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropTable('approvals');
    await runner.dropColumn('customers', 'requires_approval');
    const index = (await runner.getTable('tokens'))?.indices.find(({ columnNames }) =>
      columnNames.includes('old_secret_hash'),
    );
    if (index) await runner.dropIndex('tokens', index);
    for (const { name } of TOKEN_COLUMNS) await runner.dropColumn('tokens', name);
  }
}
