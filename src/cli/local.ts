import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Command } from 'commander';
import { wrongUsage } from './exit.ts';
import { changeContexts } from './sign-in/contexts.ts';

/* The commands that work on this machine, without the API. They need the whole package, and run in a process of their own. */

const LOCAL: Readonly<Record<string, string>> = {
  serve: 'run the service in this terminal',
  install: 'install or upgrade it as a system service; --rollback goes back',
  uninstall: 'remove the system service; the votes and the data stay',
};
const SERVE_USAGE = `umpire serve

Runs the service until you press Ctrl-C. At its first start it signs you in.
Its settings are environment variables, such as UMPIRE_DATA and UMPIRE_LISTEN: see docs/reference/settings.md.`;
const SHELL = '/bin/sh';
const INSTALLED_SETTINGS = '/etc/umpire.env';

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

export const isLocal = ([name = '']: readonly string[]): boolean => Object.hasOwn(LOCAL, name);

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

interface Launch {
  /** For the shell. */
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

/** Without settings, a command means the data in `./data`, or that of the installed service, or that of `umpire serve`. */
const launchOf = (root: string, args: readonly string[]): Launch => {
  const { env, execPath } = process;
  const [name, ...rest] = args;
  if (name === 'install' || name === 'uninstall') return { args: [join(root, `scripts/${name}.sh`), ...rest], env };
  const node = [join(root, 'scripts/node.sh'), '--prefer', execPath];
  const program =
    name === 'serve'
      ? [join(root, 'dist/src/main.js'), '--stop-with-input']
      : [join(root, 'dist/src/local-commands.js'), ...args];
  const isNamed = Boolean(env['UMPIRE_DATA'] || env['DATABASE_URL']);
  const isHere = !isNamed && existsSync('data/umpire.sqlite');
  if (name !== 'serve' && !isHere && isReadable(INSTALLED_SETTINGS)) {
    const withSettings = [join(root, 'dist/src/with-settings.js'), 'command', INSTALLED_SETTINGS];
    return { args: [...node, ...withSettings, SHELL, ...node, ...program], env };
  }
  if (isNamed || isHere) return { args: [...node, ...program], env };
  const ownData = join(env['XDG_DATA_HOME'] || join(homedir(), '.local/share'), 'umpire');
  return { args: [...node, ...program], env: { ...env, UMPIRE_DATA: ownData } };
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
    process.stdout.write(`${SERVE_USAGE}\n`);
    return 0;
  }
  const launch = launchOf(packageRoot(), args);
  // The service's input ends with this process, even after kill -9.
  const streams = name === 'serve' ? 'pipe' : 'inherit';
  const child = spawn(SHELL, launch.args, { env: launch.env, stdio: [streams, streams, 'inherit'] });
  if (child.stdout) signInFrom(child.stdout);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return exitCode ?? 1;
};
