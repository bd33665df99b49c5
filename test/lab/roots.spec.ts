import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';

import { command } from './command.ts';
import { Lab, labObstacle } from './lab.ts';
import { lockDirectory } from './lock.ts';
import { ownName } from './own-lab.ts';
import { SCRIPTS } from './paths.ts';
import { silentProgress } from './progress.ts';
import { buildRoot, rootOf } from './roots.ts';

const CLI = join(import.meta.dirname, 'cli.ts');
const PATIENTLY = { timeout: 60_000 };
const TREE = basename(rootOf('bookworm'));

/** Stands in for a debootstrap that is at work: it has mounted something, and a process of its own keeps writing. */
const BUSY = `mkdir -p "$4/proc" && mount -t tmpfs tmpfs "$4/proc"
setsid sh -c 'while :; do mkdir -p "$0/usr"; sleep 0.01; done' "$4" &
wait`;

let top = '';
let roots = '';

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'umpire-roots-'));
  roots = join(top, 'roots');
  mkdirSync(roots);
});
afterEach(() => rmSync(top, { recursive: true }));

describe('the name of a root tree', () => {
  it.each(['packages', 'extra-packages'])('changes with the list %s', (list) => {
    cpSync(SCRIPTS, top, { recursive: true });
    expect(rootOf('bookworm', top)).toBe(rootOf('bookworm'));
    appendFileSync(join(top, list), 'zsh\n');
    expect(rootOf('bookworm', top)).not.toBe(rootOf('bookworm'));
  });
});

describe.skipIf(labObstacle() !== null)('root trees', () => {
  const environment = () => ({ ...process.env, UMPIRE_LAB_ROOTS: roots, PATH: `${top}:${process.env['PATH']}` });
  const lab = (verb: string) => command([process.execPath, CLI, verb], { env: environment(), allowFailure: true });
  const fakeDebootstrap = (script: string): void =>
    writeFileSync(join(top, 'debootstrap'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const startInstall = () => {
    const child = spawn(process.execPath, [CLI, 'install'], { env: environment() });
    onTestFinished(() => void child.kill('SIGKILL'));
    const install = { child, said: '', ended: once(child, 'close') };
    child.stderr.on('data', (chunk: Buffer) => (install.said += String(chunk)));
    return install;
  };
  const builders = async (): Promise<string> =>
    (await command(['pgrep', '--full', `${roots}/`], { allowFailure: true })).stdout;

  it.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
    'leave nothing if %s ends their build',
    async (signal) => {
      fakeDebootstrap(BUSY);
      const install = startInstall();
      await expect.poll(() => existsSync(join(roots, `${TREE}.new/usr`)), PATIENTLY).toBe(true);
      install.child.kill(signal);
      await install.ended;
      if (signal === 'SIGKILL') await (await lockDirectory(roots)).close();
      else expect([install.child.exitCode, install.said]).toEqual([1, expect.stringContaining('was interrupted')]);
      expect(readdirSync(roots)).toEqual([]);
      await expect.poll(builders, PATIENTLY).toBe('');
      expect(readFileSync('/proc/self/mounts', 'utf8')).not.toContain(roots);
    },
  );

  it('leave nothing if their build fails, and say why it did', async () => {
    fakeDebootstrap('mkdir -p "$4/usr"; echo "E: no such mirror"; exit 1');
    expect(await lab('install')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringMatching(/step 1 of 3[^]*could not be built[^]*E: no such mirror/),
    });
    expect(readdirSync(roots)).toEqual([]);
  });

  it('are not built twice: a second caller waits for the first, and then says where the tree is', async () => {
    fakeDebootstrap('exit 1');
    await using first = await lockDirectory(roots);
    const second = startInstall();
    await expect.poll(() => second.said, PATIENTLY).toContain('building');
    mkdirSync(join(roots, TREE));
    await first.close();
    expect(await second.ended).toEqual([0, null]);
    expect(second.said).toContain(`the hosts boot from ${join(roots, TREE)}`);
    expect(second.said).not.toContain('step');
  });

  it('are removed by "uninstall", old and half-built ones too, but no other files', async () => {
    for (const name of [TREE, 'trixie', 'trixie-0123abcd.new', 'bookworm-notes'])
      mkdirSync(join(roots, name, 'usr'), { recursive: true });
    expect(await lab('uninstall')).toMatchObject({ exitCode: 0 });
    expect(readdirSync(roots)).toEqual(['bookworm-notes']);
    rmSync(join(roots, 'bookworm-notes'), { recursive: true });
    expect(await lab('uninstall')).toMatchObject({ exitCode: 0 });
    expect(existsSync(roots)).toBe(false);
  });

  it('are not removed while a lab runs on them', async () => {
    await buildRoot('bookworm', silentProgress);
    symlinkSync(rootOf('bookworm'), join(roots, TREE));
    onTestFinished(() => Lab.down(ownName()));
    await command([process.execPath, CLI, 'up', '--clusters', ''], {
      env: { ...environment(), UMPIRE_LAB: ownName() },
    });
    expect(await lab('uninstall')).toMatchObject({
      exitCode: 1,
      stderr: `Take these labs down first: ${ownName()}.\n`,
    });
    expect(readdirSync(roots)).toEqual([TREE]);
  });
});
