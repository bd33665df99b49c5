import { Option, type Command } from 'commander';
import { verifyService, type VerifyFlags } from '../audit/verify-service.ts';
import { action } from '../command.ts';
import type { ExitCode } from '../exit.ts';
import type { Session } from '../session.ts';
import { runOnDatabase } from './backups.ts';

interface Flags extends VerifyFlags {
  readonly database?: string;
  readonly postgres?: true;
}

const NOT_CHECKED = 2;

const EXAMPLES = `
Without a server:
umpire audit verify EXPORT.ndjson --key VKEY [--checkpoint FILE]...
umpire audit verify --database DIRECTORY --key VKEY [--checkpoint FILE]...
umpire audit verify --postgres --key VKEY [--checkpoint FILE]...`;

const repeated = (text: string, earlier: readonly string[] = []): string[] => [...earlier, text];

const each = (flag: string, values: string | readonly string[] = []): string[] =>
  [values].flat().map((value) => `${flag}=${value}`);

const verify = async (session: Session, file: string | undefined, flags: Flags): Promise<ExitCode> => {
  const source = [
    ...each('--database', flags.database),
    ...(flags.postgres ? ['--postgres'] : []),
    ...(file === undefined ? [] : ['--', file]),
  ];
  if (source.length === 0) {
    const exitCode = await verifyService(session, flags);
    if (exitCode === NOT_CHECKED) session.terminal.say(EXAMPLES);
    return exitCode;
  }
  const given = [
    ...each('--key', flags.key),
    ...each('--former-key', flags.formerKey),
    ...each('--checkpoint', flags.checkpoint),
  ];
  return runOnDatabase(session, ['audit', 'verify', ...given, ...source]);
};

/** @param audit the command `umpire audit` */
export const addAuditVerify = (audit: Command): void => {
  audit
    .command('verify')
    .summary('prove that the log is intact')
    .description(
      'Downloads the audit log of the server that you are signed in to, and checks every hash and signature on this computer. It saves a checkpoint here, so that the next check also proves that nothing was rewritten or removed. Exits with 0 if the log is intact, 1 if it was tampered with, and 2 if it could not be checked.',
    )
    .argument('[export]', 'check this output of "umpire api GET audit/export" instead; - is standard input')
    .option('--database <directory>', 'check the data directory of an installation on SQLite instead')
    .option('--postgres', 'check the database in DATABASE_URL instead')
    .option('--key <vkey>', 'the key that must have signed the log, or a file with it; needed without a server')
    .option(
      '--checkpoint <file>',
      'a checkpoint that you kept elsewhere, which the log must continue; can be repeated',
      repeated,
    )
    .option('--former-key <vkey>', 'the key that signed such a checkpoint before "umpire lost-key reset"', repeated)
    .addOption(
      new Option('--start-over', 'ignore the saved checkpoint, because a backup was restored').conflicts([
        'database',
        'postgres',
      ]),
    )
    .addHelpText('after', EXAMPLES)
    .action(action(verify));
};
