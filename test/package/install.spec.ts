import { execFile, execFileSync } from 'node:child_process';
import {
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
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../src/platform/version.ts';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { pack } from './package.ts';

const COMPILERS = /^(.*-)?(gcc|g\+\+|cc|c\+\+|clang|make|python)([-\d.+]*)$/;

describe('the package, on a machine without a compiler', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-package-'));
  const bin = join(directory, 'bin');
  // What npm passes to its scripts would carry this project's settings along.
  const outside = Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(registry|cache))|^NODE_/.test(name));
  const env = { ...Object.fromEntries(outside), PATH: bin };
  const run = (program: string, args: string[], cwd = directory) => promisify(execFile)(program, args, { env, cwd });

  beforeAll(() => {
    // The machine's own programs, with its own Node.
    mkdirSync(bin);
    for (const from of (process.env['PATH'] ?? '')
      .split(':')
      .filter((path) => !path.includes('node_modules') && existsSync(path)))
      for (const name of readdirSync(from))
        if (!COMPILERS.test(name) && !existsSync(join(bin, name)) && existsSync(join(from, name)))
          symlinkSync(join(from, name), join(bin, name));
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  const install = async (what: string, prefix: string): Promise<void> => {
    await run('npm', ['install', '--global', '--prefer-offline', '--no-audit', '--prefix', prefix, what]);
    using user = new User({ ...env, UMPIRE_LISTEN: '127.0.0.1:0' }, [join(prefix, 'bin/umpire')]);
    Object.assign(user.env, { XDG_CONFIG_HOME: user.home, XDG_DATA_HOME: user.home });
    expect((await user.run('--version')).out).toBe(`${VERSION}\n`);
    const service = user.start('serve');
    try {
      await service.says(/listening on \S+\n/);
      const url = /listening on (\S+)/.exec(service.out)?.[1] ?? '';
      const page = await (await fetch(url, { headers: { Accept: 'text/html' } })).text();
      expect((await fetch(`${url}${/\/assets\/[^"]+/.exec(page)?.[0]}`)).status).toBe(200);
      expect((await user.run('add', 'customer', 'ACME')).exitCode).toBe(0);
      expect(await user.json('api', 'GET', 'customers/nothing')).toMatchObject({
        remedy: expect.stringContaining('Correct the request'),
      });
      expect((await user.run('report', 'access', '-o', '-')).out).toMatch(/^%PDF/);
      expect((await user.run('api', 'GET', '/docs/swagger-ui-bundle.js')).exitCode).toBe(0);
      expect((await user.run('api', 'GET', '/cli')).out).toMatch(/^#!\/usr\/bin\/env node/);
      expect((await user.run('backup', 'backups')).exitCode).toBe(0);
    } finally {
      expect((await service.stop()).exitCode).toBe(0);
    }
  };

  it('is installed from its tarball, and its client can be imported and type-checked', async () => {
    const prefix = join(directory, 'from-tarball');
    await install(pack(directory), prefix);
    const project = join(prefix, 'lib');
    const program = `import { Umpire } from 'umpire/client';\nconsole.log(typeof new Umpire({ url: '' }).clusters.all({ state: 'at-risk' }).next);\n`;
    for (const name of ['use.mjs', 'use.mts']) writeFileSync(join(project, name), program);
    expect((await run('node', ['use.mjs'], project)).stdout).toBe('function\n');
    const check = () =>
      run(
        process.execPath,
        [
          join(PROJECT, 'node_modules/@typescript/native/bin/tsc'),
          '--noEmit',
          '--strict',
          '--module',
          'nodenext',
          'use.mts',
        ],
        project,
      );
    await check();
    writeFileSync(join(project, 'use.mts'), program.replace('at-risk', 'risky'));
    await expect(check()).rejects.toMatchObject({ stdout: expect.stringContaining('"risky"') });
  });

  it('is installed from git', async () => {
    const repository = join(directory, 'repository');
    const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
      cwd: PROJECT,
      encoding: 'utf8',
    });
    for (const file of files
      .split('\0')
      .filter((one) => one && !one.startsWith('test/') && existsSync(join(PROJECT, one)))) {
      mkdirSync(dirname(join(repository, file)), { recursive: true });
      cpSync(join(PROJECT, file), join(repository, file));
    }
    const git = (...args: string[]) =>
      run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], repository);
    await git('init', '--quiet');
    await git('add', '--all');
    await git('commit', '--quiet', '--message', 'A copy');
    // The other test covers a machine whose Node is too old.
    rmSync(join(bin, 'node'));
    symlinkSync(process.execPath, join(bin, 'node'));
    await install(`git+file://${repository}`, join(directory, 'from-git'));
  });

  it('has a lock file with which npm ci compiles nothing, and runs no script of another package', () => {
    const { packages } = JSON.parse(readFileSync(join(PROJECT, 'package-lock.json'), 'utf8')) as {
      packages: Record<string, { hasInstallScript?: boolean; gypfile?: boolean; os?: string[] }>;
    };
    const scripted = Object.entries(packages).filter(
      ([, { hasInstallScript, os = ['linux'] }]) => hasInstallScript && os.includes('linux'),
    );
    expect([scripted, packages['node_modules/better-sqlite3']?.gypfile]).toEqual([[], false]);
  });
});
