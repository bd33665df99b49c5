import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runRestore } from '../../../src/backups/backup-commands.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { handsOn } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, type TestApp, type TestOptions } from '../app.ts';

let app: TestApp & ReturnType<typeof handsOn>;
let directory: string;

const start = async (options: TestOptions): Promise<void> => {
  const started = await startApp(options);
  app = { ...started, ...handsOn(started, { customerId: '', arbiterId: '', instanceId: '', clusterId: '' }) };
};
const restart = () => start({ dataDirectory: app.config.dataDirectory, config: app.config, clock: app.clock });

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'umpire-backups-'));
  await start({ config: { backups: { directory, everyHours: 24, days: 14 } } });
});
afterEach(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  await app.close();
  rmSync(directory, { recursive: true });
});

const runFor = async (minutes: number): Promise<void> => {
  for (let minute = 0; minute < minutes; minute += 1) {
    await app.tick('make-backups').catch(() => undefined);
    await app.pass(MINUTE_MS / 1_000);
  }
};

const breakDirectory = (): void => {
  rmSync(directory, { recursive: true });
  writeFileSync(directory, '');
};

const repairDirectory = (): void => {
  rmSync(directory);
  mkdirSync(directory);
};

const { link } = files;

/** Lets no backup end until the result is disposed of. */
const holdBackups = (): Disposable => {
  const { promise, resolve } = Promise.withResolvers<void>();
  vi.spyOn(files, 'link').mockImplementation((...paths) => promise.then(() => link(...paths)));
  syncBuiltinESMExports();
  return { [Symbol.dispose]: resolve };
};

const events = (): string[] => app.incidentNotices.map(({ event }) => event);

describe('An incident about backups', () => {
  it('opens once when they are gone and cannot be made, says why, and resolves', async () => {
    await runFor(2);
    breakDirectory();
    await runFor(25);
    expect(await app.alerts()).toMatchObject([{ rule: 'backup_failing', severity: 'error' }]);
    expect(events()).toEqual(['incident.opened']);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const status = await user.run('status');
    expect([status.exitCode, status.out]).toEqual([1, expect.stringMatching(/cannot back up[^]*EEXIST/)]);
    expect(await user.run('check')).toMatchObject({ exitCode: 1, out: expect.stringContaining('cannot back up') });
    repairDirectory();
    await runFor(12);
    expect(events()).toEqual(['incident.opened', 'incident.resolved']);
    expect(await user.run('check')).toMatchObject({ exitCode: 0 });
  });

  it('opens when a backup does not end', async () => {
    await runFor(1);
    using _ = holdBackups();
    app.clock.advance(DAY_MS);
    void app.tick('make-backups');
    await vi.waitUntil(() => readdirSync(directory).length === 2);
    const elapsed = performance.now.bind(performance);
    vi.spyOn(performance, 'now').mockImplementation(() => elapsed() + HOUR_MS);
    for (const seconds of [60, 600]) await app.pass(seconds);
    expect(await app.alerts()).toMatchObject([{ rule: 'backup_failing' }]);
  });

  it('opens when Umpire dies in every backup', async () => {
    for (const _round of [1, 2]) {
      await app.stop();
      rmSync(directory, { recursive: true });
      mkdirSync(join(directory, '.umpire-draft-killed'), { recursive: true });
      using _ = holdBackups();
      await restart();
      await vi.waitUntil(() => readdirSync(directory).some((name) => !name.endsWith('killed')));
      await app.pass(600);
    }
    expect(await app.alerts()).toMatchObject([{ rule: 'backup_failing' }]);
  });

  it('does not open for a failure of some minutes', async () => {
    await runFor(1);
    breakDirectory();
    await runFor(8);
    repairDirectory();
    await runFor(5);
    expect([await app.alerts(), events()]).toEqual([[], []]);
  });

  it('does not open while the backup after downtime, a restore or a jump of the clock is made', async () => {
    await runFor(1);
    const restore = () =>
      runRestore(
        [join(directory, readdirSync(directory)[0] ?? '')],
        { UMPIRE_DATA: app.config.dataDirectory },
        ENTITIES,
      );
    for (const isRestored of [false, true]) {
      await app.stop();
      app.clock.advance(30 * DAY_MS);
      if (isRestored) expect(await restore()).toMatchObject({ exitCode: 0 });
      {
        using _ = holdBackups();
        await restart();
        for (const days of [0, 400, -800, 400]) await app.pass(60 + (days * DAY_MS) / 1_000);
      }
      await runFor(12);
      expect([await app.alerts(), events()]).toEqual([[], []]);
    }
  });
});
