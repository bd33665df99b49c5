import { execFile } from 'node:child_process';
import { existsSync, globSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { VERSION } from '../../src/platform/version.ts';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { copyRelease, copySources, listedIn, OUTSIDE_NPM, packagesIn } from './package.ts';

const COMPILERS = /^(.*-)?(gcc|g\+\+|cc|c\+\+|clang|make|python)([-\d.+]*)$/;
/** With whole dependencies, it would be over 200. */
const MOST_INSTALLED_MB = 70;
const TSC = join(PROJECT, 'node_modules/@typescript/native/bin/tsc');

describe('the package, on a machine without a compiler', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-package-'));
  const bin = join(directory, 'bin');
  const env = { ...OUTSIDE_NPM, PATH: bin };
  const run = (program: string, args: string[], cwd = directory) => promisify(execFile)(program, args, { env, cwd });

  beforeAll(() => {
    // The machine's own programs.
    mkdirSync(bin);
    for (const from of (process.env['PATH'] ?? '')
      .split(':')
      .filter((path) => !path.includes('node_modules') && existsSync(path)))
      for (const name of readdirSync(from))
        if (!COMPILERS.test(name) && !existsSync(join(bin, name)) && existsSync(join(from, name)))
          symlinkSync(join(from, name), join(bin, name));
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  /** @returns the directory of the installed package */
  const install = async (what: string, prefix: string, network = '--prefer-offline'): Promise<string> => {
    await run('npm', ['install', '--global', network, '--no-audit', '--prefix', prefix, what]);
    const installed = join(prefix, 'lib/node_modules/umpire');
    expect(globSync('node_modules/{@scarf,cpu-features,msgpackr-extract,nan}', { cwd: installed })).toEqual([]);
    const { stdout } = await run('du', ['--summarize', '--apparent-size', '--block-size=MB', installed]);
    expect(Number.parseInt(stdout)).toBeLessThan(MOST_INSTALLED_MB);
    return installed;
  };

  /** Uses each kind of file that the service needs besides its code. */
  const expectToWork = async (command: string): Promise<void> => {
    using user = new User({ ...env, UMPIRE_LISTEN: '127.0.0.1:0' }, [command]);
    Object.assign(user.env, { XDG_CONFIG_HOME: user.home, XDG_DATA_HOME: user.home });
    expect((await user.run('--version')).out).toBe(`${VERSION}\n`);
    const service = user.start('serve');
    try {
      await service.says(/listening on \S+\n/);
      const url = /listening on (\S+)/.exec(service.out)?.[1] ?? '';
      const page = await (await fetch(url, { headers: { Accept: 'text/html' } })).text();
      expect((await fetch(`${url}${/\/assets\/[^"]+/.exec(page)?.[0]}`)).status).toBe(200);
      expect((await fetch(`${url}/manual/how-to/nodes`)).status).toBe(200);
      expect((await user.run('add', 'customer', 'ACME')).exitCode).toBe(0);
      expect(await user.json('api', 'GET', 'customers/nothing')).toMatchObject({
        remedy: expect.stringContaining('Correct the request'),
      });
      expect((await user.run('report', 'access', '-o', '-')).out).toMatch(/^%PDF/);
      expect((await user.run('report', 'audit', '-o', '-')).out).toMatch(/^PK.*\/verify-audit\.py/s);
      expect((await user.run('api', 'GET', '/docs/swagger-ui-bundle.js')).exitCode).toBe(0);
      expect((await user.run('api', 'GET', '/cli')).out).toMatch(/^#!\/usr\/bin\/env node/);
      expect((await user.run('backup', 'backups')).exitCode).toBe(0);
    } finally {
      expect((await service.stop()).exitCode).toBe(0);
    }
  };

  it('is installed from its tarball, and its client can be imported and type-checked', async () => {
    // Packing replaces node_modules for a moment, and other tests use that of the project.
    const clone = join(directory, 'clone');
    copySources(clone);
    await run('cp', ['-a', `${PROJECT}/node_modules/.`, join(clone, 'node_modules')]);
    const cloneFiles = (): string[] => globSync(['{.,}*', 'node_modules/{.,}*/*'], { cwd: clone }).toSorted();
    const before = cloneFiles();
    const pack = ['pack', '--silent', '--pack-destination', directory];
    const tarball = join(directory, (await run('npm', pack, clone)).stdout.trim());
    expect(cloneFiles()).toEqual([...before, 'compiled', 'dist'].toSorted());

    const prefix = join(directory, 'from-tarball');
    const installed = await install(tarball, prefix, '--offline');
    expect(globSync('node_modules/better-sqlite3/prebuilds/linux-*', { cwd: installed })).toHaveLength(2);
    expect(listedIn(join(installed, 'dist/sbom.cdx.json'), 'service')).toEqual(packagesIn(installed));
    await expectToWork(join(prefix, 'bin/umpire'));

    const project = join(prefix, 'lib');
    const program = `import { Umpire } from 'umpire/client';\nconsole.log(typeof new Umpire({ url: '' }).clusters.all({ state: 'at-risk' }).next);\n`;
    for (const name of ['use.mjs', 'use.mts']) writeFileSync(join(project, name), program);
    expect((await run('node', ['use.mjs'], project)).stdout).toBe('function\n');
    const check = () =>
      run(process.execPath, [TSC, '--noEmit', '--strict', '--module', 'nodenext', 'use.mts'], project);
    await check();
    writeFileSync(join(project, 'use.mts'), program.replace('at-risk', 'risky'));
    await expect(check()).rejects.toMatchObject({ stdout: expect.stringContaining('"risky"') });
  });

  it(
    'is installed from git, and gives "umpire install" all that runs and nothing else',
    { tags: 'thorough' },
    async () => {
      const repository = join(directory, 'repository');
      copySources(repository);
      const git = (...args: string[]) =>
        run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], repository);
      await git('init', '--quiet');
      await git('add', '--all');
      await git('commit', '--quiet', '--message', 'A copy');
      const prefix = join(directory, 'from-git');
      const installed = await install(`git+file://${repository}`, prefix);
      expect((await run(join(prefix, 'bin/umpire'), ['--version'])).stdout).toBe(`${VERSION}\n`);

      const release = join(directory, 'release');
      await copyRelease(installed, release);
      expect(globSync(['**/*.{ts,map}', 'node_modules/{typescript,vite,vitest}'], { cwd: release })).toEqual([]);
      await expectToWork(join(release, 'dist/umpire.cjs'));
      // These load only with PostgreSQL or Redis.
      await run(
        join(release, 'node'),
        ['--eval', 'for (const name of ["pg", "ioredis", "bullmq"]) import(name)'],
        release,
      );
    },
  );
});
