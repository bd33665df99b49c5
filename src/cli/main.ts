import { CommanderError } from 'commander';
import { failureText } from './command.ts';
import { usageLine } from './commands/check.ts';
import { complete } from './commands/completion.ts';
import { EXIT } from './exit.ts';
import { isLocal, runLocal } from './local.ts';
import { makeProgram } from './program.ts';

/* The entry of `dist/umpire.cjs`: the whole command in one file, for Node 20 and newer. */

const run = async (args: readonly string[]): Promise<void> => {
  if (args[0] === '__complete') return complete(makeProgram(), args.slice(1));
  if (isLocal(args)) process.exitCode = await runLocal(args);
  else
    await makeProgram().parseAsync(
      args.length === 0 ? ['--help'] : args[0] === 'help' ? [...args.slice(1), '--help'] : args,
      { from: 'user' },
    );
};

/** `--context` is the only global option with a value. */
const commandIn = (args: readonly string[]): string | undefined =>
  args.find((word, at) => !word.startsWith('-') && args[at - 1] !== '--context');

const exitCodeOfMisuse = (thrown: unknown, args: readonly string[]): number => {
  if (thrown instanceof CommanderError && thrown.exitCode === 0) return EXIT.yes;
  if (!(thrown instanceof CommanderError)) process.stderr.write(`${failureText(thrown)}\n`);
  const isCheck = commandIn(args) === 'check';
  if (args.includes('--json'))
    process.stdout.write(
      `${JSON.stringify({ type: 'urn:umpire:problem:wrong_usage', code: 'wrong_usage', detail: failureText(thrown) })}\n`,
    );
  else if (isCheck) process.stdout.write(usageLine(failureText(thrown)));
  // To a monitoring system, 2 would mean that a cluster is lost.
  return isCheck ? EXIT.unknown : EXIT.usage;
};

const flushed = (stream: NodeJS.WriteStream): Promise<unknown> => new Promise((resolve) => stream.write('', resolve));

// `umpire clusters | head` closes the pipe.
process.stdout.on('error', () => process.exit());

const args = process.argv.slice(2);
void run(args)
  .catch((thrown: unknown) => (process.exitCode = exitCodeOfMisuse(thrown, args)))
  .then(() => Promise.all([flushed(process.stdout), flushed(process.stderr)]))
  // A request or a timer that has lost a race must not keep the command alive.
  .then(() => process.exit());
