import type { Command } from 'commander';
import { action } from '../command.ts';
import { wrongUsage, EXIT, type ExitCode } from '../exit.ts';
import { runLocal } from '../local.ts';
import type { Session } from '../session.ts';
import { authorizeHosts } from '../lost-key/authorize-hosts.ts';
import { replaceCas } from '../lost-key/replace-cas.ts';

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

const reset = async (session: Session, { plan }: { plan?: true }): Promise<ExitCode> => {
  const listed = await runOnDatabase(session, ['lost-key', 'reset', '--plan']);
  if (plan || listed !== EXIT.yes) return listed;
  await session.confirm('Is there really no copy of the key file? Then replace these secrets?');
  return runOnDatabase(session, ['lost-key', 'reset']);
};

export const addLostKey = (program: Command): void => {
  const lostKey = program
    .command('lost-key')
    .summary('recover from the loss of the key file')
    .description(
      'If no copy of the key file exists, run these three in their order. The votes continue, and the records, the history and the audit log are kept. If you have only a backup, begin with "umpire restore --without-key FILE".',
    );
  lostKey
    .command('reset')
    .summary('replace the secrets that can no longer be decrypted')
    .description(
      `Creates a key file if there is none, and replaces the secrets that it cannot decrypt, so that Umpire can start again. ${WHICH_DATABASE}`,
    )
    .option('--plan', 'only show what is lost')
    .action(action(reset));
  lostKey
    .command('authorize')
    .summary("put Umpire's new SSH keys on the hosts")
    .description(
      "Logs in to each host with your own ssh, and puts Umpire's new key in place of the lost one. It says what to do for the hosts that you cannot reach, and then exits with 1.",
    )
    .argument('[name]', 'only this cluster or arbiter')
    .option('-i, --identity <file>', 'your own SSH key')
    .action(action(authorizeHosts));
  lostKey
    .command('rollover')
    .summary('replace each CA whose key is lost')
    .description(
      'Starts a ca-rollover campaign for each qnetd whose CA has lost its key, and waits for them. Afterwards, certificates are renewed again.',
    )
    .option('--detach', 'do not wait for the end')
    .action(action(replaceCas));
};
