import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import promised from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import supertest from 'supertest';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runRestore } from '../../../src/backups/backup-commands.ts';
import { makeBackup } from '../../../src/backups/make-backup.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { lockDirectory } from '../../../src/platform/database/directory-lock.ts';
import { openFile } from '../../../src/platform/database/sqlite-file.ts';
import { packageFile } from '../../../src/platform/files/package-file.ts';
import { COMMAND, User } from '../../cli/user.ts';
import { backupOf, RELEASES_WITH_BACKUP, unpackData } from '../../released/release.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';
import { onEachDatabase, type Start } from '../each-database.ts';

let app: TestApp;
let home: string;
let directory: string;
let cleanUp: AsyncDisposableStack;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'umpire-way-back-'));
  directory = join(home, "the owner's backups");
  mkdirSync(directory);
  cleanUp = new AsyncDisposableStack();
});
afterEach(async () => {
  await cleanUp.disposeAsync();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(home, { recursive: true });
});

const config = () => ({ backups: { directory, everyHours: 24, days: 14 }, kekFile: join(home, 'kek') });
const filesIn = (path = directory): string[] => readdirSync(path).toSorted();

const use = async <App extends TestApp>(starting: Promise<App>): Promise<App> => {
  const started = cleanUp.adopt(await starting, (one) => one.close());
  app = started;
  return started;
};

const restart = () => use(startApp({ dataDirectory: app.config.dataDirectory, config: app.config, clock: app.clock }));

const filesAfter = async (...steps: number[]): Promise<string[]> => {
  for (const ms of steps) {
    app.clock.advance(ms);
    await app.tick('make-backups');
  }
  return filesIn();
};

const days = (count: number): number[] => Array<number>(count).fill(DAY_MS);

/** Leaves the backups of a stopped installation with one cluster. @returns their names */
const backUpFleet = async (start: Start = startApp): Promise<string[]> => {
  await use(startAlertsApp(start, { config: config() }));
  const files = await filesAfter(0, DAY_MS);
  await app.stop();
  return files;
};

const emptyDataDirectory = (): void => {
  rmSync(app.config.dataDirectory, { recursive: true });
  mkdirSync(app.config.dataDirectory);
};

onEachDatabase('Beside backups that have clusters (invariant 49)', (start) => {
  it('Umpire does not start with an empty database, and names the newest of them', async () => {
    const files = await backUpFleet(start);
    await expect(use(start({ config: config() }))).rejects.toThrow(files.at(-1));
    expect(filesIn()).toEqual(files);
  });

  it('Umpire starts after its last cluster was deleted', async () => {
    const fleet = await use(startAlertsApp(start, { config: config() }));
    await filesAfter(0, DAY_MS);
    await app.database.write((tx) => tx.manager.query(`UPDATE clusters SET state = 'registered'`));
    await app.admin.post(`/v1/clusters/${fleet.clusterId}/removal`).expect(200);
    await app.stop();
    await restart();
    expect((await app.admin.get('/v1/backups')).body).toMatchObject({ state: 'ok' });
  });
});

describe('A refused start (invariant 49)', () => {
  const serverUser = (): User => {
    const { dataDirectory, kekFile } = app.config;
    const env = { UMPIRE_DATA: dataDirectory, UMPIRE_KEK_FILE: kekFile, UMPIRE_BACKUP_DIR: directory };
    const rest = { UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ADMIN_TOKEN: ADMIN_TOKEN, UMPIRE_START_FROZEN: 'no' };
    return cleanUp.use(new User({ ...env, ...rest }));
  };

  /** Runs a command of the refusal in a shell that has none of Umpire's settings. */
  const follow = async (refusal: string, heading: RegExp): Promise<void> => {
    const lines = refusal.split('\n');
    const line = lines[lines.findIndex((one) => heading.test(one)) + 1] ?? '';
    using shell = new User({}, ['sh', '-c']);
    writeFileSync(join(shell.home, 'umpire'), `#!/bin/sh\nexec '${process.execPath}' '${COMMAND}' "$@"`, {
      mode: 0o755,
    });
    shell.env['PATH'] = `${shell.home}:${process.env['PATH']}`;
    expect(await shell.run(line), line).toMatchObject({ exitCode: 0 });
  };

  const servedClusters = async (user: User): Promise<unknown[]> => {
    const serving = user.start('serve');
    cleanUp.defer(async () => void (await serving.stop()));
    await serving.says(/listening on \S+\n/);
    const url = /listening on (\S+)/.exec(serving.out)?.[1] ?? '';
    return (await supertest(url).get('/v1/clusters').auth(ADMIN_TOKEN, { type: 'bearer' })).body.items as unknown[];
  };

  it('writes nothing, is refused again, and its command restores the clusters', async () => {
    await backUpFleet();
    emptyDataDirectory();
    const user = serverUser();
    const refused = await user.run('serve');
    expect(refused).toMatchObject({ exitCode: 75, out: '' });
    expect(await user.run('serve')).toEqual(refused);
    expect(filesIn(app.config.dataDirectory)).toEqual([]);
    await follow(refused.err, /^To restore/);
    expect(await servedClusters(user)).toHaveLength(1);
  });

  it('has a command to start afresh, which keeps the backups', async () => {
    const files = await backUpFleet();
    emptyDataDirectory();
    const user = serverUser();
    await follow((await user.run('serve')).err, /^To start afresh/);
    const [folder = ''] = filesIn();
    expect(await servedClusters(user)).toEqual([]);
    expect(filesIn(join(directory, folder))).toEqual(files);
  });
});

describe('Umpire does not start afresh (invariant 49)', () => {
  it('with a database file of zero bytes', async () => {
    const files = await backUpFleet();
    writeFileSync(join(app.config.dataDirectory, 'umpire.sqlite'), '');
    await expect(restart()).rejects.toThrow(files.at(-1));
  });

  it('without the key file, and makes no new one', async () => {
    await backUpFleet();
    emptyDataDirectory();
    rmSync(app.config.kekFile);
    await expect(restart()).rejects.toThrow(/key file[^]*--without-key/);
    expect(existsSync(app.config.kekFile)).toBe(false);
  });

  it('with the empty database that an earlier version has made and backed up since', async () => {
    const files = await backUpFleet();
    await use(startApp({ clock: app.clock }));
    app.clock.advance(DAY_MS);
    await app.customer('Added since');
    await makeBackup(app.config, directory, app.clock.now());
    await expect(use(startApp({ dataDirectory: app.config.dataDirectory, config: config() }))).rejects.toThrow(
      files.at(-1),
    );
  });

  it('with a copy of its database from before the first cluster, as below a mount point', async () => {
    await use(startApp({ config: config() }));
    const { dataDirectory } = app.config;
    await filesAfter(0);
    await app.stop();
    cpSync(dataDirectory, join(home, 'early'), { recursive: true });
    app.clock.advance(HOUR_MS);
    const files = await backUpFleet(() => startApp({ dataDirectory, config: config(), clock: app.clock }));
    await expect(use(startApp({ dataDirectory: join(home, 'early'), config: config() }))).rejects.toThrow(files.at(-1));
  });

  it.each([
    ['service', 'sudo systemctl stop umpire && sudo umpire restore'],
    ['container', '--volumes-from umpire umpire umpire restore'],
  ] as const)('as a %s, and names the command for that', async (runsAs, command) => {
    await backUpFleet();
    await expect(use(startApp({ config: { ...config(), runsAs } }))).rejects.toThrow(command);
  });

  it('beside a backup that it cannot read', async () => {
    writeFileSync(join(directory, 'umpire-2026-11-01T000000Z.sqlite'), 'damaged');
    await expect(use(startApp({ config: config() }))).rejects.toThrow('cannot be read');
  });

  it.each(RELEASES_WITH_BACKUP)('beside a backup of %s', async (release) => {
    writeFileSync(join(directory, 'umpire-2020-01-01T000000Z.sqlite'), backupOf(release));
    await expect(use(startApp({ config: config() }))).rejects.toThrow('umpire-2020-01-01T000000Z.sqlite');
  });
});

describe('Deleting old backups (invariant 49)', () => {
  it('spares those of another installation, which do not count as its own either', async () => {
    const others = await backUpFleet();
    await use(startAlertsApp(startApp, { clock: app.clock }));
    await app.stop();
    app.clock.advance(MINUTE_MS);
    const { dataDirectory } = app.config;
    await use(startApp({ dataDirectory, clock: app.clock, config: { backups: config().backups } }));
    expect(await filesAfter(0)).toHaveLength(others.length + 1);
    const files = await filesAfter(30 * DAY_MS, ...days(4), 30 * DAY_MS);
    expect(files.slice(0, -3)).toEqual(others);
  });

  it.each(RELEASES_WITH_BACKUP)('includes its own from %s', async (release) => {
    writeFileSync(join(directory, 'umpire-2020-01-01T000000Z.sqlite'), backupOf(release));
    await use(startApp({ dataDirectory: unpackData(release), config: { backups: config().backups } }));
    expect(await filesAfter(0, ...days(2))).toEqual(Array(3).fill(expect.stringContaining('2026')));
  });

  it.each([
    ['ahead', [400 * DAY_MS, 400 * DAY_MS]],
    ['behind, and then right again', [-400 * DAY_MS, DAY_MS, 420 * DAY_MS]],
    ['ahead, behind, and ahead again', [400 * DAY_MS, -800 * DAY_MS, 1_200 * DAY_MS]],
  ])('keeps the three that were made last if the clock is %s', async (_, jumps) => {
    await use(startApp({ config: config() }));
    const made = new Set<string>();
    for (const ms of [0, ...days(3), ...jumps]) for (const name of await filesAfter(ms)) made.add(name);
    expect(filesIn()).toEqual([...made].slice(-3).toSorted());
  });

  it('includes the database from before a restore, unless that is of another installation', async () => {
    await use(startAlertsApp());
    const otherDatabase = await makeBackup(app.config, join(home, 'other'), app.clock.now());
    const files = await backUpFleet();
    const { dataDirectory, kekFile } = app.config;
    const env = { UMPIRE_DATA: dataDirectory, UMPIRE_KEK_FILE: kekFile };
    expect(await runRestore([join(directory, files.at(-1) ?? '')], env, ENTITIES)).toMatchObject({ exitCode: 0 });
    const copies = () => filesIn(dataDirectory).filter((name) => name.startsWith('before-restore-'));
    const [own = ''] = copies();
    const other = `before-restore-${basename(otherDatabase)}`;
    cpSync(otherDatabase, join(dataDirectory, other));
    // The command has the real time.
    app.clock.advance(Date.now() - app.clock.now() + 400 * DAY_MS);
    await restart();
    await filesAfter(0, DAY_MS);
    expect(copies()).toContain(own);
    await filesAfter(DAY_MS);
    expect(copies()).toEqual([other]);
  });

  it('includes those from before upgrades, except the one that a rollback needs', async () => {
    await use(startAlertsApp(startApp, { config: config() }));
    await filesAfter(0);
    const upgrades = join(home, 'upgrades');
    const backUp = () => (app.clock.advance(HOUR_MS), makeBackup(app.config, upgrades, app.clock.now()));
    const [, needed] = [await backUp(), await backUp(), await backUp()];
    const { readFile } = promised;
    vi.spyOn(promised, 'readFile').mockImplementation((path, options) =>
      path === packageFile('backup-before') ? Promise.resolve(`${needed}\n`) : readFile(path, options),
    );
    syncBuiltinESMExports();
    await filesAfter(...days(4));
    expect(filesIn(upgrades)).toHaveLength(3);
    await filesAfter(11 * DAY_MS);
    expect(filesIn(upgrades)).toEqual([basename(needed)]);
  });
});

describe('The draft of a backup', () => {
  const drafts = (): string[] => filesIn().filter((name) => name.startsWith('.'));

  it('is gone after kill -9 and the next round, although no backup is due', async () => {
    await use(startApp({ config: config() }));
    const files = await filesAfter(0);
    const copy = await makeBackup(app.config, join(home, 'large'), app.clock.now());
    cpSync(copy, join(home, 'large/umpire.sqlite'));
    using large = openFile(join(home, 'large/umpire.sqlite'));
    large.exec('CREATE TABLE ballast AS SELECT zeroblob(100000000)');
    using user = new User({ UMPIRE_DATA: join(home, 'large') }, [process.execPath]);
    const running = user.start(join(COMMAND, '../src/local-commands.js'), 'backup', directory);
    const isWriting = () => drafts().some((name) => existsSync(join(directory, name, 'draft')));
    await vi.waitUntil(isWriting, { timeout: 100_000, interval: 1 });
    running.process.kill('SIGSTOP');
    const whileAlive = await filesAfter(MINUTE_MS);
    await running.stop('SIGKILL');
    expect(whileAlive).toEqual([...drafts(), ...files]);
    expect(drafts()).toHaveLength(1);
    expect(await filesAfter(MINUTE_MS)).toEqual(files);
  });

  it('of an earlier version is removed by the next backup, but no other folder', async () => {
    await use(startApp());
    for (const name of ['.umpire-Ab12Cd', '.umpire-config']) lockDirectory(join(directory, name)).release();
    writeFileSync(join(directory, '.umpire-Ab12Cd/draft'), '');
    await makeBackup(app.config, directory, app.clock.now());
    expect(drafts()).toEqual(['.umpire-config']);
  });
});

it('"umpire serve" makes backups without any setting', async () => {
  const user = cleanUp.use(new User({ UMPIRE_LISTEN: '127.0.0.1:0' }));
  const serving = user.start('serve');
  cleanUp.defer(async () => void (await serving.stop()));
  await serving.says(/listening on/);
  await expect
    .poll(() => filesIn(join(user.home, '.local/share/umpire/backups')))
    .toEqual([expect.stringMatching(/Z\.sqlite$/)]);
});
