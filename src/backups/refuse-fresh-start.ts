import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { quoted } from '../kernel/shell-word.ts';
import { iso, type Instant } from '../kernel/time.ts';
import type { Config } from '../platform/config/config.ts';
import { snapshotOf } from '../platform/database/snapshot.ts';
import { sqliteFileIn } from '../platform/database/sqlite-file.ts';
import { hasKeyOf } from './make-backup.ts';
import { backupToRestore, NOTHING, type Contents } from './rules/ownership.ts';
import { backupsIn, contentsOf } from './stored-backups.ts';

/** The database has no clusters, although a backup has. The message says what to do. */
export class DatabaseLost extends Error {}

/** Comes before anything is written, so that a disk that is mounted late hides no new database or key. @throws DatabaseLost */
export const refuseFreshStart = async (config: Config, now: Instant): Promise<void> => {
  if (config.backups === null) return;
  const directory = resolve(config.backups.directory);
  const backups = await backupsIn(directory);
  const backup = backups.length > 0 && backupToRestore(await contentsOfDatabase(config), backups);
  if (!backup) return;
  const { path, contents } = backup;
  const place = config.databaseUrl === null ? `in ${resolve(config.dataDirectory)}` : 'at DATABASE_URL';
  const aside = quoted(join(directory, `before-${iso(now).slice(0, 10)}`));
  const move = `find ${quoted(directory)} -maxdepth 1 -name 'umpire-*.sqlite' -exec mv -t ${aside} {} +`;
  const needsKey = contents !== null && !(await hasKeyOf(path, config.kekFile));
  const lines = [
    `Umpire does not start: there is no database with clusters ${place}, but the backup ${path} ${contents ? `has ${contents.clusters}` : 'cannot be read, and may have some'}.`,
    'If a disk is not mounted or a setting is wrong, correct that. Nothing was changed.',
    ...(needsKey
      ? [`A restore needs that backup's key file at ${config.kekFile}. If it is lost, add --without-key.`]
      : []),
    `To restore the backup${config.databaseUrl !== null && config.runsAs === 'program' ? ', with DATABASE_URL set' : ''}:`,
    `  ${commandLine(config, `umpire restore ${quoted(path)}`)}`,
    'To start afresh on purpose, move the backups aside, where they stay:',
    `  ${commandLine(config, `mkdir -p ${aside}`, move)}`,
  ];
  throw new DatabaseLost(lines.join('\n'));
};

/** Commands as they are typed on the server, so that they get Umpire's settings and files. */
const commandLine = ({ runsAs, databaseUrl, dataDirectory, kekFile }: Config, ...commands: string[]): string => {
  const each = (prefix: string): string => commands.map((command) => prefix + command).join(' && ');
  if (runsAs === 'service') return `sudo systemctl stop umpire && ${each('sudo ')} && sudo systemctl start umpire`;
  if (runsAs === 'container' && databaseUrl !== null) return each('docker compose run --rm api ');
  if (runsAs === 'container') return each('docker run --rm --env-file ~/umpire.env --volumes-from umpire umpire ');
  const settings = `UMPIRE_DATA=${quoted(resolve(dataDirectory))} UMPIRE_KEK_FILE=${quoted(resolve(kekFile))} `;
  return commands.map((command) => (command.startsWith('umpire ') ? settings : '') + command).join(' && ');
};

/** @throws if the database exists and cannot be read */
const contentsOfDatabase = async (config: Config): Promise<Contents> => {
  if (config.databaseUrl === null && !existsSync(sqliteFileIn(config.dataDirectory))) return NOTHING;
  await using snapshot = await snapshotOf(config);
  try {
    return await contentsOf(snapshot);
  } catch (thrown) {
    const { code, message } = thrown as NodeJS.ErrnoException;
    const UNDEFINED_TABLE = '42P01';
    if (code === UNDEFINED_TABLE || message.startsWith('no such table')) return NOTHING;
    throw thrown;
  }
};
