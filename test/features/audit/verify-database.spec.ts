/** @module-tag thorough */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runVerify } from '../../../src/audit/verify-command.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';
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

describe('`umpire audit verify` alone', () => {
  let app: TestApp;
  let customerToken: string;
  beforeAll(async () => {
    app = await startApp();
    customerToken = (await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Own') })).token;
  });
  afterAll(() => app.close());

  const verdictFor = async (user: User, ...flags: string[]) => {
    const { exitCode, out } = await user.run('audit', 'verify', ...flags);
    return `${exitCode}: ${out.trim()}`;
  };

  it.each(['the provider', 'a customer'])(
    'proves to %s that the log continues the one of the last check',
    async (who) => {
      using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: who === 'a customer' ? customerToken : ADMIN_TOKEN });
      // An odd size lies inside the entries that a customer's export hides.
      do await app.customer(crypto.randomUUID());
      while ((await app.admin.get('/v1/audit/checkpoint')).body.size % 2 === 0);
      expect(await verdictFor(user)).toMatch(/^0: .*\nA first check cannot .*\nThe audit log is intact.$/);
      const file = join(user.home, '.config/umpire/audit-checkpoints.json');
      const saved = readFileSync(file, 'utf8');
      await app.customer(crypto.randomUUID());
      expect(await verdictFor(user)).toMatch(/^0: .*\nNothing was rewritten .*\nThe audit log is intact.$/);
      writeFileSync(file, saved.replace(/"rootHash": ".*"/, `"rootHash": "${'A'.repeat(43)}="`));
      expect(await verdictFor(user)).toMatch(/^1: .*--start-over.\nTAMPERED: /);
      expect(await verdictFor(user, '--start-over')).toMatch(/^0: /);
    },
  );

  it('tells a log that was changed from one that it could not check, and still takes a file', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const { vkey } = (await app.admin.get('/v1/audit/key')).body as { vkey: string };
    const { out: exported } = await user.run('api', 'GET', 'audit/export');
    expect(await user.feed(exported, 'audit', 'verify', '-', '--key', vkey)).toMatchObject({ exitCode: 0 });
    await app.database.write((tx) => tx.manager.query("UPDATE audit_events SET kind = 'x' WHERE seq = 1"));
    expect(await verdictFor(user)).toMatch(/^1: TAMPERED: .*(entry|event) 1\b/);
    user.env['UMPIRE_TOKEN'] = 'wrong';
    expect(await verdictFor(user)).toMatch(/^2: NOT CHECKED: /);
  });
});
