import { afterAll, beforeAll, expect, it } from 'vitest';
import { runVerify } from '../../../src/audit/verify-command.ts';
import type { TestApp } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { fillLog } from './filled-log.ts';

onEachDatabase('`umpire audit verify` on the tables of a running service', (start) => {
  let app: TestApp;
  let verify: () => ReturnType<typeof runVerify>;
  beforeAll(async () => {
    app = await start();
    await fillLog(app, [null], [1_100, 200]);
    const { vkey } = (await app.admin.get('/v1/audit/key').expect(200)).body as { vkey: string };
    const { databaseUrl, dataDirectory } = app.config;
    const where = databaseUrl === null ? ['--database', dataDirectory] : ['--postgres'];
    verify = () => runVerify([...where, '--key', vkey], databaseUrl ?? undefined);
  });
  afterAll(() => app.close());

  it('accepts intact tables, and names a modified event', async () => {
    const unproven = expect.stringMatching(/^NOT PROVEN/) as string;
    expect(await verify()).toEqual({ exitCode: 0, lines: ['good: 1301 entries, 2 checkpoints', unproven] });
    await app.database.write((tx) => tx.manager.query("UPDATE audit_events SET kind = 'x' WHERE seq = 1234"));
    const found = expect.stringMatching(/^TAMPERED: entry 1234: /) as string;
    expect(await verify()).toEqual({ exitCode: 1, lines: [found] });
  });

  it('says what is missing if no database is given', async () => {
    expect(await runVerify(['--postgres', '--key', 'x'], '')).toMatchObject({ exitCode: 2 });
    expect(await runVerify(['--postgres', '--database', '.', '--key', 'x'], 'postgres://x')).toMatchObject({
      exitCode: 2,
    });
  });
});
