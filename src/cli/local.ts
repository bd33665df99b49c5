import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, existsSync, readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseEnv } from 'node:util';
import type { Command } from 'commander';
import { wrongUsage } from './exit.ts';
import { changeContexts } from './sign-in/contexts.ts';

/* The commands that work on this machine, without the API. They need the whole package, and run in a process of their own. */

const LOCAL: Readonly<Record<string, string>> = {
  serve: 'run the service in this terminal',
  install: 'install or upgrade it as a system service; --rollback goes back',
  backup: 'back up its database',
  restore: 'restore a backup, or rehearse that with --drill',
};
const SERVE_USAGE = `umpire serve

Runs the service until you press Ctrl-C. At its first start it signs you in.
Its settings are environment variables, such as UMPIRE_DATA and UMPIRE_LISTEN: see docs/configuration.md.`;
const INSTALLED_SETTINGS = '/etc/umpire.env';
const NODE_MAJOR = 24;

/** For the help and for completion. `runLocal` gets their arguments unparsed. */
export const addLocal = (program: Command): void => {
  for (const [name, description] of Object.entries(LOCAL))
    program
      .command(name)
      .description(description)
      .action(() => {
        throw wrongUsage(`Put "${name}" first, before any option.`);
      });
};

export const isLocal = ([name = '', next]: readonly string[]): boolean =>
  Object.hasOwn(LOCAL, name) || (name === 'audit' && next === 'verify');

const packageRoot = (): string => {
  const root = dirname(dirname(realpathSync(process.argv[1] ?? '')));
  if (existsSync(join(root, 'dist/src/main.js'))) return root;
  throw wrongUsage('This file only talks to a running service. For this command, install the whole package.');
};

const isReadable = (path: string): boolean => {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
};

/** Without settings, a command means the data in `./data`, or that of the installed service, or that of `umpire serve`. */
const defaultsFor = (name: string): NodeJS.ProcessEnv => {
  if (process.env['UMPIRE_DATA'] || process.env['DATABASE_URL'] || existsSync('data/umpire.sqlite')) return {};
  if (name !== 'serve' && isReadable(INSTALLED_SETTINGS))
    return { UMPIRE_DATA: '/var/lib/umpire', ...parseEnv(readFileSync(INSTALLED_SETTINGS, 'utf8')) };
  return { UMPIRE_DATA: join(process.env['XDG_DATA_HOME'] || join(homedir(), '.local/share'), 'umpire') };
};

/** Passes on what the service prints, and saves the token that its first start shows. */
const signInFrom = (output: NodeJS.ReadableStream): void => {
  let token: string | undefined;
  createInterface({ input: output }).on('line', (line) => {
    const made = /^admin token, shown this once: (\S+)$/.exec(line)?.[1];
    const url = /^listening on (\S+)$/.exec(line)?.[1]?.replace(/\/\/(0\.0\.0\.0|\[::\]):/, '//127.0.0.1:');
    token = made ?? token;
    try {
      if (url !== undefined && token !== undefined) saveLocal(url, token);
    } catch (thrown) {
      process.stderr.write(`The token could not be saved: ${(thrown as Error).message}\n`);
    }
    process.stdout.write(`${line}\n`);
  });
};

const saveLocal = (url: string, token: string): void => {
  changeContexts((all) => {
    all.contexts['local'] = { url, token };
    all.current ??= 'local';
    const flag = all.current === 'local' ? '' : ' --context local';
    process.stderr.write(
      `You are signed in. In another terminal: umpire${flag} onboard --customer NAME --arbiter HOST root@NODE\n`,
    );
  });
};

/** @returns the exit code */
export const runLocal = async (args: readonly string[]): Promise<number> => {
  const [name = ''] = args;
  if (name === 'serve' && args.length > 1) {
    if (!/^(-h|--help)$/.test(args[1] ?? '')) throw wrongUsage(SERVE_USAGE);
    return (process.stdout.write(`${SERVE_USAGE}\n`), 0);
  }
  const root = packageRoot();
  const node = parseInt(process.versions.node) >= NODE_MAJOR ? [process.execPath] : ['sh', join(root, 'src/node.sh')];
  const [program = '', ...rest] =
    name === 'install'
      ? ['sh', join(root, 'src/install.sh'), ...args.slice(1)]
      : [...node, ...(name === 'serve' ? [join(root, 'dist/src/main.js')] : [join(root, 'dist/src/cli.js'), ...args])];
  const env = { ...(name === 'install' ? {} : defaultsFor(name)), ...process.env };
  const child = spawn(program, rest, { env, stdio: ['inherit', name === 'serve' ? 'pipe' : 'inherit', 'inherit'] });
  if (child.stdout) signInFrom(child.stdout);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return exitCode ?? 1;
};
