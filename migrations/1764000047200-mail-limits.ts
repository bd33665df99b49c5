import { Table, TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, id, key, number, word } from './schema-words.ts';

const USAGE = new Table({
  name: 'mail_usage',
  columns: [key(id('customer_id')), key(word('kind')), number('since'), number('used')],
});

const CUSTOMERS_TOKENS = `SELECT id FROM tokens WHERE customer_id IS NOT NULL
  UNION SELECT id FROM revoked_tokens WHERE customer_id IS NOT NULL`;
const ADDITIONS = `SELECT actor, data FROM audit_events WHERE kind = 'mail-recipient.created' AND customer_id IS NOT NULL`;

/** Counts the mail that each customer causes. The audit log says which of the existing recipients a customer's token has added. */
export class MailLimits1764000047200 implements MigrationInterface {
  name = 'MailLimits1764000047200';

  async up(runner: QueryRunner): Promise<void> {
    const isPostgres = runner.connection.options.type === 'postgres';
    await runner.createTable(USAGE.clone());
    const byCustomer = { ...flag('by_customer'), default: isPostgres ? 'false' : '0' };
    await runner.addColumn('mail_recipients', new TableColumn(byCustomer));
    const tokens = (await runner.query(CUSTOMERS_TOKENS)) as { id: string }[];
    const tokenIds = new Set<string | undefined>(tokens.map((token) => token.id));
    for (const { actor, data } of (await runner.query(ADDITIONS)) as { actor: string; data: string }[]) {
      if (!tokenIds.has((JSON.parse(actor) as { tokenId?: string }).tokenId)) continue;
      const { recipientId = '' } = JSON.parse(data) as { recipientId?: string };
      await runner.query(`UPDATE mail_recipients SET by_customer = TRUE WHERE id = ${isPostgres ? '$1' : '?'}`, [
        recipientId,
      ]);
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('mail_recipients', 'by_customer');
    await runner.dropTable(USAGE.name);
  }
}
