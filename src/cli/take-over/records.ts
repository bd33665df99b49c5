import { spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { Umpire } from '../../../client/umpire.ts';
import { COPY_DIRECTORY } from '../../kernel/standby-copy.ts';
import { EXIT, Stop } from '../exit.ts';
import { installedSettingsText, localUrlOf, SYSTEMD_SERVICE, valuesIn } from '../installed/service.ts';
import { isReadable, runLocal } from '../local.ts';
import { ownHeaders } from '../sign-in/service-login.ts';
import type { Terminal } from '../terminal/terminal.ts';

/* The second half of a take-over: the backup becomes the database of this server. */

export interface RecordFlags {
  readonly keyFile?: string;
  readonly withoutKey?: boolean;
  readonly backup?: string;
}

const KEY_TEXT = /^[A-Za-z0-9+/]{43}=$/;
const ENTERED_KEY = join(COPY_DIRECTORY, 'entered-key');

const HOW_TO_GO_ON = `The votes do not need it, but nobody watches them until you run:
  sudo umpire take-over --old-host-is-off --key-file FILE
Only if no copy of /etc/umpire-kek exists any more, use --without-key instead. Every key and CA must then be replaced.`;

/** The restore runs in the root directory, and no shell has seen a path that is typed at the question. */
const pathOf = (typed: string, directory: string): string => {
  const user = process.env['SUDO_USER'];
  const home = user ? spawnSync('getent', ['passwd', user], { encoding: 'utf8' }).stdout.split(':')[5] : undefined;
  return resolve(directory, typed.startsWith('~/') ? join(home ?? homedir(), typed.slice(2)) : typed);
};

/** @param keyFile empty for a key file that is on this server already @returns false if it is not the right one */
const restoreWith = async (keyFile: string, { withoutKey, backup = '' }: RecordFlags): Promise<boolean> => {
  const exitCode = await runLocal(['restore-copy', ...(withoutKey ? ['--without-key'] : []), '--', keyFile, backup]);
  if (exitCode === EXIT.yes || exitCode === EXIT.usage) return exitCode === EXIT.yes;
  const advice = `The votes continue. Fix that, or choose another file of ${COPY_DIRECTORY}/backups with --backup, and run this again.`;
  throw new Stop(EXIT.no, 'failed', advice);
};

/** A pasted key must not be in a list of arguments. */
const restoreWithText = async (text: string, flags: RecordFlags): Promise<boolean> => {
  writeFileSync(ENTERED_KEY, text, { mode: 0o600 });
  try {
    return await restoreWith(ENTERED_KEY, flags);
  } finally {
    rmSync(ENTERED_KEY, { force: true });
  }
};

/** @param given a path, or the key itself @returns why it did not work; null if it did */
const tryKey = async (given: string, directory: string, flags: RecordFlags): Promise<string | null> => {
  const path = KEY_TEXT.test(given) ? null : pathOf(given, directory);
  // What was typed at the question may be a damaged key, so it is not repeated.
  if (path !== null && !isReadable(path))
    return given === flags.keyFile ? `${path} cannot be read.` : 'That is neither a file that can be read, nor a key.';
  const isRestored = await (path === null ? restoreWithText(given, flags) : restoreWith(path, flags));
  return isRestored ? null : 'That is not the key file of the first server.';
};

/** @throws Stop without the key file */
export const restoreRecords = async (terminal: Terminal, asked: RecordFlags): Promise<void> => {
  const directory = process.cwd();
  const flags = { ...asked, backup: asked.backup && pathOf(asked.backup, directory) };
  // The settings of the installed service count, whatever this shell or its directory has.
  process.chdir('/');
  for (const name of ['UMPIRE_DATA', 'DATABASE_URL', 'UMPIRE_KEK_FILE']) Reflect.deleteProperty(process.env, name);
  if (flags.keyFile === undefined && (await restoreWith('', flags))) return;
  const ask = async (): Promise<string> =>
    terminal.canAsk
      ? terminal.ask(
          'Type the path of the first server’s key file, or paste the key. Nothing is shown, and Enter stops:',
          { isSecret: true },
        )
      : '';
  for (let given = flags.keyFile ?? (await ask()); given !== ''; given = await ask()) {
    const problem = await tryKey(given, directory, flags);
    if (problem === null) return;
    terminal.say(problem);
  }
  throw new Stop(EXIT.no, 'key_needed', `The records need the key file. ${HOW_TO_GO_ON}`);
};

/** The admin token is that of the first server now, so the login that the installation has saved is replaced. */
const signIn = (url: string, token: string): void => {
  const login = [process.execPath, process.argv[1] ?? '', 'login', '--context', 'local', url];
  const user = process.env['SUDO_USER'] ?? 'root';
  const [program = '', ...args] =
    user === 'root' ? login : ['runuser', '-u', user, '--', 'env', '-u', 'XDG_CONFIG_HOME', ...login];
  spawnSync(program, args, { input: `${token}\n` });
};

/** @returns a client that is signed in as its administrator */
export const startService = async (): Promise<Umpire> => {
  const isRunning = spawnSync('systemctl', ['-q', 'is-active', 'umpire']).status === 0;
  if (!isRunning && !(await SYSTEMD_SERVICE.restart())) {
    const advice =
      'Umpire does not start. The votes continue. Correct its settings with "sudo umpire set", and run this again.';
    throw new Stop(EXIT.no, 'failed', `${SYSTEMD_SERVICE.lastLogLines()}\n${advice}`);
  }
  const values = valuesIn(installedSettingsText() ?? '');
  const login = { url: localUrlOf(values), token: values['UMPIRE_ADMIN_TOKEN'] ?? '' };
  signIn(login.url, login.token);
  return new Umpire({ ...login, headers: ownHeaders(), retries: 3 });
};
