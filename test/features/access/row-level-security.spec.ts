import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp } from '../app.ts';
import { startWorld } from './world.ts';

const POLICIES = readFileSync(new URL('../../../migrations/row-level-security.sql', import.meta.url), 'utf8');
/** These hold no customer data, whatever their columns are called. */
const CHILDREN = ['job_steps', 'job_events', 'deliveries'];

describe('row-level security on PostgreSQL', () => {
  onPostgres(() => {
    const server = forAllTests(() => PostgresServer.start());
    const world = forAllTests(() =>
      startWorld((options) =>
        startApp({ ...options, config: { ...options?.config, databaseUrl: server.createDatabase() } }),
      ),
    );
    beforeAll(async () => {
      // Twice: it is applied after each upgrade.
      for (let time = 0; time < 2; time += 1) await world.database.write((tx) => tx.manager.query(POLICIES));
    });

    /** Queries as a member of the role, for one customer or for none. */
    const asCustomer = <T>(customerId: string | null, statement: string): Promise<T[]> =>
      world.database.write(async (tx) => {
        await tx.manager.query('SET LOCAL ROLE umpire_customer');
        if (customerId !== null) await tx.manager.query(`SET LOCAL umpire.customer_id = '${customerId}'`);
        return tx.manager.query<T[]>(statement);
      });
    const owned = async (): Promise<string[]> => {
      const found = await world.database.read.manager.query<{ table_name: string }[]>(
        "SELECT table_name FROM information_schema.columns WHERE table_schema = 'public' AND column_name = 'customer_id'",
      );
      return found.map((row) => row.table_name);
    };

    it('can be applied while the service writes to its tables in another order', async () => {
      let applying: Promise<unknown> = Promise.resolve();
      await world.database.write(async (tx) => {
        await tx.manager.query('LOCK TABLE delivery_attempts IN ROW EXCLUSIVE MODE');
        applying = world.database.read.manager.query(POLICIES);
        const waiting = `SELECT 1 FROM pg_stat_activity WHERE query LIKE '-- Row-level%' AND state = 'active' AND wait_event_type IN ('Lock', 'Timeout')`;
        await expect.poll(() => world.database.read.manager.query(waiting)).toHaveLength(1);
        await tx.manager.query('LOCK TABLE customers IN ROW EXCLUSIVE MODE');
      });
      await expect(applying).resolves.toBeDefined();
    });

    it('a session of one customer reads its own rows of every table, and no other', async () => {
      const tables = await owned();
      expect(tables.length).toBeGreaterThan(20);
      let seen = 0;
      for (const table of tables) {
        const rows = await asCustomer<{ customer_id: string | null }>(world.ours.customerId, `SELECT * FROM ${table}`);
        expect([table, rows.filter((row) => row.customer_id !== world.ours.customerId)]).toEqual([table, []]);
        seen += rows.length;
      }
      expect(seen).toBeGreaterThan(20);
      const customers = await asCustomer<{ id: string }>(world.ours.customerId, 'SELECT id FROM customers');
      expect(customers).toEqual([{ id: world.ours.customerId }]);
    });

    it('reads the child rows of its own resources, but not those of another customer', async () => {
      for (const table of CHILDREN) {
        const all = await world.database.read.manager.query<object[]>(`SELECT * FROM ${table}`);
        const own = await asCustomer(world.ours.customerId, `SELECT * FROM ${table}`);
        expect([table, own.length, all.length]).toEqual([table, all.length / 2, all.length]);
        expect(all.length).toBeGreaterThan(0);
      }
    });

    it('a session with no customer or a crafted one reads nothing', async () => {
      for (const customerId of [null, '', '%', 'null']) {
        for (const table of ['customers', ...(await owned())])
          expect([table, await asCustomer(customerId, `SELECT * FROM ${table}`)]).toEqual([table, []]);
      }
    });

    it('cannot write, and cannot read the MSP’s own tables', async () => {
      const { customerId } = world.ours;
      await expect(asCustomer(customerId, 'DELETE FROM clusters')).rejects.toThrow(/permission denied/);
      await expect(asCustomer(customerId, "UPDATE customers SET name = 'x'")).rejects.toThrow(/permission denied/);
      for (const table of ['arbiters', 'certificate_authorities', 'idempotent_answers', 'transcript_entries'])
        await expect(asCustomer(customerId, `SELECT * FROM ${table}`)).rejects.toThrow(/permission denied/);
    });

    it('does not restrict the service itself', async () => {
      const { body } = await world.admin.get('/v1/clusters').expect(200);
      expect((body as { items: object[] }).items).toHaveLength(2);
    });
  });
});
