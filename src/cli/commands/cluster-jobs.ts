import { Option, type Command } from 'commander';
import type { Cluster, NewJob, NewRevocation } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { wrongUsage } from '../exit.ts';
import { find, findCluster, findNode, idOf } from '../find.ts';
import { fullName } from '../terminal/text.ts';
import { jobCommand, simpleJob } from '../jobs/job-command.ts';
import { runJob, type JobFlags } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { addReconcile } from './reconcile.ts';
import { addRotate } from './rotate.ts';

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
  const { absent, removePackages, removeKey, arbiterGone } = flags;
  const absentNodes = absent?.map((node) => findNode(cluster, node).id);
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
  const node = findNode(cluster, flags.node);
  if (node.nodeId === null)
    throw wrongUsage(`${fullName(cluster)} is not onboarded, so its nodes have no certificates.`);
  const options = { nodeId: node.nodeId, reason: flags.reason, now: flags.now };
  return runJob(
    session,
    `${node.name ?? node.address} of ${fullName(cluster)}`,
    { kind: 'revoke', clusterId: cluster.id, options },
    flags,
  );
};

const installAgents = async (session: Session, name: string, flags: JobFlags & { reportTo: string }) => {
  const cluster = await find(session, name, 'cluster');
  const options = { reportTo: flags.reportTo };
  return runJob(session, fullName(cluster), { kind: 'install-agent', clusterId: cluster.id, options }, flags);
};

export const addClusterJobs = (program: Command): void => {
  addReconcile(program);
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
  addRotate(program);
  jobCommand(program, 'revoke <cluster>', "make the arbiter refuse a node's certificate")
    .requiredOption('--node <node>', 'whose certificate')
    .addOption(new Option('--reason <reason>', 'for the revocation list').choices(REASONS).makeOptionMandatory())
    .option('--now', 'also end its connection')
    .action(action(revoke));
};
