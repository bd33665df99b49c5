import { existsSync } from 'node:fs';
import { chmod, chown, copyFile, mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { BackupToCheck } from '../backups/check-backup.ts';
import { flush } from '../backups/make-backup.ts';
import { restoreBackup } from '../backups/restore-backup.ts';
import { savedText } from '../kernel/saved-text.ts';
import { COPY_DIRECTORY, STANDBY_HOME, USED_COPY } from '../kernel/standby-copy.ts';
import type { Instant } from '../kernel/time.ts';
import type { Config } from '../platform/config/config.ts';
import { Keyring, loadKeks, unseal } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { mergeSettings, type CopiedSettings } from './rules/settings.ts';
import { COPIED_SETTINGS, SETTINGS_FILE } from './settings-files.ts';
import type { CommandResult } from '../audit/verify-command.ts';
import { command } from '../backups/backup-commands.ts';
import { SystemClock } from '../platform/clock/clock.ts';
import { SYSTEM_NETWORK } from '../platform/outgoing/network.ts';

/** The standby on which a take-over runs, as root. */
export interface Standby extends Pick<BackupToCheck, 'entities'> {
  /** Its own, from before the take-over. */
  readonly config: Config;
  readonly addresses: readonly string[];
}

/** A key file that opens the settings of the first server. */
export interface Unlocked {
  readonly key: Secret;
  readonly settings: CopiedSettings;
}

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** @returns null if the file is missing, or is not that key file */
export const unlockWith = async (keyFile: string): Promise<Unlocked | null> => {
  const bytes = await readFile(keyFile).catch(() => null);
  // It may have been through an editor or a password manager.
  const key = new Secret(`${(bytes ? savedText(bytes) : '').trim().split(/\s+/).join('\n')}\n`);
  const keys = loadKeks(key);
  if (!keys.ok) return null;
  const [first, ...older] = keys.value;
  const sealed = await readFile(join(COPY_DIRECTORY, 'settings'), 'utf8');
  const opened = unseal(sealed.trim(), COPIED_SETTINGS, new Keyring(first, older));
  return opened.ok ? { key, settings: JSON.parse(opened.value.reveal()) as CopiedSettings } : null;
};

/**
 * Turns the copy into the data and the settings of this server. Until its last step it can be repeated, and the service cannot start.
 * @param unlocked null if the key file is lost
 * @param backup by default the newest one
 * @returns what was done, in sentences
 */
export const restoreCopy = async (
  standby: Standby,
  unlocked: Unlocked | null,
  backup: string | undefined,
  now: Instant,
): Promise<string[]> => {
  const { config, entities } = standby;
  const file = backup ?? (await newestBackup());
  const service = await stat(config.dataDirectory);
  if (unlocked) await replaceFile(config.kekFile, unlocked.key.reveal(), 0o600, service);
  const lines = await restoreBackup({ ...config, file, entities, isKeyLost: unlocked === null, isOutdated: true }, now);
  if (unlocked) lines.push(...(await installSettings(standby, unlocked.settings, service)));
  if (config.backups) await copyBackups(join(COPY_DIRECTORY, 'backups'), config.backups.directory, service);
  await rm(USED_COPY, { recursive: true, force: true });
  await rename(COPY_DIRECTORY, USED_COPY);
  await flush(STANDBY_HOME);
  return [`backup: ${file.split('/').at(-1) ?? ''}`, ...lines];
};

const newestBackup = async (): Promise<string> => {
  const name = await readFile(join(COPY_DIRECTORY, 'newest'), 'utf8').catch(() => null);
  if (name === null) throw new Error('no backup has arrived on this server. Name one with --backup');
  return join(COPY_DIRECTORY, 'backups', name.trim());
};

const installSettings = async (
  { addresses }: Standby,
  { text, files }: CopiedSettings,
  service: Owner,
): Promise<string[]> => {
  for (const { path, mode, base64 } of files) {
    // A file that this server has already may be that of a package, and keeps its rights.
    const present = existsSync(path) ? await stat(path) : null;
    const owner = present ?? { uid: (mode & 0o044) === 0 ? service.uid : 0, gid: service.gid };
    await replaceFile(path, Buffer.from(base64, 'base64'), present ? present.mode & 0o777 : mode, owner);
  }
  const merged = mergeSettings(text, savedText(await readFile(SETTINGS_FILE)), addresses);
  await replaceFile(SETTINGS_FILE, merged.text, 0o640, await stat(SETTINGS_FILE));
  return [
    `settings: copied, with ${files.length} of their files`,
    ...merged.leftOut.map((name) => `WARNING: ${name} has an address of the first server, so it was left out.`),
  ];
};

const copyBackups = async (from: string, to: string, { uid, gid }: Owner): Promise<void> => {
  for (const name of await readdir(from)) {
    // The older backups are not worth a failed take-over, as on a full disk.
    const copying = copyFile(join(from, name), join(to, name)).then(() => chown(join(to, name), uid, gid));
    await copying.catch(() => rm(join(to, name), { force: true }));
  }
};

const replaceFile = async (
  path: string,
  content: string | Buffer,
  mode: number,
  { uid, gid }: Owner,
): Promise<void> => {
  await mkdir(dirname(path), { recursive: true });
  const draft = `${path}.new`;
  await rm(draft, { force: true });
  await writeFile(draft, content, { mode: 0o600, flag: 'wx', flush: true });
  await chown(draft, uid, gid);
  await chmod(draft, mode);
  await rename(draft, path);
  await flush(dirname(path));
};

/**
 * The part of `umpire take-over` that opens the database. It exits with 2, and says nothing, if it lacks the right key file.
 * @param args the key file and the backup; each may be empty
 */
export const runRestoreCopy = (
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  entities: Standby['entities'],
): Promise<CommandResult> =>
  command(args, env, ['without-key'], async (config, [keyFile, backup], flags) => {
    // The service must be able to enter the directories of its files.
    process.umask(0o022);
    const addresses = SYSTEM_NETWORK.interfaces().map(({ address }) => address);
    const standby = { config, entities, addresses };
    const candidates = keyFile ? [keyFile] : [join(COPY_DIRECTORY, 'key'), config.kekFile];
    const unlocked = (await Promise.all(candidates.map((file) => unlockWith(file)))).find(Boolean) ?? null;
    if (!unlocked && !flags.has('without-key')) return { exitCode: 2, lines: [] };
    return { exitCode: 0, lines: await restoreCopy(standby, unlocked, backup || undefined, new SystemClock().now()) };
  });
