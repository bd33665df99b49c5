import { closestTo } from '../../kernel/closest.ts';
import { hasLostLetters, NOT_UTF8 } from '../../kernel/saved-text.ts';
import { settingsLines, type Setting, type UnusableLine } from '../../kernel/settings-lines.ts';

/* Finds the slips in settings that no schema sees: in the environment, and in the lines of the settings file. */

/** Read by the `umpire` command, not by the service. */
const OF_THE_COMMAND = ['UMPIRE_URL', 'UMPIRE_TOKEN', 'UMPIRE_CONTEXT', 'UMPIRE_INSECURE', 'UMPIRE_IN_CONTAINER'];

/** `docker run --env-file` keeps quotes, and a file saved on Windows has carriage returns. A value is never repeated, because it may be secret. */
const slipInValue = (name: string, value: string): string[] => {
  if (/[\r\n]/.test(value))
    return [`${name} contains a line break or a carriage return. Save the file with Unix line ends`];
  if (/^\s*["'“„].*["'”“]\s*$/.test(value)) return [`${name} has quotes around its value. Remove them`];
  return value === value.trim() ? [] : [`${name} begins or ends with a space. Remove it`];
};

/** Only a name close to one of ours counts. Others are not ours to judge: Kubernetes, for one, sets UMPIRE_PORT. */
const slipInName = (name: string, known: readonly string[]): string[] => {
  const plain = name.replace(/^\W+/, '').toUpperCase();
  if (!/^U.{0,2}PIRE/.test(plain) || OF_THE_COMMAND.includes(name)) return [];
  const meant =
    closestTo(plain, known, 2) ??
    known.find((one) => plain === `UMPIRE_${one}`) ??
    known.find((one) => plain.startsWith(one) || (plain.length > 12 && one.startsWith(plain)));
  return meant === undefined ? [] : [`${name} is not a setting. Did you mean ${meant}?`];
};

/** The mistakes with which the service would start, but not as intended. */
export const slipsIn = (given: Readonly<Record<string, string>>, known: readonly string[]): string[] =>
  Object.entries(given).flatMap(([name, value]) =>
    known.includes(name) ? slipInValue(name, value) : slipInName(name, known),
  );

/** The other names that look like settings, but have no effect. */
export const strangersIn = (given: Readonly<Record<string, string>>, known: readonly string[]): string[] =>
  Object.keys(given)
    .filter((name) => name.startsWith('UMPIRE_') && !known.includes(name) && !OF_THE_COMMAND.includes(name))
    .map(
      (name) =>
        `${name} is not a setting, and is ignored. The manual lists the settings, at /manual/reference/settings`,
    );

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
