import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isRoot } from '../machine/tools.ts';
import type { Digests } from './history.ts';
import { coverageOf } from './rooms.ts';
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

export const digestsOf = (suite: Suite, files: Files): Digests => ({
  digest: digestOf(coveredBy(suite, files), files, suite.argv.slice(1)),
  projectDigest: digestOf([...files.keys()], files, []),
});

const digestOf = (paths: readonly string[], files: Files, args: readonly string[]): string => {
  const contents = paths.map((path) => [path, hashOf(files.get(path) ?? Buffer.of())]);
  return hash('sha256', JSON.stringify([process.version, isRoot, args, contents])).slice(0, 16);
};

/** A plan asks for the digests of every suite, and most of their files are the same. */
const hashes = new WeakMap<Buffer, string>();
const hashOf = (content: Buffer): string => {
  if (!hashes.has(content)) hashes.set(content, hash('sha256', content));
  return hashes.get(content) ?? '';
};

/** The test code that the suite refers to, and the other files except for the rooms that this code does not ask for. */
const coveredBy = (suite: Suite, files: Files): string[] => {
  if (suite.readsEveryFile) return [...files.keys()];
  const reached = reachedFrom(['vitest.config.ts', ...suite.argv, ...(suite.specs ?? [])], files);
  const ownCode = [...reached].filter((path) => !LISTS_ALL_SUITES.test(path)).map((path) => codeOf(path, files));
  const covers = coverageOf(ownCode.join('\n'));
  return [...files.keys()].filter((path) => (isTestCode(path) ? reached.has(path) : covers(path)));
};

/** Every suite on real daemons refers to these files, and their words are those of the others. */
const LISTS_ALL_SUITES = /^test\/(e2e\/worlds|machine)\//;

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
