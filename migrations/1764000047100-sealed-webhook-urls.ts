import { Table, TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, key, optional, text } from './schema-words.ts';

const WAITING = new Table({ name: 'clear_webhook_urls', columns: [key(id('webhook_id')), text('url')] });

/**
 * A migration has no key, so the service seals the URLs at its start. Until then they wait in a table of their own: SQLite overwrites
 * every page of a table that is emptied, but rows that change in place can leave copies in the unused part of a page.
 */
export class SealedWebhookUrls1764000047100 implements MigrationInterface {
  name = 'SealedWebhookUrls1764000047100';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createTable(WAITING.clone());
    await runner.query('INSERT INTO clear_webhook_urls (webhook_id, url) SELECT id, url FROM webhooks');
    await runner.dropColumn('webhooks', 'url');
    await runner.addColumn('webhooks', new TableColumn(optional(text('sealed_url'))));
  }

  /** Without the key, sealed URLs are lost. */
  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn('webhooks', 'sealed_url');
    await runner.addColumn('webhooks', new TableColumn({ ...text('url'), default: "''" }));
    await runner.dropTable(WAITING.name);
  }
}
