import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRoot } from '../machine/tools.ts';
import type { Suite } from './suite.ts';

/** The content of each file of a project, by its path. */
export type Files = ReadonlyMap<string, Buffer>;

/** What git has or would add, as it is on the disk now. @throws with a sentence for the user, for example in another user's clone */
export const readProject = (project: string): Files => {
  const list = ['ls-files', '--cached', '--others', '--exclude-standard', '-z'];
  const { status, stdout, stderr, error } = spawnSync('git', list, {
    cwd: project,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  if (status !== 0) throw new Error(`git cannot list the files of the project:\n${error?.message ?? stderr.trim()}`);
  const paths = stdout.split('\0');
  const present = paths.filter((path) => path !== '' && existsSync(join(project, path))).sort();
  return new Map(present.map((path) => [path, readFileSync(join(project, path))]));
};

/** Changes when anything changes that could change the result of the suite. */
export const digestOf = (suite: Suite, files: Files): string => {
  const hash = createHash('sha256').update(JSON.stringify([process.version, isRoot, suite.argv.slice(1)]));
  for (const path of testedBy(suite, files))
    hash.update(`${path}\0${files.get(path)?.length}\0`).update(files.get(path) ?? '');
  return hash.digest('hex').slice(0, 16);
};

/**
 * Every file counts, with two exceptions, so that mending one test or one page does not undo hours of results: test code that the
 * suite never refers to, and the manual unless the suite's code names it.
 */
const testedBy = (suite: Suite, files: Files): string[] => {
  if (suite.readsEveryFile) return [...files.keys()];
  const reached = reachedFrom(['vitest.config.ts', ...suite.argv, ...(suite.specs ?? [])], files);
  const readsManual = [...reached].some((path) => NAMES_MANUAL.test(codeOf(path, files)));
  const counts = (path: string): boolean => {
    if (isTestCode(path)) return reached.has(path);
    return isManual(path) ? readsManual : true;
  };
  return [...files.keys()].filter(counts);
};

const NAMES_MANUAL = /['`](?:\.\.\/)*docs['`/]|\.md['`]/;
const isManual = (path: string): boolean =>
  path.startsWith('docs/') || /(?:^|\/)(?:README|CHANGELOG|SECURITY)\.md$/.test(path);
const isTestCode = (path: string): boolean => path.startsWith('test/') && path.endsWith('.ts');

const codeOf = (path: string, files: Files): string =>
  (files.get(path)?.toString() ?? '').replaceAll(/^\s*(?:\/\/|\/?\*).*$/gm, '');

/** These files, and the test code that they import or start, directly or not. */
const reachedFrom = (entries: readonly string[], files: Files): Set<string> => {
  const reached = new Set(entries.filter((path) => files.has(path)));
  // A set also visits what is added to it meanwhile.
  for (const path of reached)
    for (const [name] of codeOf(path, files).matchAll(/[\w./-]+\.ts\b/g))
      for (const base of [dirname(path), 'test', '.']) {
        const named = join(base, name);
        if (isTestCode(named) && files.has(named)) reached.add(named);
      }
  return reached;
};
