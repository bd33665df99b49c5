import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { PROJECT } from './machine/build.ts';

const SCRIPT = readFileSync(join(PROJECT, 'src/node.sh'), 'utf8');
const [, RELEASE] = /^RELEASE=(.+)$/m.exec(SCRIPT) ?? [];
const NAME = `node-v${RELEASE}-linux-${process.arch}`;
const MICROMAMBA = spawnSync('sh', ['-c', 'command -v micromamba'], { encoding: 'utf8' }).stdout.trim();
const NO_MICROMAMBA = 'micromamba is not installed; mamba.readthedocs.io explains how to install it';
/** Where nothing may be skipped, its absence is a failure. */
const isMicromambaSkipped = MICROMAMBA === '' && !process.env['CI'];
const whyMicromambaSkipped = isMicromambaSkipped ? ` (skipped: ${NO_MICROMAMBA})` : '';

describe('src/node.sh, which finds the Node that the project runs on', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-node-'));
  let downloads = 0;
  const mirror = createServer((request, response) => {
    if (request.url !== `/v${RELEASE}/${NAME}.tar.gz`) return void response.writeHead(404).end();
    downloads++;
    response.end(readFileSync(join(directory, 'archive')));
  });
  const programOf = (path: string, text: string): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `#!/bin/sh\n${text}`);
    chmodSync(path, 0o755);
  };
  /** The node that runs this test, with a fixed answer to the script's version check. */
  const nodeThatIs = (newEnough: boolean): string =>
    `[ "$1" != --eval ] || exit ${newEnough ? 0 : 1}\nexec '${process.execPath}' "$@"\n`;

  /** A project with its packages installed, on a machine whose own node is new enough or not, and that knows these digests. */
  const project = (machine: { newEnough: boolean; digest?: string; tools?: Record<string, string> }): string => {
    const root = mkdtempSync(join(directory, 'project-'));
    mkdirSync(join(root, 'node_modules/.bin'), { recursive: true });
    programOf(join(root, 'machine/node'), nodeThatIs(machine.newEnough));
    for (const [name, text] of Object.entries(machine.tools ?? {})) programOf(join(root, 'machine', name), text);
    const digest =
      machine.digest ??
      createHash('sha256')
        .update(readFileSync(join(directory, 'archive')))
        .digest('hex');
    mkdirSync(join(root, 'src'));
    writeFileSync(join(root, 'src/node.sh'), SCRIPT.replace(/^(SHA256_\w+)=.+$/gm, `$1=${digest}`));
    return root;
  };
  const run = async (root: string, argument = '6 * 7') => {
    const url = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}`;
    const env = { ...process.env, PATH: `${join(root, 'machine')}:/usr/bin:/bin`, NODEJS_ORG_MIRROR: url };
    const child = spawn('sh', [join(root, 'src/node.sh'), '--print', argument], { env });
    let said = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text: Buffer) => (said += text.toString()));
    const code = await new Promise((resolve) => child.on('close', resolve));
    return { code, said };
  };

  beforeAll(async () => {
    // Packed like the official archive, with a small stub instead of the 100 MB binary.
    programOf(join(directory, NAME, 'bin/node'), nodeThatIs(true));
    spawnSync('tar', ['--create', '--gzip', '--file', join(directory, 'archive'), '--directory', directory, NAME]);
    await new Promise<void>((resolve) => mirror.listen(0, '127.0.0.1', resolve));
  });
  afterAll(() => {
    mirror.close();
    rmSync(directory, { recursive: true });
  });

  it("uses the machine's own if it is new enough", async () => {
    const root = project({ newEnough: true });
    expect(await run(root)).toEqual({ code: 0, said: '42\n' });
    expect(realpathSync(join(root, 'node_modules/.bin/node'))).toBe(join(root, 'machine/node'));
  });

  it('does so on a system without flock, and says what to do if it cannot download one', async () => {
    const tools = { flock: 'exit 127\n', uname: 'case $1 in -s) echo Darwin ;; *) echo arm64 ;; esac\n' };
    expect(await run(project({ newEnough: true, tools }))).toEqual({ code: 0, said: '42\n' });
    const { code, said } = await run(project({ newEnough: false, tools }));
    expect(code).toBe(1);
    expect(said).toContain('None can be brought along for Darwin on arm64.\nInstall Node 24 or newer, or micromamba,');
  });

  it('downloads the official build if the machine’s is too old, only once even for two concurrent starts', async () => {
    const root = project({ newEnough: false });
    downloads = 0;
    const answers = await Promise.all([run(root), run(root)]);
    expect(answers.map(({ said }) => said).sort()).toEqual(['42\n', 'bringing Node 24 along\n42\n']);
    expect(await run(root)).toEqual({ code: 0, said: '42\n' });
    expect(downloads).toBe(1);
  });

  it('never runs a download with the wrong digest, deletes it, and says what to do', async () => {
    const root = project({ newEnough: false, digest: '0'.repeat(64) });
    const { code, said } = await run(root);
    expect(code).toBe(1);
    expect(said).toContain('FAILED');
    expect(said).toContain('Install Node 24 or newer, or micromamba, and try again.');
    expect(existsSync(join(root, 'node_modules/.bin/node')) || existsSync(join(root, 'node_modules/.node'))).toBe(
      false,
    );
  });

  it('falls back to the official build if conda-forge does not answer', async () => {
    const root = project({ newEnough: false, tools: { micromamba: 'echo "no channel" >&2; exit 1\n' } });
    expect(await run(root)).toEqual({ code: 0, said: 'bringing Node 24 along\nno channel\n42\n' });
  });

  it.skipIf(isMicromambaSkipped)(
    `uses conda-forge's if possible${whyMicromambaSkipped}`,
    { tags: 'thorough' },
    async () => {
      expect(MICROMAMBA, NO_MICROMAMBA).not.toBe('');
      const root = project({ newEnough: false, tools: { micromamba: `exec '${MICROMAMBA}' "$@"\n` } });
      downloads = 0;
      const { code, said } = await run(root, 'process.version');
      expect({ code, downloads }).toEqual({ code: 0, downloads: 0 });
      expect(said).toMatch(/^bringing Node 24 along\n(?:.*\n)*v24\./);
      expect((await run(root, 'process.version')).said).toMatch(/^v24\.\S+\n$/);
    },
  );
});
