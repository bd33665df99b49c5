import { checkCluster } from './check/check-cluster.ts';
import { runCheck } from './check/plugin.ts';
import { usualCheckIn } from './check/usual-check.ts';

/*
 * The entry of `dist/umpire.cjs`: the whole command in one file. Every check pays for what is imported from here
 * without `import()`: `npm run bench -- check` measures it.
 */

const run = async (args: readonly string[]): Promise<void> => {
  const check = usualCheckIn(args);
  if (check) return runCheck(check.flags, check.timeoutMs, (login) => checkCluster(login, check.name));
  const { isMainThread } = await import('node:worker_threads');
  // The command is a single file, so its one thread starts here too.
  if (!isMainThread) return (await import('./spreadsheet/reading-thread.ts')).readInThread();
  const { runProgram } = await import('./run-program.ts');
  return runProgram(args);
};

const flushed = (stream: NodeJS.WriteStream): Promise<unknown> => new Promise((resolve) => stream.write('', resolve));

// `umpire clusters | head` closes the pipe.
process.stdout.on('error', () => process.exit());

void run(process.argv.slice(2))
  .then(() => Promise.all([flushed(process.stdout), flushed(process.stderr)]))
  // A request or a timer that has lost a race must not keep the command alive.
  .then(() => process.exit());
