import { Option, type Command } from 'commander';
import type { ClustersListData, ClusterWithVote, FleetSummary, Freeze, Incident } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { idOf, pathOf } from '../find.ts';
import { clustersInMaintenance } from '../in-maintenance.ts';
import { silenceLines } from '../receivers/receivers.ts';
import { invitationText, unfinishedInvitations } from '../onboarding/invitations.ts';
import { waitingLines } from '../onboarding/waiting-text.ts';
import { readinessTrouble } from '../service-trouble.ts';
import type { Session } from '../session.ts';
import { briefingText } from '../terminal/briefing.ts';
import { guestsDownText } from '../terminal/guests.ts';
import { handlingOf, incidentText, troubleText } from '../terminal/incidents.ts';
import { standbyCopyLines } from '../terminal/standby-copy.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, type Columns } from '../terminal/terminal.ts';
import { age, counted } from '../terminal/text.ts';
import { approvalLine, awaiting } from './approvals.ts';
import { keepShowing } from './keep-showing.ts';

type Query = NonNullable<ClustersListData['query']>;

const COLUMNS: Columns<ClusterWithVote> = {
  customer: ({ customerName }) => customerName,
  state: ({ vote }) => vote?.state ?? 'registered',
  name: ({ name }) => name,
  vote: ({ vote, device }) => vote && tally(vote, device?.votes ?? 0),
  since: ({ vote }) => vote?.since,
};

const FOR_PEOPLE: Columns<ClusterWithVote> = {
  state: ({ vote }) => (vote ? stateLabel(vote.state) : 'registered'),
  since: ({ vote }) => age(vote?.since),
};

const isAnnounced = ({ vote }: ClusterWithVote): boolean => vote?.isAnnounced === true;

const headline = (unwell: readonly ClusterWithVote[], summary: FleetSummary, open: readonly Incident[]): string => {
  const { onboarded } = summary.clusters;
  const down = summary.guestsDown.flatMap(({ guests }) => guests).length;
  const announced = unwell.filter(isAnnounced).length;
  const troubled = unwell.length - announced;
  if (onboarded === 0)
    return 'No cluster has its vote yet. Start with: umpire onboard --customer NAME --arbiter HOST root@NODE\nOr, if it is behind a router: umpire invite --customer NAME';
  if (troubled === 0 && open.some(({ diagnosis }) => diagnosis.cause === 'split_brain_unchecked'))
    return 'The votes are ok, but guests may run twice.';
  if (troubled === 0 && down > 0)
    return `${announced === 0 ? 'The votes are ok, but ' : ''}${counted(down, 'guest')} ${down === 1 ? 'is' : 'are'} down.`;
  if (troubled === 0 && announced > 0)
    return onboarded === 1
      ? 'The cluster is in announced maintenance.'
      : `${announced.toLocaleString('en')} of ${counted(onboarded, 'cluster')} ${announced === 1 ? 'is' : 'are'} in announced maintenance.`;
  if (troubled === 0) return onboarded === 1 ? 'The cluster is ok.' : `All ${counted(onboarded, 'cluster')} are ok.`;
  return `${troubled.toLocaleString('en')} of ${counted(onboarded, 'cluster')} ${troubled === 1 ? 'needs' : 'need'} attention`;
};

/** What has no incident yet, or none at all. */
const otherTrouble = ({ arbiters, jobs }: FleetSummary, freeze: Freeze, keys: ReadonlySet<string>): string[] => [
  ...(freeze.frozen
    ? [`Change freeze: ${freeze.reason ?? 'your provider has stopped all jobs. The votes continue.'}`]
    : []),
  ...(arbiters?.notOk ?? [])
    .filter(({ arbiterId }) => !keys.has(`arbiter:${arbiterId}`) && !keys.has('umpire'))
    .map(
      (one) =>
        `The qnetd "${one.instance}" on ${one.arbiter} is ${one.state}${one.isAnnounced ? ', as announced' : ''}.`,
    ),
  ...(jobs.frozen > 0 ? [`Frozen: ${counted(jobs.frozen, 'job')}. See "umpire jobs --state frozen".`] : []),
];

const SEVERITIES: readonly Incident['severity'][] = ['critical', 'error', 'warning', 'info'];

const urgencyOf = ({ severity, clearedAt }: Incident): number =>
  clearedAt === null ? SEVERITIES.indexOf(severity) : SEVERITIES.length;

/** The service works out the stage of each, and there are thousands after an import. */
const RECENT_ONBOARDINGS = 50;

const NOT_HANDLED = { takenBy: null, ticket: null, mutedUntil: null };

const keyOf = ({ id, vote }: ClusterWithVote): string => vote?.diagnosis?.key ?? id;

const status = async (session: Session, hasBriefing: boolean): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const [summary, freeze, clusters, open, unready, onboardings, inMaintenance, waiting, approvals] = await Promise.all([
    umpire.fleet.summary(),
    umpire.freeze.get(),
    Array.fromAsync(umpire.clusters.all({ state: 'not-ok', sort: 'trouble', limit: 500 })),
    Array.fromAsync(umpire.incidents.all({ state: 'open', limit: 500 })),
    readinessTrouble(session),
    umpire.onboardings.list({ limit: RECENT_ONBOARDINGS }),
    clustersInMaintenance(session),
    umpire.waitingClusters.list().then(({ items }) => items),
    awaiting(session),
  ]);
  const incidents = open.toSorted((a, b) => urgencyOf(a) - urgencyOf(b));
  const lasting = new Map(
    incidents.filter(({ clearedAt }) => clearedAt === null).map((one) => [one.diagnosis.key, one]),
  );
  const byKey = Map.groupBy(clusters, keyOf);
  const withoutIncident = [...byKey]
    .filter(([key]) => !lasting.has(key))
    .map(([, alike]) => troubleText(alike, inMaintenance));
  const others = otherTrouble(summary, freeze, new Set([...lasting.keys(), ...byKey.keys()]));
  const columns = {
    ...COLUMNS,
    taken: (cluster: ClusterWithVote) => handlingOf(lasting.get(keyOf(cluster)) ?? NOT_HANDLED),
    why: ({ vote }: ClusterWithVote) => vote?.diagnosis?.what,
  };
  const blocks = [...unready, headline(clusters, summary, open), ...incidents.map(incidentText), ...withoutIncident];
  const invitations = unfinishedInvitations(onboardings.items);
  const outdated = [...(summary.arbiters?.outdated ?? []), summary.supportFiles].flatMap((one) =>
    one?.finding ? findingsText([one.finding]) : [],
  );
  const briefing = hasBriefing ? await umpire.fleet.briefing() : undefined;
  const text = [
    blocks.join('\n\n'),
    ...summary.guestsDown.map(guestsDownText),
    ...others,
    ...outdated,
    ...[summary.sharedKeys, summary.oldTunnelAddress, summary.endOfLife].flatMap((finding) =>
      finding ? findingsText([finding]) : [],
    ),
    ...approvals.map(approvalLine),
    ...invitations.map(invitationText),
    ...silenceLines(summary),
    ...standbyCopyLines(summary.standbyCopy),
    ...waitingLines(waiting),
    ...(briefing ? ['', briefingText(briefing)] : []),
  ].join('\n');
  terminal.show({
    json: { summary, freeze, clusters, incidents, invitations, waiting, approvals, briefing },
    rows: clusters,
    columns,
    nameOf: pathOf,
    text,
  });
  return yesIf(!summary.needsAttention && unready.length === 0);
};

export const addStatus = (program: Command): void => {
  program
    .command('status')
    .summary('what needs attention')
    .description('Shows what needs attention. Exits with 1 if anything does.')
    .option('--watch', 'keep it up to date')
    .option('--briefing', 'add the past and the coming week, the last backup, and what watches Umpire')
    .action(
      action((session, { watch, briefing = false }: { watch?: boolean; briefing?: boolean }) =>
        watch ? keepShowing(session, () => status(session, briefing)) : status(session, briefing),
      ),
    );

  program
    .command('clusters [words...]')
    .description('list clusters, or search them')
    .addOption(
      new Option('--state <state>', 'only in this state').choices([
        'ok',
        'at-risk',
        'lost',
        'unknown',
        'not-ok',
        'registered',
        'onboarded',
      ]),
    )
    .addOption(
      new Option('--sort <order>', 'the order')
        .choices(['name', 'customer', 'trouble', 'since', 'newest'])
        .default('name'),
    )
    .option('--customer <name>', 'only of this customer')
    .option('--arbiter <name>', 'only on this arbiter')
    .option('--tag <tag>', 'only with this tag')
    .action(
      action(
        async (
          session,
          words: string[],
          {
            state,
            sort,
            tag,
            customer,
            arbiter,
          }: Pick<Query, 'state' | 'sort' | 'tag'> & { customer?: string; arbiter?: string },
        ) => {
          const customerId = await idOf(session, customer, 'customer');
          const arbiterId = await idOf(session, arbiter, 'arbiter');
          const items = await Array.fromAsync(
            session.umpire.clusters.all({ q: words.join(' '), state, sort, tag, customerId, arbiterId, limit: 500 }),
          );
          const columns: Columns<ClusterWithVote> = {
            ...COLUMNS,
            arbiter: ({ arbiterName }) => arbiterName,
            tags: ({ tags }) => tags.join(' '),
          };
          session.terminal.show({
            json: { items, total: items.length },
            rows: items,
            columns,
            nameOf: pathOf,
            forPeople: FOR_PEOPLE,
            none: 'No cluster matches.',
          });
        },
      ),
    );
};
