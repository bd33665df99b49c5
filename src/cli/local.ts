import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Command } from 'commander';
import { wrongUsage } from './exit.ts';
import { changeContexts } from './sign-in/contexts.ts';
import { LOCAL_URL } from './sign-in/service-login.ts';

/* The commands that work on this machine, without the API. They need the whole package, and run in a process of their own. */

const SERVE_DESCRIPTION = `Runs Umpire until you press Ctrl-C. At its first start it signs you in.
Its settings are environment variables, such as UMPIRE_DATA and UMPIRE_LISTEN.
While it runs, it lists them at ${LOCAL_URL}/manual/reference/settings.`;
const SERVE_USAGE = `umpire serve\n\n${SERVE_DESCRIPTION}`;

interface LocalCommand {
  readonly summary: string;
  readonly description: string;
  /** Their meanings, by their flags. */
  readonly options: Readonly<Record<string, string>>;
}

const LOCAL: Readonly<Record<string, LocalCommand>> = {
  serve: {
    summary: 'run Umpire in this terminal',
    description: SERVE_DESCRIPTION,
    options: {},
  },
  install: {
    summary: 'install or upgrade it as a system service; --rollback goes back',
    description:
      'Installs this version as the system service "umpire", or upgrades the installed one. Needs root and systemd.',
    options: {
      '--arbiter <name>': 'make this server the arbiter too, which nodes dial by this name',
      '--tunnel-address <name[:port]>': 'let nodes behind a router connect to this name, by default on port 443',
      '--rollback': 'return to the previous version, and to its database if the upgrade has migrated it',
    },
  },
  uninstall: {
    summary: 'remove the system service; the votes and the data stay',
    description:
      'Stops and removes the system service "umpire", after a question. Needs root. The clusters keep their votes, but their certificates are no longer renewed. The data, the backups, the settings and the key file stay.',
    options: {
      '--purge': 'also delete the data, the backups, the settings and the key file',
      '-y, --yes': 'do not ask',
    },
  },
};
const INSTALLED_SETTINGS = '/etc/umpire.env';

/** For the help and for completion. `runLocal` gets their arguments unparsed. */
export const addLocal = (program: Command): void => {
  for (const [name, { summary, description, options }] of Object.entries(LOCAL)) {
    const command = program
      .command(name)
      .summary(summary)
      .description(description)
      .configureHelp({ showGlobalOptions: false })
      .action(() => {
        throw wrongUsage(`Put "${name}" first, before any option.`);
      });
    for (const [flags, meaning] of Object.entries(options)) command.option(flags, meaning);
  }
};

export const isLocal = ([name = '']: readonly string[]): boolean => Object.hasOwn(LOCAL, name);

const packageRoot = (): string => {
  const root = dirname(dirname(realpathSync(process.argv[1] ?? '')));
  if (existsSync(join(root, 'dist/src/main.js'))) return root;
  throw wrongUsage('This file only talks to a running Umpire server. For this command, install the whole package.');
};

export const isReadable = (path: string): boolean => {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
};

interface Launch {
  readonly argv: readonly [string, ...string[]];
  readonly env: NodeJS.ProcessEnv;
}

/** Without settings, a command means the data in `./data`, or that of the installed service, or that of `umpire serve`. */
const launchOf = (root: string, args: readonly string[]): Launch => {
  const { env, execPath } = process;
  const [name, ...rest] = args;
  if (name === 'install' || name === 'uninstall')
    return { argv: ['/bin/sh', join(root, `scripts/${name}.sh`), ...rest], env: { ...env, COMMAND_NODE: execPath } };
  const program =
    name === 'serve'
      ? [join(root, 'dist/src/main.js'), '--stop-with-input']
      : [join(root, 'dist/src/local-commands.js'), ...args];
  const isNamed = Boolean(env['UMPIRE_DATA'] || env['DATABASE_URL']);
  const isHere = !isNamed && existsSync('data/umpire.sqlite');
  if (name !== 'serve' && !isHere && isReadable(INSTALLED_SETTINGS)) {
    const withSettings = [join(root, 'dist/src/with-settings.js'), 'command', INSTALLED_SETTINGS];
    return { argv: [execPath, ...withSettings, execPath, ...program], env };
  }
  if (isNamed || isHere) return { argv: [execPath, ...program], env };
  const ownData = join(env['XDG_DATA_HOME'] || join(homedir(), '.local/share'), 'umpire');
  return { argv: [execPath, ...program], env: { ...env, UMPIRE_DATA: ownData } };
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
  const { argv, env } = launchOf(packageRoot(), args);
  const [program, ...rest] = argv;
  // Listen before the child starts. Otherwise a signal could end this process and leave the child running.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  // The service's input ends with this process, even after kill -9.
  const streams = name === 'serve' ? 'pipe' : 'inherit';
  const child = spawn(program, rest, { env, stdio: [streams, streams, 'inherit'] });
  if (child.stdout) signInFrom(child.stdout);
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return exitCode ?? 1;
};
