import { Option, type Command } from 'commander';
import type { Alert, ClustersListData, ClusterWithVote, FleetSummary, Freeze } from '../../../client/umpire.ts';
import { action, collect } from '../command.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { idOf, pathOf } from '../find.ts';
import { silenceLines } from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { table, type Columns } from '../terminal/terminal.ts';
import { age, counted } from '../terminal/text.ts';
import { keepShowing } from './keep-showing.ts';

type Query = NonNullable<ClustersListData['query']>;

const columnsFor = ({ terminal }: Session): Columns<ClusterWithVote> => {
  const isCsv = terminal.format === 'csv';
  return {
    state: ({ vote }) => (!vote ? 'registered' : isCsv ? vote.state : stateLabel(vote.state)),
    name: ({ name }) => name,
    customer: ({ customerName }) => customerName,
    vote: ({ vote, device }) => vote && tally(vote.votes, device?.votes ?? 0),
    since: ({ vote }) => (isCsv ? vote?.since : age(vote?.since)),
  };
};

export const reasonOf = ({
  state,
  findings,
}: Pick<NonNullable<ClusterWithVote['vote']>, 'state' | 'findings'>): string =>
  findings.find(({ severity }) => severity !== 'info')?.message ??
  (state === 'unknown' ? 'There is no recent information.' : '');

export const takerOf = ({ takenBy }: Alert): string =>
  takenBy?.kind === 'token' ? (takenBy.subject ?? takenBy.tokenName ?? 'somebody') : '';

const headline = (troubled: number, { clusters: { onboarded } }: FleetSummary): string => {
  if (onboarded === 0)
    return 'No cluster has its vote yet. Start with: umpire onboard --customer NAME --arbiter HOST root@NODE';
  if (troubled === 0) return onboarded === 1 ? 'The cluster is ok.' : `All ${counted(onboarded, 'cluster')} are ok.`;
  return `${troubled.toLocaleString('en')} of ${counted(onboarded, 'cluster')} ${troubled === 1 ? 'needs' : 'need'} attention`;
};

const otherTrouble = ({ arbiters, jobs }: FleetSummary, freeze: Freeze): string[] => [
  ...(freeze.frozen ? [`All changes are frozen: ${freeze.reason ?? ''}`] : []),
  ...(arbiters?.notOk ?? []).map(
    ({ arbiter, instance, state }) => `The qnetd "${instance}" on ${arbiter} is ${state}.`,
  ),
  ...(jobs.frozen > 0 ? [`Frozen: ${counted(jobs.frozen, 'job')}. See "umpire jobs --state frozen".`] : []),
];

/** One cause, one line: a customer's clusters with the same finding since the same minute. */
const byCause = (clusters: readonly ClusterWithVote[]): ClusterWithVote[] => {
  const lines = new Map<string, ClusterWithVote>();
  for (const cluster of clusters) {
    const { vote, customerId } = cluster;
    const cause = JSON.stringify([
      customerId,
      vote?.state,
      vote?.votes,
      vote?.since?.slice(0, 16),
      vote?.findings.map(({ code }) => code),
    ]);
    const first = lines.get(cause);
    lines.set(cause, first ? { ...first, name: `${first.name}, ${cluster.name}` } : cluster);
  }
  return [...lines.values()];
};

const status = async (session: Session): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const [summary, freeze, clusters, alerts] = await Promise.all([
    umpire.fleet.summary(),
    umpire.freeze.get(),
    collect(umpire.clusters.all({ state: 'not-ok', sort: 'trouble', limit: 500 })),
    collect(umpire.alerts.all({ state: 'open', limit: 500 })),
  ]);
  const handled = new Map(
    alerts.filter(({ takenBy, ticket }) => takenBy ?? ticket).map((alert) => [alert.clusterId, alert]),
  );
  const who = ({ id }: ClusterWithVote): string => {
    const alert = handled.get(id);
    return alert ? [takerOf(alert), alert.ticket?.id].filter(Boolean).join(', ') : '';
  };
  const columns = { ...columnsFor(session), taken: who, why: ({ vote }: ClusterWithVote) => vote && reasonOf(vote) };
  const others = otherTrouble(summary, freeze);
  const rows = clusters.length > 0 ? [table(byCause(clusters), columns, process.stdout.columns)] : [];
  const text = [headline(clusters.length, summary), ...rows, ...others, ...silenceLines(summary)].join('\n');
  terminal.show({ json: { summary, freeze, clusters }, rows: clusters, columns, nameOf: pathOf, text });
  return yesIf(clusters.length + others.length === 0);
};

export const addStatus = (program: Command): void => {
  program
    .command('status')
    .summary('what needs attention')
    .description('Shows what needs attention. Exits with 1 if anything does.')
    .option('--watch', 'keep it up to date')
    .action(
      action((session, { watch }: { watch?: boolean }) =>
        watch ? keepShowing(session, () => status(session)) : status(session),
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
    .action(
      action(
        async (
          session,
          words: string[],
          { state, sort, customer, arbiter }: Pick<Query, 'state' | 'sort'> & { customer?: string; arbiter?: string },
        ) => {
          const [customerId, arbiterId] = [
            await idOf(session, customer, 'customer'),
            await idOf(session, arbiter, 'arbiter'),
          ];
          const items = await collect(
            session.umpire.clusters.all({ q: words.join(' '), state, sort, customerId, arbiterId, limit: 500 }),
          );
          const columns = { ...columnsFor(session), arbiter: ({ arbiterName }: ClusterWithVote) => arbiterName };
          session.terminal.show({
            json: { items, total: items.length },
            rows: items,
            columns,
            nameOf: pathOf,
            none: 'No cluster matches.',
          });
        },
      ),
    );
};
