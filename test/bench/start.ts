import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { quantile } from '../e2e/vote-gaps.ts';
import { buildWhenStale, PROJECT } from '../machine/build.ts';
import { copyRelease } from '../package/package.ts';

/*
 * The processor time from the start of the service until `/readyz` answers, against that of an empty Node. It is copied and started as
 * `umpire install` does, with default settings. After an upgrade, its compile cache is empty.
 */
const ROUNDS = 5;
const MOST_RATIO = 18;
const RESULT = 'bench-results/start.json';
const TICK_MS = 10;

interface Start {
  readonly ms: number;
  readonly mb: number;
}

/** The mean of a few runs, because one is short. */
const emptyMs = async (node: string, empty: string): Promise<number> => {
  const line = 'TIMEFORMAT="%3U %3S"; time for _ in 1 2 3 4 5; do "$@"; done';
  const { stderr } = await promisify(execFile)('/bin/bash', ['--norc', '-c', line, 'bash', node, empty], { env: {} });
  const [user = NaN, system = NaN] = stderr.split(' ').map(Number);
  return ((user + system) * 1000) / 5;
};

/** Of all its threads and ended children, and of the program that it has replaced (proc_pid_stat(5)). */
const usageOf = (pid: number | undefined): Start => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  const kb = Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
  return { ms: ticks * TICK_MS, mb: kb / 1024 };
};

const start = async (release: string, settings: string, cache: string): Promise<Start> => {
  const node = join(release, 'node');
  const args = [
    join(release, 'dist/src/with-settings.js'),
    'service',
    settings,
    node,
    join(release, 'dist/src/main.js'),
  ];
  const service = spawn(node, args, {
    env: { NODE_ENV: 'production', NODE_COMPILE_CACHE: cache },
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const ended = once(service, 'exit');
  try {
    for await (const line of createInterface({ input: service.stdout })) {
      const url = /^listening on (\S+)/.exec(line)?.[1];
      if (url && (await fetch(`${url}/readyz`)).ok) return usageOf(service.pid);
    }
    throw new Error('the service did not become ready');
  } finally {
    service.kill();
    await ended;
  }
};

if ((await buildWhenStale()) !== 0) process.exit(1);
using home = mkdtempDisposableSync(join(tmpdir(), 'umpire-start-'));
const release = join(home.path, 'release');
const settings = join(home.path, 'umpire.env');
const empty = join(home.path, 'empty.cjs');
await copyRelease(PROJECT, release);
writeFileSync(
  settings,
  `UMPIRE_LISTEN=127.0.0.1:0\nUMPIRE_DATA=${home.path}/data\nUMPIRE_BACKUP_DIR=${home.path}/backups\n`,
);
writeFileSync(empty, '');

// The first start creates the database, and fills the cache.
const cache = join(home.path, 'cache');
await start(release, settings, cache);
const rounds: (Start & { readonly emptyMs: number; readonly uncachedMs: number })[] = [];
// In turns, so that the load of the machine affects both alike.
while (rounds.length < ROUNDS)
  rounds.push({
    emptyMs: await emptyMs(join(release, 'node'), empty),
    ...(await start(release, settings, cache)),
    uncachedMs: (await start(release, settings, `${cache}-${rounds.length}`)).ms,
  });

const median = (of: (round: (typeof rounds)[number]) => number): number =>
  Number(quantile(rounds.map(of), 0.5).toFixed(1));
const result = {
  emptyMs: median((round) => round.emptyMs),
  readyMs: median((round) => round.ms),
  ratio: median((round) => round.ms / round.emptyMs),
  ratioWithEmptyCache: median((round) => round.uncachedMs / round.emptyMs),
  memoryMb: median((round) => round.mb),
};
const text = `${JSON.stringify(result, null, 2)}\n`;
process.stdout.write(text);
mkdirSync('bench-results', { recursive: true });
writeFileSync(RESULT, text);
if (result.ratio > MOST_RATIO) process.exitCode = 1;
