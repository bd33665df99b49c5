import { Option, type Command } from 'commander';
import type { Cluster, NewJob, NewRevocation } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { EXIT, isStop, worstOf, wrongUsage, type ExitCode } from '../exit.ts';
import { find, findCluster, idOf } from '../find.ts';
import { fingerprintsInFile } from '../hosts/fingerprints.ts';
import { partsIn } from '../hosts/login.ts';
import {
  completeJob,
  jobCommand,
  runJob,
  runSimpleJob,
  simpleJob,
  withJobFlags,
  withQnetdFlag,
  type JobFlags,
} from '../jobs/run-job.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';

const REASONS = [
  'keyCompromise',
  'affiliationChanged',
  'superseded',
  'cessationOfOperation',
  'privilegeWithdrawn',
  'unspecified',
];

export interface OffboardFlags extends JobFlags {
  readonly absent?: string[];
  readonly removePackages?: boolean;
  readonly removeKey?: boolean;
  readonly arbiterGone?: boolean;
}

export const withOffboardFlags = (command: Command): Command =>
  command
    .option('--absent <nodes>', 'nodes that are known to be dead', several)
    .option('--remove-packages', 'also purge the packages that onboarding installed')
    .option('--arbiter-gone', 'the arbiter is dead for good');

export const offboarding = (cluster: Cluster, flags: OffboardFlags): NewJob => {
  const { absent: absentNodes, removePackages, removeKey, arbiterGone } = flags;
  return { kind: 'offboard', clusterId: cluster.id, options: { absentNodes, removePackages, removeKey, arbiterGone } };
};

const offboard = async (session: Session, name: string, flags: OffboardFlags) => {
  const cluster = await findCluster(session, name);
  return runJob(session, fullName(cluster), offboarding(cluster, flags), flags);
};

const startDevice = async (session: Session, name: string, flags: JobFlags & { otherNodesAreOff?: boolean }) => {
  const cluster = await find(session, name, 'cluster');
  const options = { otherNodesAreOff: flags.otherNodesAreOff };
  return runJob(session, fullName(cluster), { kind: 'start-device', clusterId: cluster.id, options }, flags);
};

const move = async (session: Session, name: string, flags: JobFlags & { to: string }) => {
  const cluster = await find(session, name, 'cluster');
  const { to } = flags;
  const request: NewJob =
    to === 'own' || to === 'shared'
      ? { kind: 'move', clusterId: cluster.id, options: { to } }
      : { kind: 'reconcile', clusterId: cluster.id, options: { toArbiterId: await idOf(session, to, 'arbiter') } };
  return runJob(session, fullName(cluster), request, flags);
};

const revoke = async (
  session: Session,
  name: string,
  flags: JobFlags & Pick<NewRevocation, 'reason' | 'now'> & { node: string },
) => {
  const cluster = await findCluster(session, name);
  if (cluster.nodes.every(({ nodeId }) => nodeId === null))
    throw wrongUsage(`${fullName(cluster)} is not onboarded, so its nodes have no certificates.`);
  const options = { nodeId: flags.node, reason: flags.reason, now: flags.now };
  const request: NewJob = { kind: 'revoke', clusterId: cluster.id, options };
  return runJob(session, `${flags.node} of ${fullName(cluster)}`, request, flags);
};

const installAgents = async (session: Session, name: string, flags: JobFlags & { reportTo: string }) => {
  const cluster = await find(session, name, 'cluster');
  const options = { reportTo: flags.reportTo };
  return runJob(session, fullName(cluster), { kind: 'install-agent', clusterId: cluster.id, options }, flags);
};

interface RotateFlags extends JobFlags {
  readonly customer?: string;
  readonly outdated?: boolean;
}

/** A refusal concerns only this qnetd. @throws Stop if the job fails, because the new program may fail for the others too */
const rotateUnlessRefused = async (session: Session, name: string, request: NewJob): Promise<ExitCode> => {
  try {
    await completeJob(session, name, request, 'Restart it?');
    return EXIT.yes;
  } catch (thrown) {
    if (!isStop(thrown, 'refused')) throw thrown;
    session.terminal.say(thrown.message);
    return EXIT.no;
  }
};

/** A rotation is the job that restarts a qnetd, and it first checks each of its clusters. */
const rotateOutdated = async (session: Session, name: string, flags: RotateFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { id: arbiterId } = await find(session, name, 'arbiter');
  const [arbiter, { arbiters }] = await Promise.all([umpire.arbiters.get(arbiterId), umpire.fleet.summary()]);
  const ids = arbiters?.outdated.find((one) => one.arbiterId === arbiterId)?.instanceIds ?? [];
  const results: ExitCode[] = [];
  for (const { customerId, port } of arbiter.instances.filter(({ id }) => ids.includes(id))) {
    const label = `${arbiter.name}:${port}`;
    const request: NewJob = { kind: 'rotate', arbiterId, options: { customerId: customerId ?? undefined } };
    results.push(
      await (flags.plan ? runJob(session, label, request, flags) : rotateUnlessRefused(session, label, request)),
    );
  }
  const restarted = results.filter((result) => result === EXIT.yes).length;
  if (ids.length === 0)
    terminal.done(`No qnetd on ${arbiter.name} is known to run an old program.`, { restarted, refused: 0 });
  else if (!flags.plan)
    terminal.done(`Restarted ${restarted} of ${ids.length}.`, { restarted, refused: ids.length - restarted });
  return worstOf(results);
};

const rotate = (session: Session, name: string, flags: RotateFlags): Promise<ExitCode> =>
  (flags.outdated ? rotateOutdated : runSimpleJob('rotate', 'cluster', 'arbiter'))(session, name, flags);

interface ReconcileFlags extends JobFlags {
  readonly dead?: string[];
  readonly address?: string[];
  readonly via?: string;
  readonly hostKeys?: string;
  readonly nodesWillChange?: boolean;
  readonly acceptOddNodeRisk?: boolean;
  readonly adjustSbd?: boolean;
  readonly oldHostIsOff?: boolean;
  readonly takeBack?: boolean;
}

const routeCalled = async ({ umpire }: Session, { customerId }: Cluster, text: string): Promise<string | null> => {
  if (text === 'direct') return null;
  const jumpHosts = await Array.fromAsync(umpire.jumpHosts.all({ customerId }));
  const tunnels = await Array.fromAsync(umpire.tunnels.all({ customerId }));
  const routes = [...jumpHosts, ...tunnels.map(({ id, hostname: name }) => ({ id, name }))];
  const [route, another] = routes.filter(({ id, name }) => id === text || nameKey(name) === nameKey(text));
  if (another) throw wrongUsage(`Several routes are called "${text}". Give the id of one.`);
  if (!route) throw wrongUsage(`This customer has no jump host or tunnel "${text}".`);
  return route.id;
};

/** What the user leaves out is as for the first node on record. */
const namedNodes = async (session: Session, cluster: Cluster, { address: texts = [], via: route }: ReconcileFlags) => {
  if (route !== undefined && texts.length === 0)
    throw wrongUsage('Use --address to name the node that --via leads to.');
  const via = route === undefined ? undefined : await routeCalled(session, cluster, route);
  const sshPortOnRecord = cluster.nodes[0]?.sshPort;
  return texts.map(partsIn).map(({ address, sshPort = sshPortOnRecord }) => ({ address, sshPort, via }));
};

const reconcile = async (session: Session, name: string, flags: ReconcileFlags): Promise<ExitCode> => {
  const cluster = await findCluster(session, name);
  const { dead, hostKeys, nodesWillChange, acceptOddNodeRisk, adjustSbd, oldHostIsOff, takeBack } = flags;
  const options = {
    deadNodes: dead,
    otherNodes: await namedNodes(session, cluster, flags),
    hostKeys: hostKeys ? fingerprintsInFile(hostKeys) : undefined,
    nodesWillChange,
    acceptOddNodeRisk,
    adjustSbd,
    oldHostIsOff,
    takeBack,
  };
  return runJob(session, fullName(cluster), { kind: 'reconcile', clusterId: cluster.id, options }, flags);
};

export const addClusterJobs = (program: Command): void => {
  withJobFlags(program.command('reconcile <cluster>'))
    .description('catch up with a cluster that has changed, or take over its device')
    .option('--dead <nodes>', 'nodes that are switched off for good', several)
    .option('--address <addresses>', 'address[:port] of nodes that Umpire cannot guess', several)
    .option('--via <route>', 'their jump host or tunnel, or "direct"; by default that of the first node')
    .option('--host-keys <file>', 'the fingerprints of new or reinstalled nodes')
    .option('--nodes-will-change', 'prepare the device for a node that is about to join or leave')
    .option('--accept-odd-node-risk', 'you have read the warnings about an odd number of nodes')
    .option('--adjust-sbd', "raise sbd's timeouts if they are too short for a device")
    .option('--old-host-is-off', 'the former host of the arbiter is off, and stays off')
    .option('--take-back', 'take the cluster back from the qnetd of another provider or tool')
    .action(action(reconcile));
  withOffboardFlags(jobCommand(program, 'offboard <cluster>', "take a cluster's vote away, and keep its record"))
    .option('--remove-key', "at the end, remove Umpire's SSH key and any tunnel from the nodes")
    .action(action(offboard));
  jobCommand(program, 'verify <cluster>', 'check a vote on the nodes and on the arbiter').action(
    simpleJob('verify', 'cluster'),
  );
  jobCommand(program, 'start-device <cluster>', 'start corosync-qdevice on the nodes where it has stopped')
    .option(
      '--other-nodes-are-off',
      'somebody has seen that the missing nodes are switched off, so end the wait for them',
    )
    .action(action(startDevice));
  jobCommand(program, 'move <cluster>', 'let another qnetd cast the vote')
    .option('--to <where>', 'another arbiter, or "own" or "shared" on the same one', 'own')
    .action(action(move));
  const agent = program.command('agent').description('let the nodes report a failure within seconds');
  jobCommand(agent, 'install <cluster>', 'install the agent on each node')
    .requiredOption('--report-to <url>', 'the address at which the nodes reach Umpire')
    .action(action(installAgents));
  jobCommand(agent, 'remove <cluster>', 'remove it').action(simpleJob('remove-agent', 'cluster'));
};

export const addCertificateJobs = (program: Command): void => {
  withQnetdFlag(jobCommand(program, 'rotate <name>', 'replace the certificates of a cluster, or of a qnetd'))
    .addOption(
      new Option(
        '--outdated',
        'each qnetd of this arbiter that still runs the old program, which restarts it',
      ).conflicts(['customer', 'detach', 'option']),
    )
    .action(action(rotate));
  jobCommand(program, 'revoke <cluster>', "make the arbiter refuse a node's certificate")
    .requiredOption('--node <node>', 'whose certificate')
    .addOption(new Option('--reason <reason>', 'for the revocation list').choices(REASONS).makeOptionMandatory())
    .option('--now', 'also end its connection')
    .action(action(revoke));
};
