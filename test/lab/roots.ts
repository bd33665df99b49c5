import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { addAbortListener, once } from 'node:events';
import { existsSync, globSync, readFileSync, readlinkSync } from 'node:fs';
import { mkdir, rename, rm, rmdir, symlink } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

import { lockDirectory } from './lock.ts';
import type { LabPaths } from './paths.ts';
import { LABS_DIRECTORY, ROOTS_DIRECTORY, SCRIPTS } from './paths.ts';
import type { Release } from './plan.ts';
import { RELEASES } from './plan.ts';
import type { Progress } from './progress.ts';

/** Where a tree, and so each of its hosts, has the packages of `host/extra-packages`. */
const REPOSITORY = 'var/cache/umpire-lab';
const STEP = '== ';
const PROGRESS_MS = 10_000;
const INTERRUPTIONS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The root tree of a release. Other packages give another name, so a tree never changes under the hosts that run on it. */
export function rootOf(release: Release, scripts = SCRIPTS): string {
  const lists = ['packages', 'extra-packages'].map((list) => readFileSync(join(scripts, list), 'utf8'));
  return treeOf(release, lists.join('\0'));
}

function treeOf(release: Release, recipe: string): string {
  return join(ROOTS_DIRECTORY, `${release}-${createHash('sha256').update(recipe).digest('hex').slice(0, 8)}`);
}

/**
 * Builds the root tree of a release, unless it exists. A second caller waits for the first.
 * @throws Error if the build fails or this process is interrupted; nothing of the tree is left then
 */
export function buildRoot(release: Release, say: Progress): Promise<void> {
  return buildTree('the root tree of the hosts', [release, rootOf(release)], say);
}

/**
 * Builds the files of a container image in the same way, with a script of `host/images`.
 * @returns their directory
 */
export async function buildImageTree(name: string, release: Release, say: Progress): Promise<string> {
  const script = join(SCRIPTS, `images/${name}.sh`);
  const tree = treeOf(release, readFileSync(script, 'utf8'));
  await buildTree(`the base image "${name}"`, [release, tree, script], say);
  return tree;
}

/** @param args those of `root.sh` */
async function buildTree(what: string, args: readonly [Release, string, ...string[]], say: Progress): Promise<void> {
  const [, root] = args;
  if (existsSync(root)) return;
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  for (const signal of INTERRUPTIONS) process.on(signal, interrupt);
  try {
    say(`building ${what} in ${root}; this takes a few minutes, once`);
    await mkdir(ROOTS_DIRECTORY, { recursive: true });
    await using lock = await lockDirectory(ROOTS_DIRECTORY, stop.signal);
    if (!existsSync(root)) await runBuild(args, lock.fd, stop.signal, say);
  } catch (failure) {
    throw stop.signal.aborted ? new Error('The build of the root tree was interrupted.', { cause: failure }) : failure;
  } finally {
    for (const signal of INTERRUPTIONS) process.off(signal, interrupt);
  }
}

/** @param lock a file descriptor, which the script inherits: it holds the lock while it cleans up after our death */
async function runBuild(args: readonly string[], lock: number, stop: AbortSignal, say: Progress): Promise<void> {
  const script = spawn('sh', [join(SCRIPTS, 'root.sh'), ...args], {
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe', lock],
  });
  const lines: string[] = [];
  for (const input of [script.stdout, script.stderr] as Readable[]) {
    createInterface({ input }).on('line', (line) => {
      if (line.startsWith(STEP)) say(`step ${line.slice(STEP.length)}`);
      else if (line.trim() !== '') lines.push(line);
    });
  }
  using _stopping = addAbortListener(stop, () => script.stdin?.end());
  using _progress = setInterval(() => say(`  ${lines.at(-1)?.slice(0, 100) ?? ''}`), PROGRESS_MS);
  await once(script, 'close');
  if (script.exitCode !== 0) throw new Error(['The root tree could not be built:', ...lines.slice(-20)].join('\n'));
}

/** Links a release's tree and its packages into a lab, which keeps using them even if the lists of packages change. */
export async function useRoot(paths: LabPaths, release: Release, say: Progress): Promise<void> {
  if (existsSync(paths.root(release))) return;
  await buildRoot(release, say);
  for (const directory of [dirname(paths.root(release)), paths.repository]) await mkdir(directory, { recursive: true });
  await symlink(rootOf(release), paths.root(release));
  await symlink(join(rootOf(release), REPOSITORY), join(paths.repository, release));
}

/**
 * Removes all root trees, including those of base images and of earlier lists of packages.
 * @throws Error if a lab is using one
 */
export async function removeRoots(say: Progress): Promise<void> {
  if (!existsSync(ROOTS_DIRECTORY)) return;
  await using _lock = await lockDirectory(ROOTS_DIRECTORY);
  const users = labsOnRoots();
  if (users.length > 0) throw new Error(`Take these labs down first: ${users.join(', ')}.`);
  const patterns = RELEASES.flatMap((release) => [release, `${release}-${'[0-9a-f]'.repeat(8)}{,.new}`]);
  for (const name of globSync(patterns, { cwd: ROOTS_DIRECTORY })) {
    const root = join(ROOTS_DIRECTORY, name);
    // If this is interrupted, what is left must not pass for a tree.
    const discarded = root.replace(/(\.new)?$/, '.new');
    await rename(root, discarded);
    await rm(discarded, { recursive: true });
    say(`removed ${root}`);
  }
  // Fails if somebody else has files there.
  await rmdir(ROOTS_DIRECTORY).catch(() => undefined);
}

function labsOnRoots(): string[] {
  const links = globSync(join(LABS_DIRECTORY, '*/roots/*'));
  const ours = links.filter((link) => dirname(readlinkSync(link)) === ROOTS_DIRECTORY);
  return [...new Set(ours.map((link) => relative(LABS_DIRECTORY, join(link, '../..'))))];
}
