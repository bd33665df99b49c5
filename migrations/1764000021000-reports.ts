import { Table, type MigrationInterface, type QueryRunner } from 'typeorm';
import { flag, holds, id, indexOn, key, number, optional, text, word } from './schema-words.ts';

const TABLES = [
  new Table({
    name: 'reports',
    columns: [
      key(id('id')),
      word('kind'),
      word('format'),
      word('language'),
      text('frameworks'),
      optional(id('customer_id')),
      number('from_at'),
      number('to_at'),
      word('state'),
      optional(text('finding')),
      word('file_name'),
      optional(number('byte_count')),
      optional(word('sha256')),
      optional(text('checkpoint')),
      optional(text('signature')),
      text('asked_by'),
      optional(id('schedule_id')),
      optional(id('run')),
      number('attempts'),
      optional(number('due_at')),
      number('version'),
      number('created_at'),
      optional(number('ended_at')),
    ],
    indices: [indexOn('customer_id'), indexOn('due_at'), indexOn('created_at')],
  }),
  new Table({
    name: 'report_parts',
    columns: [key(id('run')), key(number('position')), text('content')],
  }),
  new Table({
    name: 'report_schedules',
    columns: [
      key(id('id')),
      optional(id('customer_id')),
      word('kind'),
      word('format'),
      word('language'),
      text('frameworks'),
      word('covers'),
      word('cron'),
      word('time_zone'),
      flag('by_webhook'),
      flag('by_mail'),
      optional(number('next_at')),
      number('version'),
      number('created_at'),
    ],
    indices: [indexOn('customer_id'), indexOn('next_at')],
    foreignKeys: [holds('customer_id', 'customers')],
  }),
];

/** Reports with their files, and the schedules that ask for them. */
export class Reports1764000021000 implements MigrationInterface {
  name = 'Reports1764000021000';

  async up(runner: QueryRunner): Promise<void> {
    for (const table of TABLES) await runner.createTable(table);
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const table of TABLES.toReversed()) await runner.dropTable(table.name);
  }
}
