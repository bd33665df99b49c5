import { runVerify, type CommandResult } from './audit/verify-command.ts';

/* The part of the `umpire` command that opens the database. `cli/commands` declares and explains its arguments. */

const run = async ([name, ...args]: readonly string[]): Promise<CommandResult> => {
  if (name === 'audit' && args[0] === 'verify') return runVerify(args.slice(1));
  // These take a second to load.
  const { runBackup, runReset, runRestore } = await import('./backups/backup-commands.ts');
  if (name === 'backup') return runBackup(args, process.env);
  const { ENTITIES } = await import('./entities.ts');
  if (name === 'restore') return runRestore(args, process.env, ENTITIES);
  if (name === 'restore-copy')
    return (await import('./standby/restore-copy.ts')).runRestoreCopy(args, process.env, ENTITIES);
  if (name === 'lost-key' && args[0] === 'reset') return runReset(args.slice(1), process.env, ENTITIES);
  return { exitCode: 2, lines: ['This file is a part of the "umpire" command. See "umpire --help".'] };
};

const { exitCode, lines } = await run(process.argv.slice(2));
(exitCode === 2 ? process.stderr : process.stdout).write(lines.map((line) => `${line}\n`).join(''));
process.exitCode = exitCode;
