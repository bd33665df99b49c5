import { Command } from 'commander';

import { installLab } from '../machine/packages.ts';
import { HOST_ENVIRONMENT } from './host.ts';
import { Lab, labObstacle } from './lab.ts';
import { asTable, listing } from './listing.ts';
import { machineObstacle } from './machine.ts';
import { runInPlace } from './passthrough.ts';
import { defaultLabName, ROOTS_DIRECTORY } from './paths.ts';
import { DEFAULT_CLUSTERS, parseArbiterKind } from './plan.ts';
import { spokenProgress } from './progress.ts';
import { removeRoots } from './roots.ts';
import { eachOf } from './waiting.ts';

const program = new Command('lab')
  .description('A lab of real hosts on this machine: an arbiter with corosync-qnetd and clusters of corosync nodes.')
  .addHelpText('after', '\nUMPIRE_LAB names the lab (default: lab); labs of different names run side by side.')
  .addHelpText('after', `UMPIRE_LAB_ROOTS names the directory of the hosts' root trees (now: ${ROOTS_DIRECTORY}).`)
  .enablePositionalOptions()
  .hook('preAction', (_, action) => {
    const obstacle = ['install', 'uninstall'].includes(action.name()) ? machineObstacle() : labObstacle();
    if (obstacle !== null) throw new Error(obstacle);
  });

program
  .command('install')
  .description("install the few tools that the lab needs on this machine, and build the hosts' root tree")
  .action(async () => {
    const obstacle = await installLab();
    if (obstacle !== null) throw new Error(obstacle);
  });

program
  .command('uninstall')
  .description("remove the hosts' root trees")
  .action(() => removeRoots(spokenProgress()));

program
  .command('up')
  .description('boot the arbiter and the clusters, and wait until these have formed')
  .option(
    '--clusters <specs...>',
    'name:nodes[:pve][:bare][:trixie][:nat|:443|:bastion|:proxy] or name:nodes:sbd[:trixie], separated by commas or spaces',
    DEFAULT_CLUSTERS,
  )
  .option('--arbiter <kind>', 'bare, fresh or stock; fresh:trixie runs Debian 13', 'fresh')
  .action(async (options: { clusters: string[]; arbiter: string }) => {
    const clusters = options.clusters.flatMap((specs) => specs.split(',')).filter(Boolean);
    const progress = spokenProgress();
    await Lab.up({ clusters, arbiter: parseArbiterKind(options.arbiter), staysUp: true, progress });
    progress(`the lab ${defaultLabName()} is up`);
  });

program
  .command('down')
  .description('remove the lab without a trace, even after an interrupted "up"')
  .action(async () => {
    const progress = spokenProgress();
    await Lab.down(defaultLabName(), progress);
    progress(`the lab ${defaultLabName()} is down`);
  });

program
  .command('list')
  .description('show the hosts')
  .option('--json', 'for programs, with the fingerprints of the SSH host keys')
  .action(async (options: { json?: boolean }) => {
    const hosts = await listing(await Lab.attach());
    console.log(options.json ? JSON.stringify(hosts, null, 2) : asTable(hosts));
  });

program
  .command('cut <host...>')
  .description("unplug the hosts' switch ports")
  .action(async (names: string[]) => {
    const lab = await Lab.attach();
    for (const name of names) await lab.host(name).cut();
  });

program
  .command('heal [host...]')
  .description('undo every cut, partition, black hole and refusal (of these hosts or sites: cuts and refusals)')
  .action(async (names: string[]) => (await Lab.attach()).heal(names.length > 0 ? names : undefined));

program
  .command('poweroff <host...>')
  .description('cut the power: unplug, then kill')
  .action(async (names: string[]) => {
    const lab = await Lab.attach();
    await eachOf(names, 4, (name) => lab.host(name).powerOff());
  });

program
  .command('poweron <host...>')
  .description('boot on the same disk')
  .action(async (names: string[]) => {
    const lab = await Lab.attach();
    await eachOf(names, 4, (name) => lab.host(name).powerOn());
  });

program
  .command('partition <hosts> <hosts>')
  .description('separate two comma separated groups of hosts; "controller" is where "run" runs')
  .action(async (one: string, other: string) => (await Lab.attach()).partition(one.split(','), other.split(',')));

program
  .command('cut-management <site>')
  .description("drop all traffic between a site and the controller, such as tunnels; the site's votes go on")
  .action(async (name: string) => (await Lab.attach()).site(name).cutManagement());

program
  .command('readdress <site>')
  .description("give a site's router a new outside address, and print it")
  .action(async (name: string) => console.log(await (await Lab.attach()).site(name).changeAddress()));

program
  .command('reset <name>')
  .description('give a cluster, or the arbiter, fresh disks and boot it again')
  .action(async (name: string) => (await Lab.attach()).reset(name));

program
  .command('exec <host> <command...>')
  .description('run a command on a host as root, without SSH: exec duo-1 -- corosync-quorumtool')
  .passThroughOptions()
  .action(async (name: string, argv: string[]) => {
    const lab = await Lab.attach();
    const env = { ...HOST_ENVIRONMENT, TERM: process.env['TERM'] ?? 'dumb' };
    process.exitCode = await runInPlace(await lab.host(name).enter(withoutDashes(argv)), env);
  });

program
  .command('run <command...>')
  .description("run a command in the controller's network, from where the hosts can be reached: run -- bash")
  .passThroughOptions()
  .action(async (argv: string[]) => {
    const lab = await Lab.attach();
    process.exitCode = await runInPlace(lab.network.inController(withoutDashes(argv)), {
      ...process.env,
      UMPIRE_LAB: lab.paths.lab,
    });
  });

program
  .command('ssh <host> [command...]')
  .description('log in as root, or run a command, by SSH')
  .passThroughOptions()
  .action(async (name: string, argv: string[]) => {
    const lab = await Lab.attach();
    const ssh = ['ssh', '-F', lab.paths.sshConfig, lab.host(name).name, ...withoutDashes(argv)];
    process.exitCode = await runInPlace(lab.network.inController(ssh));
  });

/** When options are passed through, commander keeps the `--` that separates our arguments from the command's. */
function withoutDashes(argv: readonly string[]): readonly string[] {
  return argv[0] === '--' ? argv.slice(1) : argv;
}

await program.parseAsync().catch((failure: unknown) => {
  console.error(failure instanceof Error ? failure.message : failure);
  process.exitCode = 1;
});
