import { TableColumn, TableIndex, type MigrationInterface, type QueryRunner } from 'typeorm';
import { indexOn, number, optional, word } from './schema-words.ts';

const OPEN = indexOn('state', 'id');
const DUE = indexOn('due_at');

const COLUMNS = [{ ...number('urgency'), default: 0 }, optional(word('thread'))];
const PENDING = 'due_at IS NOT NULL';
const TURNS = [
  { ...indexOn('channel', 'urgency', 'due_at', 'target_id'), where: PENDING },
  { ...indexOn('target_id', 'thread'), where: PENDING },
];

/** Indexes for open alerts, and for pending deliveries by urgency and order. */
export class WhatIsToldFirst1764000031000 implements MigrationInterface {
  name = 'WhatIsToldFirst1764000031000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.createIndex('alerts', new TableIndex(OPEN));
    for (const column of COLUMNS) await runner.addColumn('deliveries', new TableColumn(column));
    for (const index of TURNS) await runner.createIndex('deliveries', new TableIndex(index));
    await dropIndex(runner, 'deliveries', DUE);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.createIndex('deliveries', new TableIndex(DUE));
    for (const index of TURNS) await dropIndex(runner, 'deliveries', index);
    for (const { name } of COLUMNS) await runner.dropColumn('deliveries', name);
    await dropIndex(runner, 'alerts', OPEN);
  }
}

const dropIndex = async (runner: QueryRunner, name: string, { columnNames }: { columnNames: string[] }) => {
  const table = await runner.getTable(name);
  const index = table?.indices.find((candidate) => candidate.columnNames.join() === columnNames.join());
  if (index) await runner.dropIndex(name, index);
};
