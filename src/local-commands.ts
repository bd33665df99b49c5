import { runVerify, VERIFY_USAGE, type Verdict } from './audit/verify-command.ts';

const run = async ([name, ...args]: readonly string[]): Promise<Verdict> => {
  if (name === 'audit' && args[0] === 'verify') return runVerify(args.slice(1));
  // These take a second to load.
  const { BACKUP_USAGE, runBackup, runRestore } = await import('./backups/backup-commands.ts');
  if (name === 'backup') return runBackup(args, process.env);
  if (name === 'restore') return runRestore(args, process.env, (await import('./entities.ts')).ENTITIES);
  return { exitCode: 2, lines: [BACKUP_USAGE, '', VERIFY_USAGE] };
};

const { exitCode, lines } = await run(process.argv.slice(2));
(exitCode === 2 ? process.stderr : process.stdout).write(`${lines.join('\n')}\n`);
process.exitCode = exitCode;
