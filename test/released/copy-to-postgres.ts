import Sqlite from 'better-sqlite3';
import { Client } from 'pg';

type Row = Readonly<Record<string, unknown>>;

const asJson = (rows: readonly Row[]): string =>
  JSON.stringify(
    rows.map((row) =>
      Object.fromEntries(
        // How PostgreSQL writes bytes as text.
        Object.entries(row).map(([name, value]) => [
          name,
          Buffer.isBuffer(value) ? `\\x${value.toString('hex')}` : value,
        ]),
      ),
    ),
  );

/** Replaces the rows of a PostgreSQL database with those of an SQLite file with the same schema. */
export const copyToPostgres = async (file: string, url: string): Promise<void> => {
  const from = new Sqlite(file, { readonly: true });
  const to = new Client({ connectionString: url });
  await to.connect();
  try {
    const tables = from
      .prepare<[], { name: string }>(
        `SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND name <> 'migrations'`,
      )
      .all()
      .map(({ name }) => name);
    // Foreign keys are not checked, so that the tables may come in any order.
    await to.query('SET session_replication_role = replica');
    await to.query(`TRUNCATE ${tables.join(', ')}`);
    for (const table of tables) {
      const rows = from.prepare<[], Row>(`SELECT * FROM ${table}`).all();
      await to.query(`INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1)`, [asJson(rows)]);
    }
  } finally {
    await to.end();
    from.close();
  }
};
