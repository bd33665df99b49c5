import { readFileSync } from 'node:fs';
import { savedText } from '../../kernel/saved-text.ts';
import { settingsLines } from '../../kernel/settings-lines.ts';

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

/** @param changes undefined removes a setting. All other lines stay as they are */
export const withValues = (text: string, changes: Values): string => {
  const isChanged = (line: string): boolean => Object.keys(valuesIn(line)).some((name) => name in changes);
  const others = text
    .trimEnd()
    .split(/\r\n?|\n/)
    .filter((line) => !isChanged(line));
  const added = Object.entries(changes).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
  return `${[...others, ...added].join('\n')}\n`;
};

/** Where the service answers on its own machine, without TLS. */
export const localUrlOf = ({ UMPIRE_LISTEN: listen }: Values): string =>
  `http://${(listen || '127.0.0.1:8750').replace(/^(0\.0\.0\.0|\[::\]):/, '127.0.0.1:')}`;
