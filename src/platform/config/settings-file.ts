import { closestTo } from '../../kernel/closest.ts';
import { hasLostLetters, NOT_UTF8 } from '../../kernel/saved-text.ts';
import { settingsLines, type Setting, type UnusableLine } from '../../kernel/settings-lines.ts';
import { OF_THE_COMMAND } from './slips.ts';

export type { Setting };

export interface SettingsFile {
  /** In the order of the file. Of several with one name, the last counts. */
  readonly settings: readonly Setting[];
  readonly unusable: readonly UnusableLine[];
}

/** Variables of Node and of libraries, such as TZ, may be in the file too. So a name is refused only if it looks like one of ours. */
const problemOfName = (name: string, known: readonly string[]): string | null => {
  if (known.includes(name) || OF_THE_COMMAND.includes(name)) return null;
  const upper = name.toUpperCase();
  const meant =
    closestTo(upper, known, 2) ?? known.find((one) => one === `UMPIRE_${upper}` || `UMPIRE_${one}` === upper);
  if (meant !== undefined) return `is not a setting. Did you mean ${meant}?`;
  return upper.startsWith('UMPIRE')
    ? 'is not a setting. The manual lists the settings, at /manual/reference/settings'
    : null;
};

const checked = (setting: Setting, known: readonly string[]): Setting | UnusableLine => {
  const { name, value, line } = setting;
  const problem = problemOfName(name, known);
  if (problem !== null) return { line, problem: `${name} ${problem}` };
  if (hasLostLetters(value)) return { line, problem: `${name} ${NOT_UTF8}` };
  const inner = known.find((other) => value.includes(`${other}=`));
  if (inner === undefined) return setting;
  return { line, problem: `${name} has ${inner} in its value. Give each setting a line of its own` };
};

/** @param known the names of the service's settings */
export const readSettingsFile = (text: string, known: readonly string[]): SettingsFile => {
  const lines = settingsLines(text).map((line) => ('value' in line ? checked(line, known) : line));
  return {
    settings: lines.filter((line) => 'value' in line),
    unusable: lines.filter((line) => 'problem' in line),
  };
};
