import { join } from 'node:path';
import type { CommandResult } from '../audit/verify-command.ts';
import { command } from '../backups/backup-commands.ts';
import { COPY_DIRECTORY } from '../kernel/standby-copy.ts';
import { SystemClock } from '../platform/clock/clock.ts';
import { SYSTEM_NETWORK } from '../platform/outgoing/network.ts';
import { restoreCopy, unlockWith, type Standby } from './restore-copy.ts';

/**
 * The part of `umpire take-over` that opens the database. It exits with 2, and says nothing, if it lacks the right key file.
 * @param args the key file and the backup; each may be empty
 */
export const runRestoreCopy = (
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  entities: Standby['entities'],
): Promise<CommandResult> =>
  command(args, env, ['without-key'], async (config, [keyFile, backup], flags) => {
    // The service must be able to enter the directories of its files.
    process.umask(0o022);
    const addresses = SYSTEM_NETWORK.interfaces().map(({ address }) => address);
    const standby = { config, entities, addresses };
    const candidates = keyFile ? [keyFile] : [join(COPY_DIRECTORY, 'key'), config.kekFile];
    const unlocked = (await Promise.all(candidates.map((file) => unlockWith(file)))).find(Boolean) ?? null;
    if (!unlocked && !flags.has('without-key')) return { exitCode: 2, lines: [] };
    return { exitCode: 0, lines: await restoreCopy(standby, unlocked, backup || undefined, new SystemClock().now()) };
  });
