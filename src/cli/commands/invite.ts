import { InvalidArgumentError, Option, type Command } from 'commander';
import type { Onboarding } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage, type ExitCode } from '../exit.ts';
import { find, idOf, pathOf, quoted } from '../find.ts';
import { Trust } from '../hosts/trust.ts';
import { awaitJob } from '../jobs/run-job.ts';
import { awaitCalls, inviteNode, showLines, type LineFlags } from '../onboarding/await-calls.ts';
import { awaitRestriction } from '../onboarding/await-restriction.ts';
import {
  reusableRequest,
  showReusable,
  unfinishedInvitations,
  withReuseFlags,
  type ReuseFlags,
} from '../onboarding/invitations.ts';
import { Records } from '../onboarding/records.ts';
import { ensureRoutineSigned } from '../permits/sign-permit.ts';
import type { Session } from '../session.ts';
import { customerIn, giveVote, withOnboardFlags } from './onboard.ts';

interface InviteFlags extends LineFlags, ReuseFlags {
  readonly reusable?: boolean;
  readonly oneWord?: boolean;
  readonly customer?: string;
  readonly cluster?: string;
  readonly arbiter?: string;
  readonly cancel?: boolean;
}

const aCount = (text: string): number => {
  if (!/^\d{1,3}$/.test(text)) throw new InvalidArgumentError('Give the number of nodes.');
  return Number(text);
};

/** The service adds a customer that is given by its name. */
const inviteeOf = async (session: Session, flags: InviteFlags) => {
  const name = customerIn(flags);
  const arbiterId = await idOf(session, flags.arbiter, 'arbiter');
  const customer = (await Records.of(session.umpire)).customer(name);
  return { name, arbiterId, customer, whose: customer ? { customerId: customer.id } : { customer: name } };
};

const inviteAll = async (session: Session, flags: InviteFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { name, arbiterId, customer, whose } = await inviteeOf(session, flags);
  const revokeEarlier = !flags.new;
  const earlier =
    customer && revokeEarlier ? await Array.fromAsync(umpire.invitations.all({ customerId: customer.id })) : [];
  const invitation = await umpire.invitations.create({ ...whose, ...reusableRequest(flags, arbiterId), revokeEarlier });
  if (!customer && terminal.format !== 'names') terminal.say(`Added the customer ${name}.`);
  const hasReplaced = earlier.some(({ reusable, state }) => reusable && state === 'open');
  showReusable(session, invitation, { hasReplaced, oneWord: flags.oneWord });
  return EXIT.yes;
};

/** With new lines if nodes are missing, because the earlier ones are not stored. */
const begin = async (session: Session, flags: InviteFlags): Promise<Onboarding> => {
  const { umpire, terminal } = session;
  const { nodes, proxy, restricted } = flags;
  const { name, arbiterId, customer, whose } = await inviteeOf(session, flags);
  const earlier =
    customer && !flags.new ? await Array.fromAsync(umpire.onboardings.all({ customerId: customer.id })) : [];
  const unfinished = unfinishedInvitations(earlier)[0];
  if (!unfinished) {
    const created = await umpire.onboardings.create({ ...whose, arbiterId, restricted, invitation: { nodes, proxy } });
    if (!customer) terminal.say(`Added the customer ${name}.`);
    return created;
  }
  terminal.say(`Continuing with ${unfinished.name ?? 'the last invitation'}. For another cluster, add --new.`);
  const isRegistered = unfinished.clusterId !== null;
  const current = isRegistered
    ? unfinished
    : await umpire.onboardings.continue(unfinished, { arbiterId, startQnetd: false });
  if (current.missingNodes === 0) return current;
  if (current.unusedLines > 0) terminal.say('Its earlier commands no longer work.');
  return umpire.onboardings.invite(current, { proxy, revokeEarlier: true });
};

const leftoversOf = ({ clusterName, customerName, unusedLines }: Onboarding): string[] => [
  ...(unusedLines > 0 ? ['Its unused commands no longer work.'] : []),
  clusterName === null
    ? `Nodes that have connected keep Umpire's key and their tunnel. See: umpire tunnels ${quoted(customerName ?? '')}`
    : `Its cluster stays registered. To remove it: umpire remove ${quoted(pathOf({ name: clusterName, customerName }))}`,
];

const cancel = async (session: Session, customerName: string | undefined): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  if (customerName === undefined) throw wrongUsage("Name the invitation's customer with --customer.");
  const { id: customerId, name } = await find(session, customerName, 'customer');
  const [latest] = unfinishedInvitations(await Array.fromAsync(umpire.onboardings.all({ customerId })));
  if (!latest) throw new Stop(EXIT.no, 'no_invitation', `${name} has no unfinished invitation.`);
  await umpire.onboardings.delete(latest);
  terminal.done([`Gave up the invitation of ${latest.name ?? name}.`, ...leftoversOf(latest)].join('\n'), latest);
  return EXIT.yes;
};

/** Takes a registered cluster on from wherever an earlier run has left it. */
const finish = async (
  session: Session,
  onboarding: Onboarding & { clusterId: string },
  flags: InviteFlags,
): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { clusterId, stage, jobId } = onboarding;
  const awaitsRestriction = onboarding.restricted && !flags.plan && !flags.detach;
  if (jobId !== null && (stage === 'running' || stage === 'preparing') && !flags.plan) {
    const job = await umpire.jobs.get(jobId);
    if (stage === 'running') {
      const exitCode = await awaitJob(session, job, flags);
      return exitCode === EXIT.yes && awaitsRestriction ? awaitRestriction(session, onboarding) : exitCode;
    }
    await umpire.jobs.follow(job);
  }
  const cluster = await umpire.clusters.get(clusterId);
  if (cluster.state === 'onboarded' && awaitsRestriction) {
    const exitCode = await awaitRestriction(session, onboarding);
    if (terminal.format === 'json') terminal.json(await umpire.clusters.get(clusterId));
    return exitCode;
  }
  // The user's own ssh has no way to these nodes.
  return giveVote(session, new Trust(session, { ssh: false }), cluster, flags, true);
};

const invite = async (session: Session, flags: InviteFlags): Promise<ExitCode> => {
  const { terminal } = session;
  const { customer, cluster } = flags;
  if (flags.reusable) return inviteAll(session, flags);
  if ((flags.hosts ?? flags.validFor) !== undefined) throw wrongUsage('--hosts and --valid-for need --reusable.');
  if (flags.oneWord) throw wrongUsage('--one-word needs --reusable.');
  if (flags.cancel) return cancel(session, customer);
  if (cluster !== undefined) return inviteNode(session, customer ? `${customer}/${cluster}` : cluster, flags);
  // Nobody should be asked for a key only after the nodes have connected.
  if (flags.restricted && !flags.plan) await ensureRoutineSigned(session, flags.key);
  const begun = await begin(session, flags);
  showLines(session, begun);
  if (!flags.wait) {
    terminal.say('When the nodes have run their invitation commands, run this command again without --no-wait.');
    if (terminal.format === 'json') terminal.json(begun);
    return EXIT.yes;
  }
  return finish(session, await awaitCalls(session, begun, flags.proxy), flags);
};

export const addInvite = (program: Command): void => {
  withReuseFlags(withOnboardFlags(program.command('invite')))
    .summary('give a cluster behind a router its vote')
    .description(
      'Prints one command for the root shell of each node. The nodes then connect through a tunnel, and their cluster gets its vote. If it is interrupted, run it again.',
    )
    .option('--customer <name>', 'the owner; added if it is new')
    .addOption(
      new Option('--cluster <name>', 'invite a node that has joined this cluster, and reconcile it').conflicts([
        'arbiter',
        'firewall',
        'restricted',
      ]),
    )
    .addOption(
      new Option('--reusable', 'print one command for all nodes of the customer, and do not wait').conflicts([
        'cluster',
        'nodes',
        'cancel',
        'plan',
        'restricted',
        'firewall',
        'acceptOddNodeRisk',
        'adjustSbd',
      ]),
    )
    .option('--one-word', 'print the reusable command without shell characters, for a variable of a management tool')
    .option('--arbiter <name>', "by default that of the customer's other clusters, or the only one")
    .option('--nodes <count>', 'how many commands to print at first; by default 2, or 1 with --cluster', aCount)
    .option('--proxy <url>', 'the HTTP proxy that the nodes have to connect through')
    .option(
      '--new',
      'invite another cluster or node, instead of continuing with the last one and revoking its commands',
    )
    .addOption(
      new Option('--cancel', "give up the customer's unfinished invitation, and revoke its commands").conflicts([
        'cluster',
        'new',
        'plan',
      ]),
    )
    .option('--no-wait', 'only print the invitation commands')
    .addHelpText(
      'after',
      '\nExamples:\n  umpire invite --customer "ACME GmbH"\n  umpire invite --customer Dental --reusable -q',
    )
    .action(action(invite));
};
