import { beforeAll, expect, it } from 'vitest';
import { KeepCheckpoints } from '../../../src/audit/keep-checkpoints.ts';
import { leafOf } from '../../../src/audit/export-rows.ts';
import { hashedOf } from '../../../src/audit/rules/leaf.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { sha256Base64 } from '../../../src/platform/crypto/digest.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { fillLog } from './filled-log.ts';
import type { StoredEvent } from './recomputed.ts';

/** Three parts, the last one incomplete. */
const EVENTS = 600;

onEachDatabase('the running service checks the audit log against its hashes', (start) => {
  const app = forAllTests(start);
  beforeAll(async () => {
    await fillLog(app, [null], [400, 200]);
  });

  const beat = () => app.umpire.app.get(KeepCheckpoints).run();
  const sql = (statement: string) => app.database.write((tx) => tx.manager.query(statement));
  const value = async (what: string, from: string): Promise<string> => {
    const select = `SELECT ${what} AS value FROM ${from}`;
    const [row] = await app.database.read.manager.query<{ value: string | number | null }[]>(select);
    return row === undefined || row.value === null ? 'NULL' : `'${String(row.value).replaceAll("'", "''")}'`;
  };
  /** Makes one full pass over the log. */
  const day = async (): Promise<void> => {
    for (let piece = 0; piece < 3; piece += 1) {
      app.clock.advance(DAY_MS / 3);
      await beat();
    }
  };

  it('and accepts an intact log on every pass', async () => {
    for (let days = 0; days < 3; days += 1) await day();
    await app.admin.get('/v1/audit/checkpoint').expect(200);
  });

  it.each([
    ['an event', 'data', 'audit_events', 'seq = 5', /event 5 was changed/],
    ['an event of the newest', 'customer_id', 'audit_events', `seq = ${EVENTS - 1}`, /event 599 was changed/],
    ['a time', 'at', 'audit_events', 'seq = 300', /event 300 was changed/],
    ['a hash over events', 'hash', 'audit_nodes', 'tier = 1 AND position = 1', /of tier 1/],
    [
      'an older checkpoint',
      'text',
      'audit_checkpoints',
      'size < 500',
      /its first \d+ events do not match its checkpoint/,
    ],
  ])('so a change to %s is found within a day, and nothing is signed until it is restored', async (...one) => {
    const [, column, table, row, why] = one;
    const before = await value(column, `${table} WHERE ${row}`);
    await sql(`UPDATE ${table} SET ${column} = '1' WHERE ${row}`);
    await expect(day()).rejects.toThrow(why);
    await expect(beat()).rejects.toThrow(why);
    const refused = await app.admin.get('/v1/audit/checkpoint').expect(409);
    expect(refused.body).toMatchObject({ code: 'audit_log_damaged', detail: expect.stringMatching(why) as string });
    await sql(`UPDATE ${table} SET ${column} = ${before} WHERE ${row}`);
    await beat();
    await app.admin.get('/v1/audit/checkpoint').expect(200);
  });

  it('even if an event was changed together with its hash', async () => {
    const row = async () => {
      const [event] = await app.database.read.manager.query<StoredEvent[]>('SELECT * FROM audit_events WHERE seq = 5');
      if (!event) throw new Error('there is no such event');
      return event;
    };
    const before = await row();
    await sql(`UPDATE audit_events SET data = '{"reason":"nothing happened"}' WHERE seq = 5`);
    await sql(`UPDATE audit_events SET leaf_hash = '${sha256Base64(hashedOf(leafOf(await row())))}' WHERE seq = 5`);
    await expect(day()).rejects.toThrow(/hash 0 of tier 1 does not match its events/);
    await app.admin.get('/v1/audit/checkpoint').expect(409);
    await sql(`UPDATE audit_events SET data = '${before.data.replaceAll("'", "''")}' WHERE seq = 5`);
    await sql(`UPDATE audit_events SET leaf_hash = '${before.leaf_hash}' WHERE seq = 5`);
    await day();
    await app.admin.get('/v1/audit/checkpoint').expect(200);
  });
});
