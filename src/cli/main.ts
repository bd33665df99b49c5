import { isMainThread } from 'node:worker_threads';
import { CommanderError } from 'commander';
import { failureLine } from './check/checkmk.ts';
import { usageLine } from './check/plugin.ts';
import { complete } from './commands/completion.ts';
import { EXIT } from './exit.ts';
import { failureText } from './failure.ts';
import { isLocal, runLocal } from './local.ts';
import { makeProgram } from './program.ts';
import { readInThread } from './spreadsheet/read-clusters.ts';

/* The entry of `dist/umpire.cjs`. The whole command is one file, so its one worker thread starts here too. */

const run = async (args: readonly string[]): Promise<void> => {
  if (args[0] === '__complete') return complete(makeProgram(), args.slice(1));
  if (isLocal(args)) process.exitCode = await runLocal(args);
  else await makeProgram().parseAsync(args.length === 0 ? ['--help'] : args, { from: 'user' });
};

/** `--context` is the only global option with a value. */
const commandIn = (args: readonly string[]): string | undefined =>
  args.find((word, at) => !word.startsWith('-') && args[at - 1] !== '--context');

const exitCodeOfMisuse = (thrown: unknown, args: readonly string[]): number => {
  if (thrown instanceof CommanderError && thrown.exitCode === 0) return EXIT.yes;
  if (!(thrown instanceof CommanderError)) process.stderr.write(`${failureText(thrown)}\n`);
  const isCheck = commandIn(args) === 'check';
  if (isCheck && args.includes('--checkmk')) process.stdout.write(failureLine(failureText(thrown)));
  else if (args.includes('--json'))
    process.stdout.write(
      `${JSON.stringify({ type: 'urn:umpire:problem:wrong_usage', code: 'wrong_usage', detail: failureText(thrown) })}\n`,
    );
  else if (isCheck) process.stdout.write(usageLine(failureText(thrown)));
  // To a monitoring system, 2 would mean that a cluster is lost.
  return isCheck ? EXIT.unknown : EXIT.usage;
};

/** Runs any command, and sets the exit code. */
const runProgram = (args: readonly string[]): Promise<void> =>
  run(args).catch((thrown: unknown) => {
    process.exitCode = exitCodeOfMisuse(thrown, args);
  });

const flushed = (stream: NodeJS.WriteStream): Promise<unknown> => new Promise((resolve) => stream.write('', resolve));

// `umpire clusters | head` closes the pipe.
process.stdout.on('error', () => process.exit());

void (isMainThread ? runProgram(process.argv.slice(2)) : readInThread())
  .then(() => Promise.all([flushed(process.stdout), flushed(process.stderr)]))
  // A request or a timer that has lost a race must not keep the command alive.
  .then(() => process.exit());
