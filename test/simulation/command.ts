import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { join } from 'node:path';

/** In a process of its own, because it replaces the timers for good. */
export const runSimulation = (...args: readonly string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, ['--single-threaded', join(import.meta.dirname, 'run.ts'), ...args], {
    encoding: 'utf8',
  });
