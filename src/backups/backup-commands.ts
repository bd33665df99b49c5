import { parseArgs } from 'node:util';
import type { Verdict } from '../audit/verify-command.ts';
import { SystemClock } from '../platform/clock/clock.ts';
import { readConfig, type Config } from '../platform/config/config.ts';
import { LOG_DAMAGED, type BackupToCheck } from './check-backup.ts';
import { makeBackup } from './make-backup.ts';
import { drill, restoreBackup } from './restore-backup.ts';

export const BACKUP_USAGE = `umpire backup [DIRECTORY]
umpire restore [--drill] FILE

backup          writes a backup into DIRECTORY, by default UMPIRE_BACKUP_DIR. The service may be running
restore         replaces the database of the stopped service, which then starts frozen
--drill         only checks that the backup could be restored

Both read UMPIRE_DATA, DATABASE_URL and UMPIRE_KEK_FILE as the service does.
Exit codes: 0 done, 1 failed, 2 wrong arguments or settings.`;

type Environment = Readonly<Record<string, string | undefined>>;
const USAGE: Verdict = { exitCode: 2, lines: [BACKUP_USAGE] };

export const runBackup = (args: readonly string[], env: Environment): Promise<Verdict> =>
  command(args, env, async (config, [directory = config.backups?.directory, ...rest], isDrill) => {
    if (directory === undefined || rest.length > 0 || isDrill) return USAGE;
    const path = await makeBackup(config, directory, new SystemClock().now());
    return {
      exitCode: 0,
      lines: [path, `It cannot be restored without ${config.kekFile}. Keep a copy of that file somewhere else.`],
    };
  });

export const runRestore = (
  args: readonly string[],
  env: Environment,
  entities: BackupToCheck['entities'],
): Promise<Verdict> =>
  command(args, env, async (config, [file, ...rest], isDrill) => {
    if (file === undefined || rest.length > 0) return USAGE;
    const backup = { ...config, file, entities };
    if (!isDrill) {
      const lines = await restoreBackup(backup, new SystemClock().now());
      return {
        exitCode: 0,
        lines: [
          ...lines,
          'Restored. The service starts frozen: "umpire unfreeze" shows what differs on the hosts, and then releases it.',
        ],
      };
    }
    const lines = await drill(backup);
    const isSound = !lines.some((line) => line.startsWith(LOG_DAMAGED));
    return { exitCode: isSound ? 0 : 1, lines: [...lines, 'This backup can be restored. Nothing was changed.'] };
  });

const command = async (
  args: readonly string[],
  env: Environment,
  run: (config: Config, positionals: readonly string[], isDrill: boolean) => Promise<Verdict>,
): Promise<Verdict> => {
  const { values, positionals } = parseArgs({
    args: [...args],
    strict: false,
    options: { drill: { type: 'boolean' } },
  });
  if (Object.entries(values).some(([name, value]) => name !== 'drill' || value !== true)) return USAGE;
  const read = readConfig(env);
  if (!read.ok) return { exitCode: 2, lines: read.problems };
  try {
    return await run(read.config, positionals, values.drill === true);
  } catch (thrown) {
    return { exitCode: 1, lines: [`FAILED: ${thrown instanceof Error ? thrown.message : String(thrown)}`] };
  }
};
