import { execFile } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { copySources, OUTSIDE_NPM } from './package.ts';

/* There may be no Docker here, so the instructions are followed in a directory for each stage. */

const linesOf = (path: string): string[] =>
  readFileSync(join(PROJECT, path), 'utf8')
    .replaceAll('\\\n', '')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));

const INSTRUCTIONS = linesOf('docker/Dockerfile').map((line) => line.split(/ (.*)/) as [string, string]);
const argumentsOf = (name: string): string[] => INSTRUCTIONS.flatMap(([one, rest]) => (one === name ? [rest] : []));
const commandOf = (name: string): string[] => JSON.parse(/\[.*\]$/.exec(argumentsOf(name)[0] ?? '')?.[0] ?? '');

const run = promisify(execFile);
/** The base image has the Node that runs this test, whichever the machine has. */
const PATH = `${dirname(process.execPath)}:${process.env['PATH']}`;

describe('the image', () => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-image-'));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  /** @returns the working directory of the last stage */
  const build = async (): Promise<string> => {
    const context = join(directory, 'context');
    copySources(context);
    for (const path of globSync(linesOf('.dockerignore'), { cwd: context }))
      rmSync(join(context, path), { recursive: true, force: true });
    let stage = 'last';
    let cwd = '';
    for (const [name, rest] of INSTRUCTIONS) {
      if (name === 'FROM') stage = / AS (\w+)$/.exec(rest)?.[1] ?? 'last';
      if (name === 'WORKDIR') {
        cwd = join(directory, stage, rest);
        mkdirSync(cwd, { recursive: true });
      }
      if (name === 'COPY') {
        const other = /^--from=(\w+)/.exec(rest)?.[1];
        const paths = rest.split(' ').slice(other ? 1 : 0);
        const target = resolve(cwd, paths.pop() ?? '');
        for (const source of paths.map((path) => join(directory, other ?? 'context', path)))
          cpSync(source, statSync(source).isFile() ? join(target, basename(source)) : target, { recursive: true });
      }
      // Those of the last stage would change this machine.
      if (name === 'RUN' && stage !== 'last')
        await run('sh', ['-c', rest], { cwd, env: { ...OUTSIDE_NPM, PATH, npm_config_prefer_offline: 'true' } });
    }
    return cwd;
  };

  it('is built on the Node that the service is tested on, and does not run as root', () => {
    const major = linesOf('scripts/node.sh').find((line) => line.startsWith('MAJOR='));
    for (const image of argumentsOf('FROM')) expect(image.replace(/^node:(\d+).*/, 'MAJOR=$1')).toBe(major);
    expect(argumentsOf('USER')).toEqual(['node']);
  });

  it('builds, starts, passes its health check, and has the command', { tags: 'thorough' }, async () => {
    const cwd = await build();
    const settings = argumentsOf('ENV').flatMap((line) => line.split(' ').map((pair) => pair.split('=')));
    const env = { ...Object.fromEntries(settings), UMPIRE_DATA: join(directory, 'data'), UMPIRE_LISTEN: '127.0.0.1:0' };
    using container = new User({ ...env, PATH }, ['sh', '-c', 'cd "$0" && exec "$@"', cwd]);
    const service = container.start(...commandOf('CMD'));
    try {
      await service.says(/listening on \S+\n/);
      const url = /listening on (\S+)/.exec(service.out)?.[1] ?? '';
      const check = commandOf('HEALTHCHECK').map((word) => word.replace('http://127.0.0.1:8750', url));
      expect(check.join(' ')).toContain(url);
      expect((await container.run(...check)).exitCode).toBe(0);
      expect((await container.run('dist/umpire.cjs', 'backup', join(directory, 'backups'))).exitCode).toBe(0);
    } finally {
      expect((await service.stop()).exitCode).toBe(0);
    }
  });
});
