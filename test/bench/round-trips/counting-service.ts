import { AsyncLocalStorage } from 'node:async_hooks';
import { loadService } from '../../e2e/internals.ts';
import { CountingLine } from './counting-line.ts';

const { createApp, DIRECT, PacedSsh, readConfig } = await loadService();

/*
 * The built service, whose jobs take a counting line. The order `{ roundTripMs }` is answered with the count of the line so far, and
 * begins a new one. Other logins, such as the regular checks, go on beside a job and do not count.
 */
let line = new CountingLine(0);
const isOfJob = new AsyncLocalStorage<boolean>();
const open = DIRECT.open.bind(DIRECT);
DIRECT.open = (...place) => (isOfJob.getStore() ? line.carry(() => open(...place)) : open(...place));
const connect = Reflect.get(PacedSsh.prototype, 'connect');
PacedSsh.prototype.connect = function (target, options) {
  // Only a job has a transcript.
  return isOfJob.run(options.onCommand !== undefined, () => connect.call(this, target, options));
};

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);

process.on('message', ({ roundTripMs }: { roundTripMs: number }) => {
  process.send?.(line.trips);
  line = new CountingLine(roundTripMs);
});
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${await umpire.listen()}\n`);
