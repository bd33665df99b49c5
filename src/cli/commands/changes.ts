import { Option, type Command } from 'commander';
import type { NewJob, NewRevocation } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { wrongUsage } from '../exit.ts';
import { find, findCluster, findNode, idOf, subjectOf } from '../find.ts';
import { fullName } from '../terminal/text.ts';
import { runJob, withJobFlags, type JobFlags } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { addReconcile } from './reconcile.ts';

/* The commands that are one job each. */

const REASONS = [
  'keyCompromise',
  'affiliationChanged',
  'superseded',
  'cessationOfOperation',
  'privilegeWithdrawn',
  'unspecified',
];

interface OffboardFlags extends JobFlags {
  readonly absent?: string[];
  readonly removePackages?: boolean;
  readonly removeKey?: boolean;
  readonly arbiterGone?: boolean;
}

const offboard = async (session: Session, name: string, flags: OffboardFlags) => {
  const cluster = await findCluster(session, name);
  const { absent, removePackages, removeKey, arbiterGone } = flags;
  const absentNodes = absent?.map((node) => findNode(cluster, node).id);
  const options = { absentNodes, removePackages, removeKey, arbiterGone };
  return runJob(session, fullName(cluster), { kind: 'offboard', clusterId: cluster.id, options }, flags);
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

interface FirewallFlags extends JobFlags {
  readonly customer?: string;
  readonly admit?: string[];
  readonly admitOnly?: string[];
  readonly off?: boolean;
}

const firewall = async (session: Session, name: string, flags: FirewallFlags) => {
  const arbiter = await find(session, name, 'arbiter');
  const options = {
    customerId: await idOf(session, flags.customer, 'customer'),
    on: flags.off ? false : undefined,
    admit: flags.admitOnly,
    alsoAdmit: flags.admit,
  };
  return runJob(session, fullName(arbiter), { kind: 'firewall', arbiterId: arbiter.id, options }, flags);
};

interface RedirectFlags extends JobFlags {
  readonly customer: string;
  readonly from?: string[];
  readonly port?: number;
  readonly off?: boolean;
}

const redirect = async (session: Session, name: string, flags: RedirectFlags) => {
  const arbiter = await find(session, name, 'arbiter');
  const options = {
    customerId: (await find(session, flags.customer, 'customer')).id,
    on: flags.off ? false : undefined,
    port: flags.port,
    sources: flags.from,
  };
  return runJob(session, fullName(arbiter), { kind: 'redirect', arbiterId: arbiter.id, options }, flags);
};

/** A job that takes no option but the customer whose qnetd is meant. */
const simple = (kind: NewJob['kind'], ...about: ('cluster' | 'arbiter')[]) =>
  action(async (session, name: string, flags: JobFlags & { customer?: string }) => {
    const hit = await find(session, name, ...about);
    const options = { customerId: await idOf(session, flags.customer, 'customer') };
    return runJob(session, fullName(hit), { kind, ...subjectOf(hit), options } as NewJob, flags);
  });

export const addChanges = (program: Command): void => {
  const job = (usage: string, description: string): Command =>
    withJobFlags(program.command(usage).description(description));
  const ofInstance = (command: Command): Command =>
    command.option('--customer <name>', 'whose qnetd is meant; required unless the arbiter has a shared one');
  addReconcile(program);
  job('offboard <cluster>', "take a cluster's vote away")
    .option('--absent <nodes>', 'nodes that are known to be dead', several)
    .option('--remove-packages', 'also purge the packages that onboarding installed')
    .option('--remove-key', "at the end, remove Umpire's SSH key and any tunnel from the nodes")
    .option('--arbiter-gone', 'the arbiter is dead for good')
    .action(action(offboard));
  job('verify <cluster>', 'check a vote on the nodes and on the arbiter').action(simple('verify', 'cluster'));
  ofInstance(job('rotate <name>', 'replace the certificates of a cluster, or of a qnetd')).action(
    simple('rotate', 'cluster', 'arbiter'),
  );
  job('move <cluster>', 'let another qnetd cast the vote')
    .option('--to <where>', 'another arbiter, or "own" or "shared" on the same one', 'own')
    .action(action(move));
  job('revoke <cluster>', "make the arbiter refuse a node's certificate")
    .requiredOption('--node <node>', 'whose certificate')
    .addOption(new Option('--reason <reason>', 'for the revocation list').choices(REASONS).makeOptionMandatory())
    .option('--now', 'also end its connection')
    .action(action(revoke));
  ofInstance(job('prepare <arbiter>', 'start a qnetd on an arbiter')).action(simple('prepare-arbiter', 'arbiter'));
  ofInstance(job('test-arbiter <arbiter>', 'test a qnetd with a stand-in cluster')).action(
    simple('prove-arbiter', 'arbiter'),
  );
  ofInstance(job('test-standby <arbiter>', "update and test a qnetd's copy on the arbiter's standby")).action(
    simple('sync-standby', 'arbiter'),
  );
  ofInstance(job('firewall <arbiter>', "close a qnetd's port to all but its nodes, or open it again"))
    .option('--admit <addresses>', 'fixed addresses or CIDR ranges to admit as well', several)
    .option('--admit-only <addresses>', 'the same, but instead of those admitted earlier', several)
    .addOption(new Option('--off', 'remove the firewall').conflicts(['admit', 'admitOnly']))
    .action(action(firewall));
  job('redirect <arbiter>', "let a customer's nodes reach their qnetd on port 443")
    .requiredOption('--customer <name>', 'whose qnetd is meant')
    .option('--from <addresses>', "the fixed addresses or CIDR ranges of the customer's sites", several)
    .option('--port <port>', 'another port than 443', Number)
    .addOption(new Option('--off', "go back to the qnetd's own port").conflicts(['from', 'port']))
    .action(action(redirect));
};
