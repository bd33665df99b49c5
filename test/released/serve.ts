import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Instant } from '../../src/kernel/time.ts';

/*
 * serve.ts MAIN TIME SOCKET [EVENTS PORT]: the built service on a unix socket, with a clock that stands still at TIME. With EVENTS it has
 * a worker, and what a webhook at PORT gets is appended to that file. Ends when the process that started it closes the channel, or is gone.
 */
const [main = '', time = '', socket = '', eventsFile, port] = process.argv.slice(2);

type Internals = typeof import('../../src/internals.ts');
const built = (file: string): string => join(dirname(main), file);

/** 1.0.0 and 1.1.0 were not bundled, and their loops cannot be run by hand. */
const importUnbundled = async (): Promise<Pick<Internals, 'createApp' | 'readConfig'> & Partial<Internals>> => {
  await import('reflect-metadata');
  return { ...(await import(built('create-app.js'))), ...(await import(built('platform/config/config.js'))) };
};

const { createApp, readConfig, Loops, RefreshNodes } = existsSync(built('internals.js'))
  ? ((await import(built('internals.js'))) as Internals)
  : await importUnbundled();

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));

if (eventsFile !== undefined) {
  // The network namespace has no other interface, so nothing leaves it.
  execFileSync('ip', ['link', 'set', 'lo', 'up'], { env: { PATH: `${process.env['PATH']}:/usr/sbin` } });
  createServer((request, response) => {
    void text(request).then((body) => (appendFileSync(eventsFile, `${body}\n`), response.end()));
  }).listen(Number(port), '127.0.0.1');
}

let now = Number(time);
/** No login ever ends, so the worker has only the stored readings, which get old when the clock is advanced. */
const never = (): Promise<never> => new Promise(() => undefined);
const umpire = await createApp(
  // The recordings were made without backups.
  { ...read.config, backups: null, role: eventsFile === undefined ? 'api' : 'all' },
  { clock: { now: () => now as Instant }, ...(eventsFile && { ssh: { connect: never, readHostKey: never } }) },
);
// `umpire what-if` has the nodes read first, but the recorded ones do not exist.
if (RefreshNodes) umpire.app.get(RefreshNodes).run = () => Promise.resolve();
// Otherwise it misses a worker after a while, and its answers would depend on the speed of the machine.
if (Loops && eventsFile === undefined) umpire.app.get(Loops).elapsedMs = () => 0;
await umpire.app.listen(socket);

const ROUND = ['expire-views', 'evaluate-alerts', 'update-incidents', 'deliver-notices'] as const;
const UNBUNDLED_MS = 8_000;

const work = async (): Promise<void> => {
  if (!Loops) return sleep(UNBUNDLED_MS);
  for (const name of [...ROUND, ...ROUND, ...ROUND]) await umpire.app.get(Loops).run(name);
};

process.on('message', (ms: number) => {
  now += ms;
  void work().then(() => process.send?.('worked'));
});
// A worker would wait for its logins.
process.once('disconnect', () => (eventsFile ? process.exit() : void umpire.close().finally(() => process.exit())));
process.send?.('listening');
