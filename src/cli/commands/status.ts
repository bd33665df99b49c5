import { Option, type Command } from 'commander';
import type { ClustersListData, ClusterWithVote, FleetStatus, FleetSummary, Headline } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { idOf, pathOf } from '../find.ts';
import { invitationText } from '../onboarding/invitations.ts';
import { waitingLines } from '../onboarding/onboard-waiting.ts';
import { silenceLines } from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import { guestsDownText } from '../terminal/guests.ts';
import { handlingOf, incidentText, troubleText } from '../terminal/incidents.ts';
import { briefingText, standbyCopyLines } from '../terminal/status-text.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, type Columns } from '../terminal/terminal.ts';
import { age, counted } from '../terminal/text.ts';
import { approvalLine } from './approvals.ts';
import { keepShowing } from './keep-showing.ts';
import { lockLine } from './locks.ts';

interface ListFlags extends Pick<NonNullable<ClustersListData['query']>, 'state' | 'sort' | 'tag'> {
  readonly customer?: string;
  readonly arbiter?: string;
}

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

const headlineText = ({ headline: { kind, count }, clusters }: FleetSummary): string => {
  const { onboarded, withoutVote, inMaintenance } = clusters;
  const some = `${count.toLocaleString('en')} of ${counted(onboarded, 'cluster')}`;
  const are = count === 1 ? 'is' : 'are';
  const down = `${counted(count, 'guest')} ${are} down.`;
  const covered = onboarded + withoutVote === 1 ? 'The cluster' : counted(inMaintenance, 'cluster');
  const announced = `${covered} ${inMaintenance === 1 ? 'is' : 'are'} in announced maintenance.`;
  const all = onboarded === 1 ? 'The cluster' : `All ${counted(onboarded, 'cluster')}`;
  const ok = `${all}${withoutVote > 0 ? ' with the vote' : ''} ${onboarded === 1 ? 'is' : 'are'} ok.`;
  const others = `${counted(withoutVote, 'cluster')} ${withoutVote === 1 ? 'has' : 'have'} no vote. See "umpire clusters --state registered".`;
  const texts: Record<Headline['kind'], string> = {
    no_clusters:
      'No cluster has its vote yet. Start with: umpire onboard --customer NAME --arbiter HOST root@NODE\nOr, if it is behind a router: umpire invite --customer NAME',
    votes_not_ok: `${some} ${count === 1 ? 'needs' : 'need'} attention`,
    guests_may_run_twice: 'The votes are ok, but guests may run twice.',
    guests_down: `The votes are ok, but ${down}`,
    guests_down_and_maintenance: down,
    other_trouble_and_maintenance: announced,
    maintenance: announced,
    other_trouble: ok,
    ok,
  };
  return withoutVote > 0 && onboarded > 0 ? `${texts[kind]}\n${others}` : texts[kind];
};

/** What has no incident yet, or none at all. */
const otherTrouble = ({ summary: { jobs }, freeze, qnetds }: FleetStatus): string[] => [
  ...(freeze.frozen
    ? [`Change freeze: ${freeze.reason ?? 'your provider has stopped all jobs. The votes continue.'}`]
    : []),
  ...qnetds.map(
    (one) => `The qnetd "${one.instance}" on ${one.arbiter} is ${one.state}${one.isAnnounced ? ', as announced' : ''}.`,
  ),
  ...(jobs.frozen > 0 ? [`Frozen: ${counted(jobs.frozen, 'job')}. See "umpire jobs --state frozen".`] : []),
];

const status = async ({ umpire, terminal }: Session, hasBriefing: boolean): Promise<ExitCode> => {
  const answer = await umpire.fleet.status({ withClusters: terminal.format === 'text' ? 'false' : 'true' });
  const { summary, freeze, clusters = [], incidents, invitations, waiting, approvals, rebootLocks } = answer;
  const takenOf = ({ vote }: ClusterWithVote): string => {
    const own = incidents.find(({ clearedAt, diagnosis }) => !clearedAt && diagnosis.key === vote?.diagnosis?.key);
    return own ? handlingOf(own) : '';
  };
  const blocks = [
    ...answer.notReady.map(({ message }) => `Umpire is not ready. ${message}`),
    headlineText(summary),
    ...incidents.map(incidentText),
    ...answer.troubles.map(troubleText),
  ];
  const outdated = [...(summary.arbiters?.outdated ?? []), summary.supportFiles].flatMap((one) =>
    one?.finding ? findingsText([one.finding]) : [],
  );
  const briefing = hasBriefing ? await umpire.fleet.briefing() : undefined;
  const text = [
    blocks.join('\n\n'),
    ...summary.guestsDown.map(guestsDownText),
    ...otherTrouble(answer),
    ...rebootLocks.map(lockLine),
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
    json: { summary, freeze, clusters, incidents, invitations, waiting, approvals, rebootLocks, briefing },
    rows: clusters,
    columns: { ...COLUMNS, taken: takenOf, why: ({ vote }) => vote?.diagnosis?.what },
    nameOf: pathOf,
    text,
  });
  return yesIf(!answer.needsAttention);
};

const listClusters = async (session: Session, words: string[], flags: ListFlags): Promise<void> => {
  const { state, sort, tag } = flags;
  const customerId = await idOf(session, flags.customer, 'customer');
  const arbiterId = await idOf(session, flags.arbiter, 'arbiter');
  const query = { q: words.join(' '), state, sort, tag, customerId, arbiterId, limit: 500 };
  const items = await Array.fromAsync(session.umpire.clusters.all(query));
  session.terminal.show({
    json: { items, total: items.length },
    rows: items,
    columns: { ...COLUMNS, arbiter: ({ arbiterName }) => arbiterName, tags: ({ tags }) => tags.join(' ') },
    nameOf: pathOf,
    forPeople: FOR_PEOPLE,
    none: 'No cluster matches.',
  });
};

const STATES = ['ok', 'at-risk', 'lost', 'unknown', 'not-ok', 'registered', 'onboarded'];
const ORDERS = ['name', 'customer', 'trouble', 'since', 'newest'];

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
    .addOption(new Option('--state <state>', 'only in this state').choices(STATES))
    .addOption(new Option('--sort <order>', 'the order').choices(ORDERS).default('name'))
    .option('--customer <name>', 'only of this customer')
    .option('--arbiter <name>', 'only on this arbiter')
    .option('--tag <tag>', 'only with this tag')
    .action(action(listClusters));
};
