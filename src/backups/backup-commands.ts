import { parseArgs } from 'node:util';
import type { CommandResult } from '../audit/verify-command.ts';
import { SystemClock } from '../platform/clock/clock.ts';
import { readConfig, type Config } from '../platform/config/config.ts';
import { IS_EMPTY, LOG_DAMAGED, type BackupToCheck } from './check-backup.ts';
import { listLosses, resetLostKey } from './lost-key/reset-lost-key.ts';
import { hasKeyOf, makeBackup } from './make-backup.ts';
import { drill, restoreBackup } from './restore-backup.ts';

type Environment = Readonly<Record<string, string | undefined>>;
type Entities = BackupToCheck['entities'];

const done = (...lines: readonly string[]): CommandResult => ({ exitCode: 0, lines });
const wrongUsage = (line: string): CommandResult => ({ exitCode: 2, lines: [line] });

export const runBackup = (args: readonly string[], env: Environment): Promise<CommandResult> =>
  command(args, env, [], async (config, [directory = config.backups?.directory, ...rest]) => {
    if (directory === undefined || rest.length > 0) return wrongUsage('Name one directory.');
    const { kekFile } = config;
    const path = await makeBackup(config, directory, new SystemClock().now());
    const aboutKey = (await hasKeyOf(path, kekFile))
      ? `It cannot be restored without ${kekFile}. Keep a copy of that file somewhere else.`
      : `WARNING: it cannot be restored without Umpire's key file, and ${kekFile} is not that file, or cannot be read. The setting UMPIRE_KEK_FILE names it.`;
    return done(path, aboutKey);
  });

export const runRestore = (args: readonly string[], env: Environment, entities: Entities): Promise<CommandResult> =>
  command(args, env, ['drill', 'without-key'], async (config, [file, ...rest], flags) => {
    if (file === undefined || rest.length > 0) return wrongUsage('Name one backup.');
    const isKeyLost = flags.has('without-key');
    const backup = { ...config, file, entities, isKeyLost };
    if (flags.has('drill')) {
      const lines = await drill(backup);
      const isSound = !lines.some((line) => line.startsWith(LOG_DAMAGED));
      const verdict = lines.includes(IS_EMPTY) ? '"umpire backup" makes a new one.' : 'This backup can be restored.';
      return { exitCode: isSound ? 0 : 1, lines: [...lines, `${verdict} Nothing was changed.`] };
    }
    const lines = await restoreBackup(backup, new SystemClock().now());
    const next = isKeyLost
      ? 'Before you start Umpire, run "umpire lost-key reset", with the same settings as this command.'
      : 'Umpire starts with a change freeze: "umpire unfreeze" shows what differs on the hosts, and then ends it.';
    return done(...lines, `Restored. ${next}`);
  });

export const runReset = (args: readonly string[], env: Environment, entities: Entities): Promise<CommandResult> =>
  command(args, env, ['plan'], async (config, _arguments, flags) => {
    const run = flags.has('plan') ? listLosses : resetLostKey;
    return done(...(await run({ ...config, entities }, new SystemClock())));
  });

/** Reads the flags and the settings for a command, and turns what it throws into a message. */
export const command = async <Flag extends string>(
  args: readonly string[],
  env: Environment,
  flags: readonly Flag[],
  run: (config: Config, positionals: readonly string[], given: ReadonlySet<Flag>) => Promise<CommandResult>,
): Promise<CommandResult> => {
  const { values, positionals } = parseArgs({ args: [...args], strict: false });
  const unknown = Object.keys(values).find((name) => values[name] !== true || !flags.some((flag) => flag === name));
  if (unknown !== undefined) return wrongUsage(`The option "${unknown}" is unknown, or takes no value.`);
  const read = readConfig(env);
  if (!read.ok) return { exitCode: 2, lines: read.problems };
  try {
    return await run(read.config, positionals, new Set(flags.filter((flag) => values[flag])));
  } catch (thrown) {
    return { exitCode: 1, lines: [`FAILED: ${thrown instanceof Error ? thrown.message : String(thrown)}`] };
  }
};
