import type { Command } from 'commander';
import type { Arbiter, Credential, Promotion, Replacement } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, wrongUsage, type ExitCode } from '../exit.ts';
import { find } from '../find.ts';
import { authoriseLocally, canAuthoriseLocally } from '../hosts/local-sshd.ts';
import { hostFields, hostLabel, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import type { JobFlags } from '../jobs/run-job.ts';
import { jumpLoginOf } from '../onboarding/recorded-access.ts';
import { Records } from '../onboarding/records.ts';
import { needsIn, offerAwaitedWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { followCampaign } from './campaign.ts';
import { through } from './jump-hosts.ts';
import { loginOf, withTrustFlags } from './onboard.ts';

/* The two ways to give an arbiter another host. */

type PromoteFlags = JobFlags & Omit<Promotion, 'dryRun'>;

interface RebuildFlags extends JobFlags, TrustFlags, Pick<Promotion, 'oldHostIsOff' | 'oldHostAddress'> {
  readonly voteAddress?: string;
  readonly via?: string;
}

interface Successor {
  readonly name: 'rebuild' | 'promotion';
  readonly question: string;
  readonly request: (dryRun: boolean) => Promise<Replacement>;
}

/** Shows the plan, asks, and follows the campaign that does the work. */
const replace = async (session: Session, successor: Successor, flags: JobFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const plan = await successor.request(true);
  const text = findingsText(plan.findings);
  if (!plan.allowed) return terminal.conclude(`Refused.\n${text}`, plan, EXIT.no);
  if (flags.plan) return terminal.conclude(text, plan);
  terminal.say(text);
  await session.confirm(successor.question);
  const { campaignId } = await successor.request(false);
  // The other customers get their vote back while the person signs.
  await offerAwaitedWindow(session, plan.findings.flatMap(needsIn), flags.key);
  return followCampaign(session, await umpire.campaigns.get(campaignId ?? ''), flags, successor.name);
};

/** What the user leaves out is as for the old host. */
const newLogin = async (session: Session, arbiter: Arbiter, text?: string, via?: string): Promise<HostLogin> => {
  const login = text === undefined ? { address: arbiter.address, sshPort: arbiter.sshPort } : loginOf(text);
  if (via !== undefined && via !== 'direct') return through(session, via, null, login);
  if (via === 'direct' || arbiter.via === null) return { ...login, via: null };
  return { ...login, via: arbiter.via, jump: (await jumpLoginOf(session, arbiter.via)) ?? undefined };
};

const credentialFor = async ({ umpire }: Session, arbiter: Arbiter, user: string | undefined): Promise<Credential> => {
  const present = await umpire.credentials.get(arbiter.credentialId);
  if (user === undefined || user === present.user) return present;
  const other = (await Records.of(umpire)).credentialFor(null, user);
  if (!other) throw wrongUsage(`Umpire has no SSH login for ${user}. Add one: umpire add login ${user} --user ${user}`);
  return other;
};

const rebuild = async (session: Session, name: string, text: string | undefined, flags: RebuildFlags) => {
  const { arbiters } = session.umpire;
  const arbiter = await arbiters.get((await find(session, name, 'arbiter')).id);
  const login = await newLogin(session, arbiter, text, flags.via);
  const credential = await credentialFor(session, arbiter, login.user);
  const trust = new Trust(session, flags);
  const host = await trust.reach({ ...login, user: credential.user });
  const isLocal = canAuthoriseLocally(host);
  if (isLocal) trust.add([host.fingerprint]);
  const wasAsked = await trust.confirm([host]);
  if (!flags.plan) {
    if (!wasAsked) await session.confirm(`Add Umpire's SSH key to ${host.user}@${hostLabel(host)}?`);
    if (isLocal) authoriseLocally(credential.publicKey);
    else await trust.letIn(host, credential);
  }
  const { voteAddress, oldHostIsOff, oldHostAddress } = flags;
  const newHost = { ...hostFields(host, credential), voteAddress };
  const request = (dryRun: boolean): Promise<Replacement> =>
    trust.withAccess([host], () => arbiters.rebuild(arbiter, { ...newHost, oldHostIsOff, oldHostAddress, dryRun }));
  const question = `Rebuild ${arbiter.name} on ${hostLabel(host)}?`;
  try {
    return await replace(session, { name: 'rebuild', question, request }, flags);
  } finally {
    // If that cannot be read, the rebuild may be under way, and needs the key.
    const now = await arbiters.get(arbiter.id).catch(() => null);
    await trust.takeBack(() => now?.version !== arbiter.version || hostLabel(arbiter) === hostLabel(host));
  }
};

const promote = async (session: Session, name: string, flags: PromoteFlags): Promise<ExitCode> => {
  const { arbiters } = session.umpire;
  const named = await arbiters.get((await find(session, name, 'arbiter')).id);
  const { oldHostIsOff, oldHostAddress, ignoreFailedTests, takesVoteAddress } = flags;
  const asked = { oldHostIsOff, oldHostAddress, ignoreFailedTests, takesVoteAddress };
  const request = (dryRun: boolean) => arbiters.promoteStandby(named.standbyFor ?? named.id, { ...asked, dryRun });
  const question = `Let the standby take over from ${named.standbyForName ?? named.name}?`;
  return replace(session, { name: 'promotion', question, request }, flags);
};

const withReplacementFlags = (command: Command): Command =>
  command
    .option('--old-host-is-off', 'the old host is off, and stays off; needed if the new one takes its address')
    .option(
      '--old-host-address <address>',
      'instead of that: where SSH still reaches it, so that Umpire can stop its qnetd',
    )
    .option('--plan', 'only show the plan')
    .option('--detach', 'do not wait for the end');

const REBUILD_EXAMPLES = `
Examples:
  umpire rebuild arbiter-1 --old-host-is-off --host-keys keys.txt
  umpire rebuild arbiter-1 root@192.0.2.3`;

export const addReplaceArbiter = (program: Command): void => {
  withReplacementFlags(withTrustFlags(program.command('rebuild <arbiter> [user@address]')))
    .summary('set up a lost arbiter again, on a fresh host')
    .description(
      'Starts every qnetd of an arbiter on a fresh Debian host, by default at the same address. At another address, it then moves each cluster there. No backup of the arbiter is needed.',
    )
    .option('--vote-address <address>', 'what nodes dial, if that changes and is not this address')
    .option('--via <jump-host>', 'reach it through this jump host, or "direct"; by default as the old host')
    .addHelpText('after', REBUILD_EXAMPLES)
    .action(action(rebuild));
  withReplacementFlags(program.command('promote <arbiter>'))
    .summary("let an arbiter's standby take over")
    .description(
      "Makes the standby the host of its arbiter. If the arbiter's address leads to the standby now, the nodes reconnect by themselves. Otherwise each cluster is moved, and the old host becomes the standby.",
    )
    .option('--ignore-failed-tests', 'also if the standby has failed its last test')
    .option('--takes-vote-address', 'the vote address leads to the standby now; only if Umpire cannot tell')
    .option('--no-takes-vote-address', 'it does not')
    .action(action(promote));
};
