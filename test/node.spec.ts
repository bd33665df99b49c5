/** @module-tag thorough */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { PROJECT } from './machine/build.ts';
import { startProxiedMirror } from './package/proxied-mirror.ts';

const SCRIPT = readFileSync(join(PROJECT, 'scripts/node.sh'), 'utf8');
const [, RELEASE = ''] = /^RELEASE=(.+)$/m.exec(SCRIPT) ?? [];
const NAMES = [`linux-${process.arch}`, 'darwin-arm64', 'darwin-x64'].map((system) => `node-v${RELEASE}-${system}`);
const MICROMAMBA = spawnSync('sh', ['-c', 'command -v micromamba'], { encoding: 'utf8' }).stdout.trim();
const NO_MICROMAMBA = 'micromamba is not installed; mamba.readthedocs.io explains how to install it';
/** Where nothing may be skipped, its absence is a failure. */
const isMicromambaSkipped = MICROMAMBA === '' && !process.env['CI'];
const whyMicromambaSkipped = isMicromambaSkipped ? ` (skipped: ${NO_MICROMAMBA})` : '';

describe('scripts/node.sh, which finds the Node that the project runs on', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-node-'));
  let downloads = 0;
  const mirror = createServer((request, response) => {
    if (!NAMES.some((name) => request.url === `/v${RELEASE}/${name}.tar.gz`)) return void response.writeHead(404).end();
    downloads++;
    response.end(readFileSync(join(directory, 'archive')));
  });
  const programOf = (path: string, text: string): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `#!/bin/sh\n${text}`);
    chmodSync(path, 0o755);
  };
  /** The node that runs this test, claiming another version. */
  const nodeOf = (version: string): string => {
    const claim = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
    return `[ "$1" != --version ] || exec echo v${version}\nexec '${process.execPath}' --import '${claim}' "$@"\n`;
  };

  /** A project with its packages installed, on a machine with this version of Node. It knows these digests. */
  const project = (machine: { node: string; digest?: string; tools?: Record<string, string> }): string => {
    const root = mkdtempSync(join(directory, 'project-'));
    mkdirSync(join(root, 'node_modules/.bin'), { recursive: true });
    programOf(join(root, 'machine/node'), nodeOf(machine.node));
    for (const [name, text] of Object.entries(machine.tools ?? {})) programOf(join(root, 'machine', name), text);
    const digest =
      machine.digest ??
      createHash('sha256')
        .update(readFileSync(join(directory, 'archive')))
        .digest('hex');
    mkdirSync(join(root, 'scripts'));
    writeFileSync(join(root, 'scripts/node.sh'), SCRIPT.replace(/^(SHA256_\w+)=.+$/gm, `$1=${digest}`));
    return root;
  };
  const run = (root: string, argument = '6 * 7') =>
    runOn(root, 'sh', join(root, 'scripts/node.sh'), '--print', argument);
  const runOn = async (root: string, program: string, ...args: string[]) => {
    const url = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}`;
    const env = { ...process.env, PATH: `${join(root, 'machine')}:/usr/bin:/bin`, NODEJS_ORG_MIRROR: url };
    const child = spawn(program, args, { env });
    let said = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text: Buffer) => (said += text.toString()));
    const code = await new Promise((resolve) => child.on('close', resolve));
    return { code, said };
  };

  beforeAll(async () => {
    // Packed like the official archive, with a small stub instead of the 100 MB binary.
    for (const name of NAMES) {
      programOf(join(directory, name, 'bin/node'), nodeOf(RELEASE));
      writeFileSync(join(directory, name, 'LICENSE'), '');
    }
    spawnSync('tar', ['--create', '--gzip', '--file', join(directory, 'archive'), '--directory', directory, ...NAMES]);
    await new Promise<void>((resolve) => mirror.listen(0, '127.0.0.1', resolve));
  });
  afterAll(() => {
    mirror.close();
    rmSync(directory, { recursive: true });
  });

  it.each(['24.16.0', '24.100.1', '26.1.0'])("uses the machine's own Node %s", async (node) => {
    const root = project({ node });
    expect(await run(root)).toEqual({ code: 0, said: '42\n' });
    expect(realpathSync(join(root, 'node_modules/.bin/node'))).toBe(join(root, 'machine/node'));
  });

  it.each(['20.0.0', '22.22.3', '24.3.0', '24.14.1', '25.8.2', '26.0.0', '27.0.0'])(
    'replaces Node %s',
    async (node) => {
      const { said } = await run(project({ node }), 'process.versions.node');
      expect(said).toBe(`Installing Node 24 for Umpire\n${RELEASE}\n`);
    },
  );

  it('replaces an unsupported Node that it has chosen earlier, or that conda-forge offers', async () => {
    const micromamba = 'mkdir -p "$5/bin" && cp "$(command -v node)" "$5/bin/node"\n';
    const root = project({ node: '24.14.1', tools: { micromamba } });
    symlinkSync(join(root, 'machine/node'), join(root, 'node_modules/.bin/node'));
    expect((await run(root, 'process.versions.node')).said).toBe(`Installing Node 24 for Umpire\n${RELEASE}\n`);
  });

  it('prefers the Node of its caller if that is supported, and then writes nothing', async () => {
    const root = project({ node: '20.20.2', tools: { good: nodeOf('26.1.0'), bad: nodeOf('25.8.2') } });
    const versionWith = async (name: string) =>
      (
        await runOn(
          root,
          'sh',
          join(root, 'scripts/node.sh'),
          '--prefer',
          join(root, 'machine', name),
          '-p',
          'process.versions.node',
        )
      ).said;
    expect(await versionWith('good')).toBe('26.1.0\n');
    expect(existsSync(join(root, 'node_modules/.bin/node'))).toBe(false);
    expect(await versionWith('bad')).toBe(`Installing Node 24 for Umpire\n${RELEASE}\n`);
  });

  it('works on a system without flock, and says what to do if it cannot download one', async () => {
    const tools = { flock: 'exit 127\n', uname: 'case $1 in -s) echo FreeBSD ;; *) echo arm64 ;; esac\n' };
    expect(await run(project({ node: '24.16.0', tools }))).toEqual({ code: 0, said: '42\n' });
    const { code, said } = await run(project({ node: '20.20.2', tools }));
    expect(code).toBe(1);
    expect(said).toContain('It cannot be downloaded for FreeBSD on arm64.\nInstall one of them, or micromamba,');
  });

  it.each(['arm64', 'x86_64'])('downloads the official build for macOS on %s, and checks it', async (machine) => {
    const uname = `case $1 in -s) echo Darwin ;; *) echo ${machine} ;; esac\n`;
    const tools = { flock: 'exit 127\n', sha256sum: 'exit 127\n', uname };
    expect(await run(project({ node: '20.20.2', tools }))).toEqual({
      code: 0,
      said: 'Installing Node 24 for Umpire\n42\n',
    });
    expect(await run(project({ node: '20.20.2', tools, digest: '0'.repeat(64) }))).toMatchObject({ code: 1 });
  });

  it('downloads the official build if the machine’s is too old, only once even for two concurrent starts', async () => {
    const root = project({ node: '20.20.2' });
    downloads = 0;
    const answers = await Promise.all([run(root), run(root)]);
    expect(answers.map(({ said }) => said).sort()).toEqual(['42\n', 'Installing Node 24 for Umpire\n42\n']);
    expect(await run(root)).toEqual({ code: 0, said: '42\n' });
    expect(downloads).toBe(1);
  });

  it.each(['curl', 'apt-helper'])('downloads through the proxy in https_proxy, with %s', async (program) => {
    await using proxy = await startProxiedMirror(readFileSync(join(directory, 'archive')));
    const root = project({ node: '20.20.2' });
    for (const name of readdirSync('/usr/bin').filter((one) => one !== 'node' && (one !== 'curl' || program === one)))
      symlinkSync(join('/usr/bin', name), join(root, 'machine', name));
    const environment = Object.entries({ ...proxy.environment, PATH: join(root, 'machine') });
    const variables = environment.map(([name, value]) => `${name}=${value}`);
    expect(await runOn(root, 'env', '-i', ...variables, 'sh', join(root, 'scripts/node.sh'), '-p', '6 * 7')).toEqual({
      code: 0,
      said: 'Installing Node 24 for Umpire\n42\n',
    });
    expect(proxy.asked).toEqual(['nodejs.example:443']);
  });

  it('never runs a download with the wrong digest, deletes it, and says what to do', async () => {
    const root = project({ node: '20.20.2', digest: '0'.repeat(64) });
    const { code, said } = await run(root);
    expect(code).toBe(1);
    expect(said).toContain('FAILED');
    expect(said).toContain('Install one of them, or micromamba, and try again.');
    expect(existsSync(join(root, 'node_modules/.bin/node')) || existsSync(join(root, 'node_modules/.node'))).toBe(
      false,
    );
  });

  it('falls back to the official build if conda-forge does not answer', async () => {
    const root = project({ node: '20.20.2', tools: { micromamba: 'echo "no channel" >&2; exit 1\n' } });
    expect(await run(root)).toEqual({ code: 0, said: 'Installing Node 24 for Umpire\nno channel\n42\n' });
  });

  it.skipIf(isMicromambaSkipped)(`uses conda-forge's if possible${whyMicromambaSkipped}`, async () => {
    expect(MICROMAMBA, NO_MICROMAMBA).not.toBe('');
    const root = project({ node: '20.20.2', tools: { micromamba: `exec '${MICROMAMBA}' "$@"\n` } });
    downloads = 0;
    const { code, said } = await run(root, 'process.version');
    expect({ code, downloads }).toEqual({ code: 0, downloads: 0 });
    expect(said).toMatch(/^Installing Node 24 for Umpire\n(?:.*\n)*v24\./);
    expect((await run(root, 'process.version')).said).toMatch(/^v24\.\S+\n$/);
  });
});
