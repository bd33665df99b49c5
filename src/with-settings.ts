import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { environmentFile } from './corosync/sbd/environment-file.ts';
import { savedText } from './kernel/saved-text.ts';
import { EXIT_BAD_CONFIGURATION, readConfig, SETTING_NAMES } from './platform/config/config.ts';
import { readSettingsFile } from './platform/config/slips.ts';
import type { Setting } from './kernel/settings-lines.ts';
import { OWN_VIEW, unusablePaths } from './platform/config/unusable-paths.ts';

/*
 * Gives a program the installed service's settings. It replaces itself with the program, because Node reads variables such as
 * NODE_EXTRA_CA_CERTS only when it starts.
 *
 *   with-settings.js service FILE PROGRAM…   the file overrides the environment, and its values are checked
 *   with-settings.js command FILE PROGRAM…   the environment overrides the file, so that a setting can be changed for one call;
 *                                            if it names another database, the file is ignored
 *   with-settings.js compare FILE            fails if systemd's EnvironmentFile= would read other values
 */

const [mode, path = '', ...program] = process.argv.slice(2);

const DEFAULTS = { UMPIRE_DATA: '/var/lib/umpire' };
/** The exit code that the commands have for wrong settings. */
const EXIT_USAGE = 2;

const stop = (problems: readonly string[]): never => {
  process.stderr.write(`${problems.join('\n')}\n`);
  return process.exit(mode === 'command' ? EXIT_USAGE : EXIT_BAD_CONFIGURATION);
};

const atLine = (line: number, problem: string): string => `${path}, line ${line}: ${problem}`;

const readBytes = (): Buffer => {
  try {
    return readFileSync(path);
  } catch (thrown) {
    const { code } = thrown as NodeJS.ErrnoException;
    return stop([`${path} cannot be read (${code ?? 'unknown'}). It needs the group umpire and the mode 640`]);
  }
};

const wrongValues = (env: NodeJS.ProcessEnv, settings: readonly Setting[]): string[] => {
  const read = readConfig(env);
  return (read.ok ? [] : read.problems).map((problem) => {
    const setting = settings.findLast(({ name }) => name === /^\w+/.exec(problem)?.[0]);
    return setting ? atLine(setting.line, problem) : problem;
  });
};

const overriddenBy = (settings: readonly Setting[], { name, line }: Setting): Setting | undefined =>
  settings.find((later) => later.name === name && later.line > line);

const differencesFromSystemd = (bytes: Buffer, settings: readonly Setting[]): string[] => {
  const bySystemd = environmentFile(bytes.toString());
  return settings
    .filter((setting) => !overriddenBy(settings, setting) && bySystemd.get(setting.name) !== setting.value)
    .map(({ name, line }) =>
      atLine(
        line,
        `the installed version does not read ${name} as it is written here, but the new one would. If you want this value, ` +
          `make the line plain ${name}=value, with nothing before or after it. Otherwise remove the line`,
      ),
    );
};

const warnOfOverridden = (settings: readonly Setting[]): void => {
  for (const setting of settings) {
    const later = overriddenBy(settings, setting);
    if (later && later.value !== setting.value)
      process.stderr.write(
        `${atLine(setting.line, `${setting.name} is set again in line ${later.line}, which counts`)}\n`,
      );
  }
};

const warnOfPaths = async (settings: readonly Setting[]): Promise<void> => {
  const counting = settings.filter((setting) => !overriddenBy(settings, setting));
  for (const { line, problem } of await unusablePaths(counting, OWN_VIEW))
    process.stderr.write(`${atLine(line, problem)}\n`);
};

const namesOtherDatabase = (installed: NodeJS.ProcessEnv): boolean => {
  const { UMPIRE_DATA: directory, DATABASE_URL: url } = process.env;
  if (url) return url !== installed['DATABASE_URL'];
  return Boolean(directory) && resolve(directory ?? '') !== resolve(installed['UMPIRE_DATA'] ?? '');
};

const run = (env: NodeJS.ProcessEnv): void => process.execve?.(program[0] ?? '', program, env);

const bytes = readBytes();
const { settings, unusable } = readSettingsFile(savedText(bytes), SETTING_NAMES);
const values = Object.fromEntries(settings.map(({ name, value }) => [name, value]));
if (mode === 'command' && namesOtherDatabase({ ...DEFAULTS, ...values })) run(process.env);
if (unusable.length > 0) stop(unusable.map(({ line, problem }) => atLine(line, problem)));

if (mode === 'compare') {
  const differences = differencesFromSystemd(bytes, settings);
  if (differences.length > 0) stop(differences);
} else if (mode === 'command') {
  run({ ...DEFAULTS, ...values, ...process.env });
} else {
  const env = { ...DEFAULTS, ...process.env, ...values };
  await warnOfPaths(settings);
  const problems = wrongValues(env, settings);
  if (problems.length > 0) stop(problems);
  warnOfOverridden(settings);
  run(env);
}
