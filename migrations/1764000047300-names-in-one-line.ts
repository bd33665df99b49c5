import type { MigrationInterface, QueryRunner } from 'typeorm';

const TABLES = ['customers', 'arbiters', 'ssh_credentials', 'tokens', 'revoked_tokens', 'webhooks'];

/** `inOneLine` in `src/kernel/one-line.ts` and `folded` in `src/kernel/folded.ts`, as they were when this was written. */
const inOneLine = (name: string): string =>
  name.replace(/[\u0000-\u001f\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ').trim();
const folded = (name: string): string =>
  name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss');

/** Replaces line breaks and control characters in names with a space, so that no reader has to expect them. */
export class NamesInOneLine1764000047300 implements MigrationInterface {
  name = 'NamesInOneLine1764000047300';

  async up(runner: QueryRunner): Promise<void> {
    const [a, b] = runner.connection.options.type === 'postgres' ? ['$1', '$2'] : ['?', '?'];
    for (const table of TABLES) {
      const rows = (await runner.query(`SELECT id, name FROM ${table} ORDER BY id`)) as { id: string; name: string }[];
      const taken = new Set(rows.map(({ name }) => name));
      for (const { id, name: before } of rows) {
        const plain = inOneLine(before);
        if (plain === before) continue;
        // Nothing may end up without a name, or with that of another.
        const name = plain === '' || taken.has(plain) ? `${plain} (${id.slice(-8)})`.trim() : plain;
        taken.add(name);
        await runner.query(`UPDATE ${table} SET name = ${a} WHERE id = ${b}`, [name, id]);
        if (table === 'customers')
          await runner.query(`UPDATE customers SET folded_name = ${a} WHERE id = ${b}`, [folded(name), id]);
      }
    }
  }

  /** The new names are valid in every version. */
  async down(): Promise<void> {}
}
