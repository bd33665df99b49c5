import { Help, type Command } from 'commander';
import { wrongUsage } from './exit.ts';

/** What `umpire --help` shows. It has to fit on a screen of 24 lines and 80 columns. */
export const EVERYDAY: Readonly<Record<string, string>> = {
  status: 'what needs attention',
  open: 'open the dashboard in your browser',
  'vote CLUSTER': "a cluster's vote, and what to do about it",
  'take CLUSTER': 'say that you are working on its incident',
  'mute CLUSTER 2h': 'send no updates about its incident for a while',
  'what-if CLUSTER --down NODE': 'whether it would survive without that node',
  'restart-safe ARBITER': 'whether an arbiter may be restarted now',
  'maintenance CLUSTER 30m': 'announce a reboot, and suppress its alerts',
  'onboard --customer NAME NODE': 'give a cluster its vote',
  'invite --customer NAME': 'the same, for a cluster behind a router',
  'reconcile CLUSTER': 'catch up after a node has joined, left or died',
  'remove CLUSTER': 'take its vote away, and delete it from Umpire',
  jobs: 'what Umpire has done on the hosts',
  notify: 'set up who hears of incidents',
  backup: "back up Umpire's database",
  'login URL': 'sign in from another machine',
};

const OPTIONS = { '-h, --help': 'after a command: explain it', '-V, --version': 'show the version' };

const EPILOGUE = `
A cluster can be named by its name, customer/name, a unique beginning, the
address of a node, or a reference such as psa:4711.

Exit codes: 0 yes or done, 1 no or refused, 2 wrong usage, 3 no answer or not
signed in, 4 a person has to decide.
`;

export const everydayHelp = (program: Command): string => {
  const width = Math.max(...Object.keys(EVERYDAY).map(({ length }) => length));
  return [
    `Usage: ${program.name()} COMMAND [options]`,
    program.description(),
    '',
    ...Object.entries({ ...EVERYDAY, ...OPTIONS }).map(([usage, purpose]) => `  ${usage.padEnd(width)}  ${purpose}`),
    '',
    'All commands, by task: umpire help all',
    '',
  ].join('\n');
};

export const fullHelp = (program: Command): string => {
  const help = new Help();
  help.prepareContext({ helpWidth: process.stdout.columns });
  // The arguments of some commands would leave no room for any summary.
  help.subcommandTerm = (command) => command.name();
  return `${help.formatHelp(program, help)}${EPILOGUE}`;
};

const commandAt = (parent: Command, [name, ...rest]: readonly string[]): Command => {
  if (name === undefined) return parent;
  const command = parent.commands.find((one) => one.name() === name);
  if (!command) throw wrongUsage(`There is no command "${name}". "umpire help all" lists them.`);
  return commandAt(command, rest);
};

export const addHelp = (program: Command): void => {
  program
    .command('help [command...]')
    .summary('explain a command; "help all" lists all')
    .description('Explains a command. "umpire help all" lists all commands, by task.')
    .action((words: string[]) => {
      if (words[0] === 'all') process.stdout.write(fullHelp(program));
      else commandAt(program, words).outputHelp();
    });
};
