import { execFileSync } from 'node:child_process';
import manifest from '../../package.json' with { type: 'json' };
import { PROJECT } from '../machine/build.ts';
import type { Release, Run } from './history.ts';
import { requestedSlice, sliceOfCommit } from './slice.ts';

/**
 * The candidate chooses the slice, and later commits keep it. Otherwise each fix would make the suites of another slice due.
 * @throws with a sentence for the user
 */
export const releaseOf = (history: readonly Run[]): Release => {
  const { version } = manifest;
  if (process.env['UMPIRE_SLICE']) return { version, slice: String(requestedSlice() ?? 'all') };
  const first = history.find((run) => run.version === version && run.slice !== 'all');
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: PROJECT, encoding: 'utf8' });
  return { version, slice: first?.slice ?? String(sliceOfCommit(commit)) };
};
