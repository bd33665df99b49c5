import type { Command } from 'commander';
import { action } from '../command.ts';
import { wrongUsage, type ExitCode } from '../exit.ts';
import { runLocal } from '../local.ts';
import type { Session } from '../session.ts';

export const WHICH_DATABASE =
  'Run it on the server. It uses the settings of the installed service, unless UMPIRE_DATA or DATABASE_URL names another database.';

/** Runs a command that works on the database itself. Its process prints the outcome, and only as text. */
export const runOnDatabase = async ({ terminal }: Session, args: readonly string[]): Promise<ExitCode> => {
  if (terminal.format !== 'text') throw wrongUsage('This command has no --json, --csv or --quiet.');
  return (await runLocal(args)) as ExitCode;
};

const backup = (session: Session, directory: string | undefined): Promise<ExitCode> =>
  runOnDatabase(session, directory === undefined ? ['backup'] : ['backup', '--', directory]);

const restore = (session: Session, file: string, flags: { drill?: true; withoutKey?: true }): Promise<ExitCode> =>
  runOnDatabase(session, [
    'restore',
    ...(flags.drill ? ['--drill'] : []),
    ...(flags.withoutKey ? ['--without-key'] : []),
    '--',
    file,
  ]);

export const addBackups = (program: Command): void => {
  program
    .command('backup')
    .summary('back up the database')
    .description(
      `Writes the database to one file, also while Umpire runs, and names the key file that a restore needs. ${WHICH_DATABASE}`,
    )
    .argument('[directory]', 'where to write it; by default UMPIRE_BACKUP_DIR')
    .action(action(backup));
  program
    .command('restore')
    .summary('restore a backup, or rehearse that with --drill')
    .description(
      `Checks a backup, and replaces the database with it. Umpire must be stopped, and then starts with a change freeze, which lasts until "umpire unfreeze". ${WHICH_DATABASE}`,
    )
    .argument('<file>', 'a file from "umpire backup", or one of the regular backups')
    .option('--drill', 'only check that it could be restored; Umpire may be running')
    .option('--without-key', 'restore it although its key file is lost; "umpire lost-key reset" comes next')
    .action(action(restore));
};
