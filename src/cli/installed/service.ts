import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { savedText } from '../../kernel/saved-text.ts';
import { settingsLines } from '../../kernel/settings-lines.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { isInContainer } from '../this-machine.ts';

const SETTINGS_FILE = '/etc/umpire.env';

export type Values = Readonly<Record<string, string | undefined>>;

/** @returns null if no service is installed here, or this user may not read its settings */
export const installedSettingsText = (): string | null => {
  try {
    return savedText(readFileSync(SETTINGS_FILE));
  } catch {
    return null;
  }
};

export const valuesIn = (text: string): Values =>
  Object.fromEntries(settingsLines(text).flatMap((line) => ('value' in line ? [[line.name, line.value]] : [])));

const quoted = (value: string): string => {
  if (/^[\w@%+=:,./-]+$/.test(value)) return value;
  return value.includes("'") ? `"${value.replace(/["\\$`]/g, '\\$&')}"` : `'${value}'`;
};

/** Reads the line back, so that a value can neither change nor add a line of its own. */
const lineFor = (name: string, value: string): string => {
  const line = `${name}=${quoted(value)}`;
  if (/[\r\n]/.test(value)) throw wrongUsage(`${name} must not contain a line break.`);
  const [read] = settingsLines(line);
  if (read && 'value' in read && read.value === value) return line;
  throw wrongUsage(`${name} cannot be stored: ${read && 'problem' in read ? read.problem : 'it would be misread'}.`);
};

/** @param changes undefined removes a setting. All other lines stay as they are */
export const withValues = (text: string, changes: Values): string => {
  // By the name alone, so that a line which the service refuses can be replaced too.
  const isChanged = (line: string): boolean => Object.hasOwn(changes, /^\s*(?:export\s+)?(\w+)/.exec(line)?.[1] ?? '');
  const others = text
    .trimEnd()
    .split(/\r\n?|\n/)
    .filter((line) => !isChanged(line));
  const added = Object.entries(changes).flatMap(([name, value]) => (value === undefined ? [] : lineFor(name, value)));
  return `${[...others, ...added].join('\n')}\n`;
};

/** Where the service answers on its own machine, without TLS. */
export const localUrlOf = ({ UMPIRE_LISTEN: listen }: Values): string =>
  `http://${(listen || '127.0.0.1:8750').replace(/^(0\.0\.0\.0|\[::\]):/, '127.0.0.1:')}`;

const LOCK_FILE = '/run/umpire-settings.lock';

/** The system service on this machine. */
export interface InstalledService {
  readonly settingsFile: string;
  /** Keeps other commands from changing the settings. @returns what ends that */
  lock(): () => void;
  /** What the service would say against a file of settings; empty if nothing. */
  objectionsTo(file: string): string;
  /** @returns whether it has started */
  restart(): Promise<boolean>;
  lastLogLines(): string;
}

const output = (program: string, ...args: string[]): string =>
  spawnSync(program, args, { encoding: 'utf8' }).stdout?.trim() ?? '';

export const SYSTEMD_SERVICE: InstalledService = {
  settingsFile: SETTINGS_FILE,

  lock() {
    const file = openSync(LOCK_FILE, 'w', 0o600);
    // The lock belongs to the open file, so it outlasts flock, and ends with this process at the latest.
    if (spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', file] }).status === 0)
      return () => closeSync(file);
    closeSync(file);
    throw new Stop(EXIT.no, 'failed', 'Another command is changing the settings. Try again when it has ended.');
  },

  // Asks the unit's own reader, because this command may be of another version. Without one, the restart finds the mistake.
  objectionsTo(file) {
    const start = output('systemctl', 'show', '-p', 'ExecStart', '--value', 'umpire');
    const [, node, reader] = /argv\[\]=(\S+) (\S+\/with-settings\.js) service /.exec(start) ?? [];
    if (node === undefined || reader === undefined) return '';
    const options = { cwd: '/', env: {}, encoding: 'utf8' } as const;
    const { status, stderr } = spawnSync(node, [reader, 'service', file, '/bin/true'], options);
    return status ? stderr.trim() : '';
  },

  // The unit waits until the service answers. Detached, so that Ctrl-C does not end the waiting.
  restart() {
    output('systemctl', 'reset-failed', 'umpire');
    return new Promise((resolve) => {
      spawn('systemctl', ['restart', 'umpire'], { stdio: 'ignore', detached: true })
        .on('error', () => resolve(false))
        .on('close', (status) => resolve(status === 0));
    });
  },

  lastLogLines: () => output('journalctl', '-u', 'umpire', '-n', '8', '-o', 'cat', '--no-pager'),
};

/** What the running service has said about its settings at its start, such as that it cannot write to a directory. */
export const settingsWarnings = (): string[] => {
  const run = output('systemctl', 'show', '-p', 'InvocationID', '--value', 'umpire');
  const lines = output('journalctl', `_SYSTEMD_INVOCATION_ID=${run}`, '-o', 'cat', '--no-pager').split('\n');
  return lines.filter((line) => line.startsWith(`${SETTINGS_FILE}, line `));
};

/** @returns null unless this is root, on a server where Umpire is installed */
export const changeableSettings = (): Values | null => {
  const text = process.getuid?.() === 0 ? installedSettingsText() : null;
  return text === null ? null : valuesIn(text);
};

/** @param names the settings that the command would change */
export const notOnServer = (names: readonly string[]): Stop => {
  const set = `set ${new Intl.ListFormat('en-GB').format(names)}`;
  return wrongUsage(
    isInContainer()
      ? `In a container, ${set}: /manual/how-to/containers#settings`
      : 'Run this with sudo, on the server where Umpire is installed. In a container or with "umpire serve", ' +
          `${set} in Umpire's environment, and restart it.`,
  );
};
