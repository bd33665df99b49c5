import type { Command } from 'commander';
import type { Cluster, RestartImpact, Vote, VoteState } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop, yesIf, type ExitCode } from '../exit.ts';
import { find, findCluster, findNode, fullName, pathOf, quoted } from '../find.ts';
import type { Session } from '../session.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, table } from '../terminal/terminal.ts';
import { age, counted } from '../terminal/text.ts';
import { keepShowing } from './keep-showing.ts';

const EXITS: Readonly<Record<VoteState, ExitCode>> = {
  ok: EXIT.yes,
  'at-risk': EXIT.no,
  lost: EXIT.no,
  unknown: EXIT.unknown,
};

const NODE_COLUMNS = {
  name: ({ name }: Vote['nodes'][number]) => name,
  online: ({ online }: Vote['nodes'][number]) => (online === null ? 'unknown' : online ? 'yes' : 'no'),
  "arbiter's vote": ({ qdevice }: Vote['nodes'][number]) => qdevice.replace('-', ' '),
};

export const countOf = ({
  votes: { total, expected, quorum },
  lossesSurvived: { withArbiter },
}: Pick<Vote, 'votes' | 'lossesSurvived'>): string =>
  total === null || quorum === null
    ? 'the votes are not known'
    : `${total} of ${counted(expected ?? 0, 'vote')}, ${quorum} needed${withArbiter === null || total < quorum ? '' : `, survives ${counted(withArbiter, 'loss', 'losses')}`}`;

const showVote = async ({ umpire, terminal }: Session, cluster: Cluster): Promise<ExitCode> => {
  const vote = await umpire.votes.get(cluster);
  const text = [
    `${stateLabel(vote.state)}  ${fullName(cluster)}  ${tally(vote.votes, cluster.device?.votes ?? 0)}  ${countOf(vote)}${vote.since ? `, for ${age(vote.since)}` : ''}`,
    table(vote.nodes, NODE_COLUMNS),
    findingsText(vote.findings),
    cluster.state === 'registered' && `To give it a vote: umpire onboard ${quoted(pathOf(cluster))}`,
  ];
  terminal.show({ json: vote, rows: vote.nodes, columns: NODE_COLUMNS, text: text.filter(Boolean).join('\n\n') });
  return EXITS[vote.state];
};

const whatIf = async (
  session: Session,
  name: string,
  { down = [], split }: { down?: string[]; split?: string },
): Promise<ExitCode> => {
  const cluster = await findCluster(session, name);
  const idsOf = (nodes: readonly string[]): string =>
    nodes
      .map((text) => {
        const { nodeId } = findNode(cluster, text);
        if (nodeId === null)
          throw new Stop(
            EXIT.unknown,
            'node_ids_unknown',
            `${cluster.name} is not onboarded. "umpire onboard --plan" says what it would survive.`,
          );
        return nodeId;
      })
      .join();
  const isArbiter = (text: string): boolean =>
    ['arbiter', cluster.arbiterName?.toLowerCase()].includes(text.toLowerCase());
  const answer = await session.umpire.votes.whatIf(cluster, {
    down: idsOf(down.filter((text) => !isArbiter(text))),
    arbiter: down.some(isArbiter) ? 'down' : 'up',
    partitions: split
      ?.split(/[|/]/)
      .map((side) => idsOf(several(side)))
      .join('|'),
  });
  const nameOf = (id: number): string => cluster.nodes.find(({ nodeId }) => nodeId === id)?.name ?? `node ${id}`;
  const verdict =
    answer.quorate.length > 0 ? `keeps quorum on ${answer.quorate.map(nameOf).join(', ')}` : 'loses quorum';
  session.terminal.show({
    json: answer,
    rows: answer.outcomes,
    columns: {
      name: ({ nodeId }) => nameOf(nodeId),
      votes: ({ votes }) => votes,
      quorate: ({ quorate }) => (quorate ? 'yes' : 'no'),
    },
    text: [`${fullName(cluster)} ${verdict}.`, ...answer.reasons.map(({ text }) => `  ${text}`)].join('\n'),
  });
  return yesIf(answer.quorate.length > 0);
};

/** The clusters and the unknowns that stand in the way of a restart. */
export const obstaclesTo = ({ instances }: RestartImpact) =>
  instances.flatMap(({ name, wouldLose, notKnown, findings }) => [
    ...[...wouldLose, ...notKnown].map(({ reason, ...cluster }) => ({ ...cluster, why: reason.message })),
    ...findings.map(({ message }) => ({ name: `qnetd ${name}`, customerName: null, why: message })),
  ]);

const restartSafe = async (session: Session, name: string): Promise<ExitCode> => {
  const arbiter = await find(session, name, 'arbiter');
  const impact = await session.umpire.arbiters.restartImpact(arbiter.id);
  const rows = obstaclesTo(impact);
  type Row = (typeof rows)[number];
  const columns = {
    name: (row: Row) => row.name,
    customer: (row: Row) => row.customerName,
    why: (row: Row) => row.why,
  };
  const staying = counted(
    impact.instances.reduce((sum, { staysQuorate }) => sum + staysQuorate, 0),
    'cluster',
  );
  const text = impact.safe
    ? `Yes: ${staying} would keep quorum without ${arbiter.name}.`
    : `No: do not stop ${arbiter.name} now.\n${table(rows, columns)}`;
  session.terminal.show({ json: impact, rows, columns, text });
  return yesIf(impact.safe);
};

export const addVote = (program: Command): void => {
  program
    .command('vote <cluster>')
    .summary('the vote of a cluster, and what to do about it')
    .description('Shows the vote of a cluster. Exits with 0 if it is ok, 1 if not, and 3 if it is unknown.')
    .option('--watch', 'keep it up to date')
    .action(
      action(async (session, name: string, { watch }: { watch?: boolean }) => {
        const cluster = await findCluster(session, name);
        return watch ? keepShowing(session, () => showVote(session, cluster), cluster.id) : showVote(session, cluster);
      }),
    );
  program
    .command('what-if <cluster>')
    .summary('what a failure would do')
    .description('Says which nodes would keep quorum, and why. Exits with 1 if none would.')
    .option('--down <hosts>', 'the nodes that fail, or "arbiter": pve-1,arbiter', several)
    .option('--split <sides>', 'the sides of a broken network: pve-1,pve-2/pve-3')
    .action(action(whatIf));
  program
    .command('restart-safe <arbiter>')
    .summary('whether an arbiter may be restarted now')
    .description('Says whether every cluster would keep quorum without this arbiter. Exits with 1 if not.')
    .action(action(restartSafe));
};
