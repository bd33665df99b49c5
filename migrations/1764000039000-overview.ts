import { Table, TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const REVOKED_TOKENS = new Table({
  name: 'revoked_tokens',
  columns: [key(id('id')), word('name'), optional(id('customer_id'))],
});
const COLUMNS = [
  ['customers', optional(text('folded_name'))],
  ['vote_states', optional(text('votes'))],
  ['alerts', optional(text('taken_by'))],
  ['alerts', optional(number('taken_at'))],
  ['alerts', optional(text('note'))],
  ['alerts', optional(number('muted_until'))],
] as const;
const BY_CHANGE = { name: 'vote_states_judged_at', ...indexOn('judged_at') };

/** `folded` in `src/kernel/folded.ts`, as it was when this was written. */
const folded = (name: string): string =>
  name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss');

/** What lists, the search and the stream of events need, and who has taken an alert. */
export class Overview1764000039000 implements MigrationInterface {
  name = 'Overview1764000039000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(REVOKED_TOKENS.clone());
    for (const [table, column] of COLUMNS) await runner.addColumn(table, new TableColumn(column));
    await runner.createIndex('vote_states', new TableIndex(BY_CHANGE));
    const [a, b, c] = [0, 1, 2].map((index) => runner.connection.driver.createParameter('', index));
    for (const customer of (await runner.query('SELECT id, name FROM customers')) as { id: string; name: string }[])
      await runner.query(`UPDATE customers SET folded_name = ${a} WHERE id = ${b}`, [
        folded(customer.name),
        customer.id,
      ]);
    // The tokens of a customer that was erased stay nameless.
    const revocations = (await runner.query(`SELECT customer_id, data FROM audit_events WHERE kind = 'token.revoked'
      AND (customer_id IS NULL OR customer_id IN (SELECT id FROM customers))`)) as {
      customer_id: string | null;
      data: string;
    }[];
    for (const { customer_id: customerId, data } of revocations) {
      const { tokenId, name } = JSON.parse(data) as { tokenId: string; name: string };
      const insert = `INSERT INTO revoked_tokens (id, name, customer_id) VALUES (${a}, ${b}, ${c}) ON CONFLICT DO NOTHING`;
      await runner.query(insert, [tokenId, name, customerId]);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropIndex('vote_states', BY_CHANGE.name);
    for (const [table, { name }] of COLUMNS) await runner.dropColumn(table, name);
    await runner.dropTable(REVOKED_TOKENS.name);
  }
}
