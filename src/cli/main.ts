import { isMainThread } from 'node:worker_threads';
import { runProgram } from './run-program.ts';
import { readInThread } from './spreadsheet/reading-thread.ts';

/* The entry of `dist/umpire.cjs`. The whole command is one file, so its one worker thread starts here too. */

const run = async (args: readonly string[]): Promise<void> => (isMainThread ? runProgram(args) : readInThread());

const flushed = (stream: NodeJS.WriteStream): Promise<unknown> => new Promise((resolve) => stream.write('', resolve));

// `umpire clusters | head` closes the pipe.
process.stdout.on('error', () => process.exit());

void run(process.argv.slice(2))
  .then(() => Promise.all([flushed(process.stdout), flushed(process.stderr)]))
  // A request or a timer that has lost a race must not keep the command alive.
  .then(() => process.exit());
