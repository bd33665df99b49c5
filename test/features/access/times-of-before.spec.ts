import { expect, it, onTestFinished } from 'vitest';
import { TimesWithFourDigits1764000114000 } from '../../../migrations/1764000114000-times-with-four-digits.ts';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { onEachDatabase } from '../each-database.ts';
import { startWorld } from './world.ts';

const NEVER = '9999-12-31T23:59:59-05:00';
const [TOO_EARLY, TOO_LATE] = [Date.parse('0000-01-01T00:00:00+05:00'), Date.parse(NEVER)];
const [FIRST, LAST] = ['0000-01-01T00:00:00.000Z', '9999-12-31T23:59:59.999Z'];

const AS_STORED_BEFORE = [
  `UPDATE tokens SET expires_at = ${TOO_LATE} WHERE customer_id IS NOT NULL`,
  `UPDATE alerts SET muted_until = ${TOO_LATE}`,
  `UPDATE incidents SET muted_until = ${TOO_EARLY}`,
  `UPDATE maintenance_windows SET from_at = ${TOO_LATE - 1_000}, to_at = ${TOO_LATE}`,
  `UPDATE reports SET from_at = ${TOO_EARLY}, to_at = ${TOO_EARLY + 1_000}`,
  `DELETE FROM migrations WHERE name = '${TimesWithFourDigits1764000114000.name}'`,
];

onEachDatabase('times beyond the years 0 to 9999 that a release has stored', (start) => {
  it('are repaired in the rows, and stay readable in the audit log', async () => {
    const world = await startWorld(start);
    const { customerId, incidentId, reportId } = world.ours;
    const never = { name: 'never', scopes: ['read'], customerId, expiresAt: NEVER };
    await world.tokenFor(never);
    await world.admin.patch(`/v1/incidents/${incidentId}`).set('If-Match', '*').send({ mutedUntil: NEVER }).expect(200);
    await world.database.write(async (tx) => {
      for (const statement of AS_STORED_BEFORE) await tx.manager.query(statement);
      const from = new Date(TOO_EARLY).toISOString();
      const data = { reportId, reportKind: 'changes', from, to: FIRST, format: 'json', scheduleId: null } as const;
      const audit = world.umpire.app.get(AuditStore, { strict: false });
      await audit.record(tx, THE_SERVICE, customerId, { kind: 'report.requested', data });
      // Releases logged the time as it was sent.
      const actor = { kind: 'token', tokenId: reportId, requestId: '', remoteAddress: '192.0.2.1' } as const;
      await audit.record(tx, actor, customerId, { kind: 'incident.muted', data: { incidentId, until: NEVER } });
    });
    await world.stop();

    const app = await start({ dataDirectory: world.config.dataDirectory, config: world.config });
    onTestFinished(() => app.close());
    const stored = async (column: string, table: string): Promise<string[]> => {
      const sql = `SELECT DISTINCT ${column} AS at FROM ${table} WHERE ${column} IS NOT NULL`;
      const rows = await app.database.read.manager.query<{ at: string }[]>(sql);
      return rows.map(({ at }) => new Date(Number(at)).toISOString());
    };
    expect(await stored('expires_at', 'tokens')).toEqual([LAST]);
    expect(await stored('muted_until', 'alerts')).toEqual([LAST]);
    expect(await stored('muted_until', 'incidents')).toEqual([FIRST]);
    expect(await stored('from_at', 'maintenance_windows')).toEqual(['9999-12-31T23:59:59.998Z']);
    expect(await stored('to_at', 'maintenance_windows')).toEqual([LAST]);
    expect(await stored('from_at', 'reports')).toEqual([FIRST]);
    expect(await stored('to_at', 'reports')).toEqual(['0000-01-01T00:00:00.001Z']);
    for (const list of ['tokens', 'alerts', 'incidents', 'maintenance-windows', 'reports', 'fleet/briefing'])
      await app.admin.get(`/v1/${list}`).expect(200);

    for (const path of [`incidents/${incidentId}/timeline`, 'audit/activity'])
      expect((await app.admin.get(`/v1/${path}`).expect(200)).text).toContain(NEVER);
    for (const path of ['events?limit=500', 'export?format=ndjson', 'export?format=cef']) {
      const { text, body } = await app.admin.get(`/v1/audit/${path}`).buffer().expect(200);
      expect(text ?? String(body), path).toContain('-000001-12-31T19:00:00.000Z');
    }
  });
});
