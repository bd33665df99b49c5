import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from './build.ts';

const CACHE = join(PROJECT, 'node_modules/.cache');

/** A snapshot of Node's own start, with nothing of the project in it. It only fits the binary that made it. */
const emptySnapshot = (): string => {
  const snapshot = join(CACHE, `node-${process.version}-${Math.round(statSync(process.execPath).mtimeMs)}.blob`);
  if (existsSync(snapshot)) return snapshot;
  mkdirSync(CACHE, { recursive: true });
  const cwd = mkdtempSync(`${snapshot}.`);
  writeFileSync(join(cwd, 'empty.cjs'), '');
  execFileSync(process.execPath, ['--snapshot-blob', 'made.blob', '--build-snapshot', 'empty.cjs'], { cwd });
  renameSync(join(cwd, 'made.blob'), snapshot);
  rmSync(cwd, { recursive: true });
  return snapshot;
};

const hasOwnSnapshot = Reflect.get(process.config.variables, 'node_use_node_snapshot') === true;

/**
 * Arguments for Node where tests start it often. The builds of conda-forge and of Linux distributions have no start-up snapshot, so
 * they compile Node's own modules every time. That is a quarter of a start of the service or the command.
 */
export const QUICK_START: readonly string[] = hasOwnSnapshot ? [] : [`--snapshot-blob=${emptySnapshot()}`];
