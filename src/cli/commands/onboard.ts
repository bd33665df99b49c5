import { Option, type Command } from 'commander';
import type { Cluster } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, isStop, notFound, wrongUsage, type ExitCode } from '../exit.ts';
import { findCluster } from '../find.ts';
import { configuredLoginIn, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import { withJobFlags } from '../jobs/run-job.ts';
import { reportUnrestricted } from '../onboarding/await-restriction.ts';
import { enrol } from '../onboarding/enrol.ts';
import { GiveVotes, type OnboardFlags } from '../onboarding/give-votes.ts';
import { onboardWaiting } from '../onboarding/onboard-waiting.ts';
import { referenceIn, type Wanted } from '../onboarding/records.ts';
import { signingKeyOption } from '../permits/choose-key.ts';
import { warnOfSilence } from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';

export interface ClusterFlags extends TrustFlags {
  readonly customer?: string;
  readonly ref?: string;
  readonly arbiter?: string;
  readonly credential?: string;
  readonly via?: string;
}

export const withTrustFlags = (command: Command): Command =>
  command
    .option('--host-keys <file>', 'fingerprints that you have compared; your known_hosts counts too')
    .option('-i, --identity <file>', "your own SSH key, with which Umpire's key is added to the hosts")
    .option('--no-ssh', "do not log in to any host yourself: they already have Umpire's key");

export const withClusterFlags = (command: Command): Command =>
  withTrustFlags(command)
    .option('--customer <name>', 'the owner; added if it is new')
    .option('--arbiter <host>', "its name, or [user@]address if it is new; by default the customer's, or the only one")
    .option('--via <jump-host>', 'reach the nodes through it: its name, or [user@]address if it is new')
    .option('--credential <name>', "Umpire's SSH credential for the nodes, if there are several");

export const withOnboardFlags = (command: Command): Command =>
  withJobFlags(command)
    .option('--accept-odd-node-risk', 'you have read the warnings about an odd number of nodes')
    .option('--adjust-sbd', "raise sbd's timeouts if they are too short for a device")
    .addOption(
      new Option(
        '--firewall',
        "close the qnetd's port to all but the nodes; only if the site's address is fixed",
      ).conflicts('detach'),
    )
    .option('--no-firewall', "leave the qnetd's port open; this is the default")
    .option('--restricted', 'restrict the nodes once they have their vote')
    .addOption(signingKeyOption());

export const loginOf = (text: string): HostLogin => {
  const login = configuredLoginIn(text);
  if (!login)
    throw wrongUsage(`"${text}" is not an address. Write it like root@192.0.2.11, or root@node.example:2222.`);
  return login;
};

export const customerIn = ({ customer }: Pick<ClusterFlags, 'customer'>): string => {
  if (!customer?.trim()) throw wrongUsage("Name the cluster's customer with --customer.");
  return customer.trim();
};

export const wantedAt = (hosts: readonly string[], flags: ClusterFlags): Wanted => {
  const { ref, arbiter, credential, via } = flags;
  const customer = customerIn(flags);
  const reference = ref ? referenceIn(ref) : undefined;
  return { where: hosts.join(' '), customer, reference, arbiter, credential, via, nodes: hosts.map(loginOf) };
};

type Flags = ClusterFlags & OnboardFlags & { readonly waiting?: boolean };

/** @returns undefined for an alias in the user's SSH configuration */
const findRegistered = (session: Session, name: string, { customer }: Flags): Promise<Cluster | undefined> =>
  findCluster(session, customer ? `${customer}/${name}` : name).catch((thrown: unknown) => {
    if (!isStop(thrown, 'not_found')) throw thrown;
    if (customer !== undefined && configuredLoginIn(name)?.alias) return undefined;
    throw notFound(`${thrown.message}\nFor a new cluster: umpire onboard --customer NAME root@NODE`);
  });

const onboard = async (session: Session, names: string[], flags: Flags): Promise<ExitCode> => {
  if (flags.waiting) return onboardWaiting(session, names, flags);
  if (names.length === 0) throw wrongUsage('Name a cluster or the address of a node, or add --waiting.');
  const trust = new Trust(session, flags);
  const [name = ''] = names;
  const isAddress = names.length > 1 || name.includes('@') || (flags.customer !== undefined && /[.:]/.test(name));
  const known = isAddress ? undefined : await findRegistered(session, name, flags);
  if (known && flags.arbiter !== undefined)
    throw wrongUsage(
      `${fullName(known)} is registered for ${known.arbiterName ?? 'its arbiter'}. Leave out --arbiter.`,
    );
  if (known && flags.via !== undefined)
    throw wrongUsage(`${fullName(known)} is registered with the routes to its nodes. Leave out --via.`);
  if (known) return giveVote(session, trust, known, flags, false);
  const purpose = { isPlan: flags.plan === true, willOnboard: true };
  const { clusters, mayPrepare } = await enrol(session, trust, [wantedAt(names, flags)], purpose);
  const [cluster] = clusters;
  return cluster ? giveVote(session, trust, cluster, flags, mayPrepare) : EXIT.yes;
};

export const giveVote = async (
  session: Session,
  trust: Trust,
  cluster: Cluster,
  flags: OnboardFlags,
  mayPrepare: boolean,
): Promise<ExitCode> => {
  if (cluster.state === 'onboarded') {
    session.terminal.done(`${fullName(cluster)} is already onboarded.`, cluster);
    return flags.restricted ? reportUnrestricted(session, [cluster]) : EXIT.yes;
  }
  const { exitCode, results } = await new GiveVotes(session, trust, flags).to([cluster], mayPrepare);
  if (session.terminal.format === 'json') session.terminal.json(results[0]);
  if (exitCode === EXIT.yes && !flags.plan) await warnOfSilence(session);
  return exitCode;
};

export const addOnboard = (program: Command): void => {
  withOnboardFlags(withClusterFlags(program.command('onboard [cluster...]')))
    .summary('give a cluster its vote')
    .description('Gives a cluster its vote. Name a registered cluster, or give user@address of one node of a new one.')
    .addOption(
      new Option('--waiting', 'those that have connected with a reusable command: all, or the named ones').conflicts([
        'via',
        'credential',
        'ref',
        'hostKeys',
        'identity',
      ]),
    )
    .option('--ref <system:id>', 'the id of a new customer in your ticket system')
    .addHelpText('after', '\nExample:\n  umpire onboard --customer "ACME GmbH" --arbiter 192.0.2.2 root@192.0.2.11')
    .action(action(onboard));
};
