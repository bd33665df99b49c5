import { readFileSync } from 'node:fs';
import { savedText } from '../../kernel/saved-text.ts';
import { settingsLines } from '../../kernel/settings-lines.ts';
import { wrongUsage } from '../exit.ts';

export const SETTINGS_FILE = '/etc/umpire.env';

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
