import { machineObstacle } from '../lab/machine.ts';
import { ROOTS_DIRECTORY } from '../lab/paths.ts';
import { spokenProgress } from '../lab/progress.ts';
import { play } from './play.ts';

const USAGE = `Usage: npm run demo [-- --once]

Boots real hosts, starts Umpire, gives four clusters their vote, and shows the votes until you press Ctrl-C. Needs root.

  --once      end after the first table, with exit code 0 only if every vote is ok
  UMPIRE_LAB  the name of the demo's lab (default: demo)
`;
const EXIT_USAGE = 64;
/** The shell's exit code for a program killed by SIGINT. */
const EXIT_INTERRUPTED = 130;

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const unknown = args.find((arg) => arg !== '--once');
if (unknown !== undefined) {
  process.stderr.write(`Unknown argument: ${unknown}\n\n${USAGE}`);
  process.exit(EXIT_USAGE);
}
const once = args.includes('--once');

const obstacle = machineObstacle();
if (obstacle !== null) {
  process.stderr.write(`The demo's hosts cannot run here. ${obstacle}\nUmpire alone runs anywhere: npm start\n`);
  process.exit(1);
}

const stop = new AbortController();
const say = spokenProgress();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    // Both the terminal and npm send us Ctrl-C, so a second signal must not force an exit.
    if (!stop.signal.aborted) say('stopping; waiting for work in progress');
    stop.abort();
  });
}
// A terminal that was closed, or a reader that went away, must not keep us from cleaning up.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => stop.abort());

const failures: unknown[] = [];
const cleanup = new AsyncDisposableStack();
const show = (text: string): void => void process.stdout.write(`${text}\n`);
try {
  await play({ labName: process.env['UMPIRE_LAB'] ?? 'demo', once, say, show, stop: stop.signal, cleanup });
} catch (failure) {
  // Failures after the stop are caused by it.
  if (!stop.signal.aborted) failures.push(failure);
}
await cleanup.disposeAsync().catch((failure: unknown) => failures.push(failure));
for (const failure of failures) say(`FAILED: ${failure instanceof Error ? failure.message : String(failure)}`);
if (failures.length === 0)
  say(`no lab is left; "npm run lab -- uninstall" removes the root trees in ${ROOTS_DIRECTORY}`);
process.exitCode = failures.length > 0 ? 1 : once && stop.signal.aborted ? EXIT_INTERRUPTED : 0;
