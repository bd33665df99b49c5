import { Help, type Command } from 'commander';
import { wrongUsage } from './exit.ts';

/** For each task, the one command that is taught, and the others that belong to it. */
type Tasks = Readonly<Record<string, readonly string[]>>;

/** The headings and the order of `umpire help all`, and of the reference. */
export const TASKS: Readonly<Record<string, Tasks>> = {
  'See what is going on': {
    status: ['incidents', 'alerts', 'clusters', 'customers', 'arbiters', 'check'],
    open: [],
    vote: ['verify', 'wait', 'conformance'],
    history: [],
    'what-if': ['guests', 'restart-safe'],
  },
  'Be on call': {
    notify: ['rule'],
    take: ['ticket', 'mute', 'resolve'],
    maintenance: [],
    patch: ['locks'],
  },
  'Add, repair and remove clusters': {
    onboard: ['import', 'apply', 'export', 'tag'],
    invite: ['invitations', 'tunnels'],
    reconcile: ['start-device', 'move', 'keys', 'agent'],
    restrict: ['window'],
    remove: ['offboard', 'forget', 'retire', 'erase'],
  },
  'Look after arbiters and certificates': {
    add: ['rename', 'jump-hosts', 'prepare', 'vote-address'],
    firewall: ['redirect'],
    'test-arbiter': ['test-standby', 'proofs'],
    rebuild: ['promote'],
    renewals: ['certificates', 'rotate', 'revoke'],
  },
  'Follow and steer jobs': {
    jobs: ['watch', 'log', 'stop', 'retry', 'undo', 'abandon'],
    campaign: [],
    approvals: ['approve', 'reject'],
    freeze: ['unfreeze'],
  },
  Report: {
    report: ['schedules', 'status-page'],
    audit: [],
  },
  'Run Umpire': {
    install: ['serve', 'set', 'tls', 'uninstall'],
    backup: ['restore', 'lost-key'],
    'take-over': [],
  },
  'Sign in, and more': {
    login: ['context', 'whoami', 'logout'],
    colleagues: ['tokens'],
    api: [],
    help: ['completion'],
  },
};

/** What `umpire --help` shows. It has to fit on a screen of 24 lines and 80 columns. */
export const EVERYDAY: Readonly<Record<string, string>> = {
  status: 'what needs attention',
  open: 'open the dashboard in your browser',
  'vote CLUSTER': "a cluster's vote, and what to do about it",
  'history CLUSTER': 'what has happened to it',
  'guests CLUSTER': 'whether its guests would restart after a failure',
  'what-if CLUSTER --down NODE': 'whether it would survive without that node',
  'take CLUSTER': 'say that you are working on its incident',
  'mute CLUSTER 2h': 'send no updates about its incident for a while',
  'maintenance CLUSTER 30m': 'announce a reboot, and suppress its alerts',
  'patch CLUSTER -- COMMAND': 'update and reboot its nodes, one at a time',
  'onboard --customer NAME NODE': 'give a cluster its vote',
  'invite --customer NAME': 'the same, for a cluster behind a router',
  'reconcile CLUSTER': 'catch up after a node has joined, left or died',
  'restrict CLUSTER': 'let its nodes run only what a person has signed',
  'remove CLUSTER': 'remove it, or with --customer NAME a customer',
  notify: 'set up who hears of incidents',
};

/** The other commands that the manual's main pages use. */
const OTHERS = [
  'add',
  'apply',
  'backup',
  'conformance',
  'export',
  'forget',
  'import',
  'install',
  'jobs',
  'keys',
  'locks',
  'login',
  'offboard',
  'renewals',
  'report',
  'rule',
  'set',
  'start-device',
  'ticket',
  'verify',
  'wait',
  'window',
];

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
    '',
    ...Object.entries(EVERYDAY).map(([usage, purpose]) => `  ${usage.padEnd(width)}  ${purpose}`),
    '',
    new Help().boxWrap(`Also: ${OTHERS.join(', ')}`, 80),
    'To explain one: umpire COMMAND --help. All commands, by task: umpire help all',
    '',
  ].join('\n');
};

export const fullHelp = (program: Command): string => {
  const help = new Help();
  help.prepareContext({ helpWidth: process.stdout.columns });
  const width = help.longestOptionTermLength(program, help);
  const item = (term: string, text: string): string => help.formatItem(term, width, text, help);
  const row = (name: string, indent = ''): string =>
    item(indent + name, help.subcommandDescription(commandAt(program, [name])));
  const rowsOf = (tasks: Tasks): string[] =>
    Object.entries(tasks).flatMap(([main, others]) => [row(main), ...others.map((name) => row(name, '  '))]);
  const options = help.visibleOptions(program).map((option) => item(option.flags, option.description));
  return [
    `Usage: ${program.name()} COMMAND [options]`,
    program.description(),
    'Each task has one command. Those for special cases are indented under it.',
    ...Object.entries(TASKS).flatMap(([heading, tasks]) => ['', `${heading}:`, ...rowsOf(tasks)]),
    '',
    'Options:',
    ...options,
    EPILOGUE,
  ].join('\n');
};

export const commandAt = (parent: Command, [name, ...rest]: readonly string[]): Command => {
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
