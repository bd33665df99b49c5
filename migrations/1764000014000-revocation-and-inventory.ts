import { Table, TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { id, indexOn, key, number, optional, text, uniqueIndexOn, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'revocation_lists',
    columns: [
      key(id('ca_id')),
      number('number'),
      number('this_update'),
      number('next_update'),
      number('entries'),
      optional(text('pem')),
      optional(word('sha256')),
      optional(number('published_at')),
      number('created_at'),
    ],
  }),
  new Table({
    name: 'sighted_certificates',
    columns: [
      key(id('id')),
      optional(id('customer_id')),
      id('host_id'),
      word('host'),
      id('arbiter_id'),
      optional(id('cluster_id')),
      optional(id('node_id')),
      word('nickname'),
      word('trust'),
      word('sha256'),
      word('origin'),
      optional(id('certificate_id')),
      optional(id('ca_id')),
      word('purpose'),
      text('subject'),
      text('issuer'),
      word('serial'),
      word('key'),
      optional(number('not_before')),
      optional(number('not_after')),
      text('pem'),
      number('first_seen_at'),
      number('last_seen_at'),
      optional(number('gone_at')),
    ],
    indices: [
      uniqueIndexOn('host_id', 'nickname', 'sha256'),
      indexOn('sha256'),
      indexOn('customer_id'),
      indexOn('cluster_id'),
      indexOn('certificate_id'),
      indexOn('ca_id'),
    ],
  }),
  new Table({
    name: 'certificate_scans',
    columns: [
      key(id('host_id')),
      number('scanned_at'),
      optional(number('seen_at')),
      number('next_at'),
      optional(text('finding')),
    ],
  }),
];

const REASON = new TableColumn(optional(word('revocation_reason')));
const EXPIRED = new TableColumn(optional(number('expired_at')));

/** Revocation lists, the contents of the hosts' NSS databases, and certificates noticed to have expired. */
export class RevocationAndInventory1764000014000 implements MigrationInterface {
  name = 'RevocationAndInventory1764000014000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumns('certificates', [REASON, EXPIRED]);
    for (const table of TABLES) await runner.createTable(table);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES.toReversed()) await runner.dropTable(table.name);
    await runner.dropColumns('certificates', [EXPIRED, REASON]);
  }
}
