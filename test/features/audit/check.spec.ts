import { beforeAll, expect, it } from 'vitest';
import { KeepCheckpoints } from '../../../src/audit/keep-checkpoints.ts';
import { DAY_MS, iso, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { fillLog } from './filled-log.ts';

const PATH = '/v1/audit/check';

onEachDatabase('the last check of the audit log', (start) => {
  const app = forAllTests(start);
  beforeAll(() => fillLog(app, [null], [400, 200]));

  const last = async (): Promise<unknown> => (await app.admin.get(PATH).expect(200)).body;
  const check = async (): Promise<unknown> => (await app.admin.post(PATH).expect(200)).body;
  const sql = (statement: string) => app.database.write((tx) => tx.manager.query(statement));
  const intactNow = () => ({ state: 'intact', checkedAt: iso(app.clock.now()), damage: null });

  it('counts the regular one only when that has covered the whole log', async () => {
    const states = [];
    for (let piece = 0; piece < 3; piece += 1) {
      app.clock.advance(DAY_MS / 3);
      await app.umpire.app.get(KeepCheckpoints).run();
      states.push(await last());
    }
    expect(states).toContainEqual(expect.objectContaining({ state: 'intact' }));
    expect(new Set(states.map((state) => JSON.stringify(state))).size).toBe(2);
  });

  it('finds a changed row at once, keeps the result, and signs again only after it is restored', async () => {
    app.clock.advance(MINUTE_MS);
    expect(await Promise.all([check(), check()])).toEqual([intactNow(), intactNow()]);
    await sql('UPDATE audit_events SET at = at + 1 WHERE seq = 590');
    const damaged = { state: 'damaged', damage: expect.stringContaining('event 590 was changed') };
    expect([await check(), await last()]).toMatchObject([damaged, damaged]);
    await app.admin.get('/v1/audit/checkpoint').expect(409);
    await sql('UPDATE audit_events SET at = at - 1 WHERE seq = 590');
    app.clock.advance(MINUTE_MS);
    expect([await check(), await last()]).toEqual([intactNow(), intactNow()]);
    await app.admin.get('/v1/audit/checkpoint').expect(200);
  });

  it('finds a log whose end was cut off', async () => {
    await sql('UPDATE audit_tree SET size = size - 1');
    expect(await check()).toMatchObject({ state: 'damaged' });
  });
});
