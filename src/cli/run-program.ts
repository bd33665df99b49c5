import { CommanderError } from 'commander';
import { failureText } from './failure.ts';
import { failureLine } from './check/checkmk.ts';
import { usageLine } from './check/plugin.ts';
import { complete } from './commands/completion.ts';
import { EXIT } from './exit.ts';
import { isLocal, runLocal } from './local.ts';
import { makeProgram } from './program.ts';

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
export const runProgram = (args: readonly string[]): Promise<void> =>
  run(args).catch((thrown: unknown) => {
    process.exitCode = exitCodeOfMisuse(thrown, args);
  });
