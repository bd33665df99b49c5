import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import {
  AwaitsApproval,
  UmpireError,
  type Campaign,
  type CampaignMember,
  type CampaignSummary,
  type NewCampaign,
  type Waves,
} from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { ambiguous, EXIT, notFound, Stop, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { customerFilter, find, idOf, withCustomerFilter } from '../find.ts';
import { wavesText } from '../jobs/plans.ts';
import type { JobFlags } from '../jobs/run-job.ts';
import { offerCampaignWindow, planInWindow } from '../permits/offer-window.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { age, counted, fullName } from '../terminal/text.ts';

interface CampaignFlags extends JobFlags {
  readonly customer?: string;
  readonly arbiter?: string;
  readonly tag?: string;
  readonly all?: true;
  readonly to?: string;
  readonly reason: string;
  readonly canaries?: number;
}

const EXITS: Readonly<Record<Campaign['state'], ExitCode>> = {
  running: EXIT.yes,
  done: EXIT.yes,
  aborted: EXIT.no,
  paused: EXIT.person,
  stopped: EXIT.person,
};

const stateOf = ({ state, leftToDo }: CampaignSummary): string => (leftToDo ? 'incomplete' : state);

const progressOf = (campaign: Campaign, name = `${campaign.kind} campaign`): string =>
  `The ${name} is ${stateOf(campaign)}: ${Object.entries(campaign.progress.members)
    .map(([word, count]) => [campaign.state === 'aborted' && word === 'waiting' ? 'left out' : word, count] as const)
    .flatMap(([word, count]) => (count > 0 ? [`${count} ${word.replace('-', ' ')}`] : []))
    .join(', ')}.`;

const unchangedText = (member: CampaignMember): string => {
  const { clusterId, clusterName, arbiterName, customerName, finding } = member;
  const name = clusterId === null ? `The qnetd on ${arbiterName ?? 'a deleted arbiter'}` : clusterName;
  const target = fullName({ name: name ?? 'A deleted cluster', customerName });
  return finding ? `${target} was not changed:\n${findingsText([finding])}` : `${target} still waits.`;
};

/** The members to name at the end. A failover does not stop at one member, so all that it has left count. */
const unchangedOf = async ({ umpire }: Session, campaign: Campaign): Promise<CampaignMember[]> => {
  if (campaign.state === 'running') return [];
  const isIncomplete = campaign.stoppedBecause?.code === 'failover_incomplete';
  const states = isIncomplete ? (['failed', 'refused', 'waiting'] as const) : (['refused'] as const);
  const membersIn = (state: CampaignMember['state']) =>
    Array.fromAsync(umpire.campaigns.allMembers(campaign, { state }));
  return (await Promise.all(states.map(membersIn))).flat();
};

/** @param name what the user has asked for, if that is not a campaign */
export const followCampaign = async (
  session: Session,
  started: Campaign,
  { detach, key }: JobFlags,
  name?: string,
): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  let campaign = started;
  const say = terminal.sayingChanges();
  let wasWaiting = false;
  process.once('SIGINT', () => {
    terminal.say(
      '\nThe campaign continues. Follow it with "umpire campaign watch", or pause it with "umpire campaign pause".',
    );
    process.exit(130);
  });
  while (campaign.state === 'running' && !detach) {
    say([progressOf(campaign, name), ...(campaign.waitsFor ? [findingsText([campaign.waitsFor])] : [])].join('\n'));
    if (campaign.waitsFor && !wasWaiting) await offerCampaignWindow(session, campaign, key);
    wasWaiting = campaign.waitsFor !== null;
    await pause(SECOND_MS);
    campaign = await umpire.campaigns.get(campaign);
  }
  const because = campaign.stoppedBecause ?? campaign.leftToDo;
  const unchanged = await unchangedOf(session, campaign);
  const reasons = [...unchanged.map(unchangedText), ...(because ? [findingsText([because])] : [])];
  terminal.done([progressOf(campaign, name), ...reasons].join('\n'), campaign);
  return campaign.state === 'done' && unchanged.length > 0 ? EXIT.no : EXITS[campaign.state];
};

export const selectorOf = async (
  session: Session,
  clusters: readonly string[],
  flags: Pick<CampaignFlags, 'customer' | 'arbiter' | 'tag' | 'all'>,
) => {
  const customerId = await idOf(session, flags.customer, 'customer');
  const arbiterId = await idOf(session, flags.arbiter, 'arbiter');
  if (!(customerId ?? arbiterId ?? flags.tag ?? flags.all) && clusters.length === 0)
    throw wrongUsage('Name the clusters, or choose them with --customer, --arbiter, --tag or --all.');
  const named = await Promise.all(clusters.map((name) => find(session, name, 'cluster')));
  const clusterIds = named.length > 0 ? named.map(({ id }) => id) : undefined;
  return { customerId, arbiterId, tag: flags.tag, clusterIds, everything: flags.all };
};

/** Shows the waves, asks, starts the campaign and follows it. */
export const runCampaign = async (
  session: Session,
  request: NewCampaign,
  flags: JobFlags,
  name: string = request.kind,
): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const dryRun = () => umpire.campaigns.create({ ...request, dryRun: true }) as Promise<Waves>;
  const plan = await planInWindow(session, dryRun, flags);
  const waves = wavesText(plan);
  const isRefused = plan.findings?.some(({ severity }) => severity === 'error') ?? false;
  if (flags.plan) return terminal.conclude(waves, plan, yesIf(!isRefused));
  terminal.say(waves);
  await session.confirm(
    `Start the ${name} of ${counted(plan.waves.flatMap((wave) => wave.clusters).length, 'cluster')}?`,
  );
  // If it needs an approval, it can be requested before anything is signed.
  const started = await umpire.campaigns.create({ ...request, confirmed: plan.outline }).catch((thrown: unknown) => {
    const wasShown = isRefused && thrown instanceof UmpireError && thrown.code === 'refused';
    throw wasShown ? new Stop(EXIT.no, thrown.code, `The ${name} was not started.`, [...thrown.findings]) : thrown;
  });
  if ('digest' in started) throw new AwaitsApproval(started);
  return followCampaign(session, started as Campaign, flags, `${name} campaign`);
};

const start = async (
  session: Session,
  kind: NewCampaign['kind'],
  clusters: readonly string[],
  flags: CampaignFlags,
  name?: string,
): Promise<ExitCode> => {
  const selector = await selectorOf(session, clusters, flags);
  const asked = { reason: flags.reason, pace: { canaries: flags.canaries } };
  const run = (request: NewCampaign): Promise<ExitCode> => runCampaign(session, request, flags, name);
  if (kind === 'ca-rollover')
    return run({ kind, arbiterId: selector.arbiterId ?? '', customerId: selector.customerId, ...asked });
  if (kind === 'move') return run({ kind, selector, toArbiterId: await idOf(session, flags.to, 'arbiter'), ...asked });
  return run({ kind, selector, ...asked });
};

/** The one campaign that is not over, or else one that has skipped targets. @param text its kind, reason or id */
const current = async ({ umpire }: Session, text = ''): Promise<CampaignSummary> => {
  const inState = (state: Campaign['state']) => Array.fromAsync(umpire.campaigns.all({ state }));
  const open = (await Promise.all([inState('running'), inState('paused'), inState('stopped')])).flat();
  const fits = ({ id, kind, reason }: CampaignSummary): boolean =>
    id === text || `${kind} ${reason}`.toLowerCase().includes(text.toLowerCase());
  const incomplete = async () => (await umpire.campaigns.list({ state: 'done' })).items.filter((one) => one.leftToDo);
  const fitting = (open.some(fits) ? open : await incomplete()).filter(fits);
  if (fitting.length === 1 && fitting[0]) return fitting[0];
  if (fitting.length === 0) throw notFound('No such campaign is under way.');
  const choices = fitting.map(({ id, kind, reason }) => `${kind}: ${reason}  ${id}`);
  throw ambiguous('Choose one by a word of its reason:', choices);
};

const list = async (session: Session): Promise<void> => {
  const page = await session.umpire.campaigns.list({ ...(await customerFilter(session)), limit: 20 });
  session.terminal.show({
    json: page,
    rows: page.items,
    columns: {
      // Programs read the CSV, and know only the states of the API.
      state: (campaign) => (session.terminal.format === 'csv' ? campaign.state : stateOf(campaign)),
      kind: ({ kind }) => kind,
      age: ({ createdAt }) => age(createdAt),
      reason: ({ reason }) => reason,
    },
  });
};

export const addCampaign = (program: Command): void => {
  const campaign = program
    .command('campaign')
    .description('run one kind of job on many clusters in waves, canaries first');
  withCustomerFilter(campaign.command('list', { isDefault: true }))
    .description('the latest campaigns')
    .action(action(list));
  const starter = (usage: string, description: string): Command =>
    campaign
      .command(usage)
      .description(description)
      .requiredOption('--reason <text>', 'why, for the audit log')
      .option('--customer <name>', 'only the clusters of this customer')
      .option('--canaries <count>', 'how many go first', Number)
      .option('--plan', 'only show the waves')
      .option('--detach', 'do not wait for the end');
  const ofClusters = (verb: string, kind: 'rotation' | 'move', description: string, name?: string): Command =>
    starter(`${verb} [clusters...]`, description)
      .option('--arbiter <name>', 'only the clusters on this arbiter')
      .option('--tag <tag>', 'only the clusters with this tag')
      .option('--all', 'every cluster')
      .action(
        action((session, clusters: string[], flags: CampaignFlags) => start(session, kind, clusters, flags, name)),
      );
  ofClusters('rotate', 'rotation', 'replace their certificates');
  ofClusters('move', 'move', 'move them to another arbiter, or to the new address of theirs').option(
    '--to <arbiter>',
    'the other arbiter',
  );
  // A move without a destination reconciles each cluster where it is.
  ofClusters('reconcile', 'move', 'give each of them what it lacks', 'reconciliation');
  starter('ca-rollover', 'replace the CA of a qnetd')
    .requiredOption('--arbiter <name>', 'where that qnetd runs')
    .action(action((session, flags: CampaignFlags) => start(session, 'ca-rollover', [], flags)));
  campaign
    .command('watch [which]')
    .description('follow it')
    .action(
      action(async (session, text?: string) =>
        followCampaign(session, await session.umpire.campaigns.get(await current(session, text)), {}),
      ),
    );
  for (const [verb, description] of [
    ['pause', 'begin no further job'],
    ['resume', 'continue it'],
    ['abort', 'end it; what is changed stays changed'],
  ] as const)
    campaign
      .command(`${verb} [which]`)
      .description(description)
      .action(
        action(async (session, text?: string) => {
          const found = await current(session, text);
          if (verb !== 'pause')
            await session.confirm(`${verb === 'abort' ? 'Abort' : 'Resume'} the ${found.kind} "${found.reason}"?`);
          const changed = await session.umpire.campaigns[verb](found);
          if (verb === 'resume') await offerCampaignWindow(session, changed);
          session.terminal.done(progressOf(changed), changed);
        }),
      );
};
