import { TableColumn, type MigrationInterface, type QueryRunner } from 'typeorm';
import { optional, text } from './schema-words.ts';

const TABLE = 'incidents';
const COLUMN = optional(text('notes'));

type Noted = { id: string; opened_at: number | string; note: string | null; customer_note: string | null };

/** An incident keeps every note. Those that it already has become the first, without an author. */
export class IncidentNotes1764000166000 implements MigrationInterface {
  name = 'IncidentNotes1764000166000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.addColumn(TABLE, new TableColumn(COLUMN));
    const { manager } = runner;
    const rows = await manager.query<Noted[]>(
      `SELECT id, opened_at, note, customer_note FROM ${TABLE} WHERE note IS NOT NULL OR customer_note IS NOT NULL`,
    );
    for (const { id, opened_at: at, note, customer_note: customerNote } of rows) {
      const notes = [
        { at: Number(at), actor: null, text: note, byCustomer: false },
        { at: Number(at), actor: null, text: customerNote, byCustomer: true },
      ].filter((one) => one.text !== null);
      const sql = `UPDATE ${TABLE} SET notes = :notes WHERE id = :id`;
      const values = { id, notes: JSON.stringify(notes) };
      await manager.query(...manager.dataSource.driver.escapeQueryWithParameters(sql, values));
    }
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.dropColumn(TABLE, COLUMN.name);
  }
}
