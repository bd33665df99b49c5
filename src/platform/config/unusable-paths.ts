import { access, constants, readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Setting, UnusableLine } from '../../kernel/settings-lines.ts';
import { withinMs } from '../clock/within.ts';

/* Explains why the installed service cannot use a path in its settings. These are only warnings, because a disk may be mounted later. */

const WRITTEN_TO = ['UMPIRE_DATA', 'UMPIRE_BACKUP_DIR', 'UMPIRE_AUDIT_CHECKPOINT_DIR'];
/** Also as the socket of a database: `?host=/tmp`. */
const IN_TMP = /(^|=)(\/var)?\/tmp([/&]|$)/;
/** The unit has `ProtectHome=yes`. */
const IN_HOME = /^\/(home|root)(\/|$)/;
/** A network file system may hang. */
const TIMEOUT_MS = 3_000;

/** What the service sees of the file system. */
export interface FileView {
  /** @returns the error code, or null if the service can create files in this directory */
  writeError(directory: string): Promise<string | null>;
  hasPrivateTmp(): Promise<boolean>;
}

export const OWN_VIEW: FileView = {
  writeError: (directory) =>
    withinMs(TIMEOUT_MS, access(directory, constants.W_OK | constants.X_OK)).then(
      () => null,
      ({ code }: NodeJS.ErrnoException) => code ?? null,
    ),
  hasPrivateTmp: async () =>
    /\/systemd-private-\S+ \/tmp /.test(await readFile('/proc/self/mountinfo', 'utf8').catch(() => '')),
};

/** The service creates a directory that is missing, so then its parent decides. */
const creationError = async (view: FileView, directory: string): Promise<string | null> => {
  const code = await view.writeError(directory);
  return code === 'ENOENT' && directory !== '/' ? creationError(view, dirname(directory)) : code;
};

const problemOf = async (view: FileView, { name, value }: Setting): Promise<string | null> => {
  if (name !== 'TMPDIR' && IN_TMP.test(value) && (await view.hasPrivateTmp()))
    return `${name} is in /tmp or /var/tmp. Umpire has its own, which are emptied when it stops. Choose another directory`;
  if (!WRITTEN_TO.includes(name) || value === '' || value === 'off') return null;
  const directory = resolve(value);
  switch (await creationError(view, directory)) {
    case 'EROFS':
      return `${name} is read-only for Umpire. Add ReadWritePaths=${directory} under [Service] with "systemctl edit umpire". If that is there, check how its disk is mounted`;
    case 'EACCES':
      if (IN_HOME.test(directory))
        return `${name} is in a home directory, which Umpire cannot see. Choose another directory`;
      return `the user umpire cannot write to ${name}. Mount its disk, or run "install -d -o umpire -g umpire -m 0700 ${directory}", and let that user enter the directories above it`;
    default:
      return null;
  }
};

/** @param settings those that count, one for each name */
export const unusablePaths = async (settings: readonly Setting[], view: FileView): Promise<UnusableLine[]> => {
  const problems = await Promise.all(settings.map((setting) => problemOf(view, setting)));
  return settings.flatMap(({ line }, index) => (problems[index] ? [{ line, problem: problems[index] }] : []));
};
