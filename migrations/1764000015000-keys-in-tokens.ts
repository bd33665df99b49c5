import { TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text, uniqueIndexOn, word } from './schema-words.ts';

const KEY_URI = optional(word('key_uri'));
const ONE_OF_EACH_GENERATION = new TableIndex(uniqueIndexOn('instance_id', 'generation'));
const SEALED = text('sealed_private_key');

/** A CA's key is kept in a token or is sealed in its row; an instance has one CA of each generation. */
export class KeysInTokens1764000015000 implements MigrationInterface {
  name = 'KeysInTokens1764000015000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn('certificate_authorities', new TableColumn(KEY_URI));
    await runner.changeColumn('certificate_authorities', SEALED.name, new TableColumn(optional(SEALED)));
    await runner.createIndex('certificate_authorities', ONE_OF_EACH_GENERATION.clone());
  }

  async down(runner: QueryRunner): Promise<void> {
    const table = await runner.getTable('certificate_authorities');
    const index = table?.indices.find(({ columnNames }) => columnNames.includes('generation'));
    if (index) await runner.dropIndex('certificate_authorities', index);
    await runner.changeColumn('certificate_authorities', SEALED.name, new TableColumn(SEALED));
    await runner.dropColumn('certificate_authorities', KEY_URI.name);
  }
}
