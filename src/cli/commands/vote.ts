import type { Command } from 'commander';
import type { Cluster, RestartImpact, Vote, VoteState, WhatIf } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { EXIT, Stop, type ExitCode } from '../exit.ts';
import { find, findCluster, findNode, pathOf, quoted } from '../find.ts';
import { clustersInMaintenance } from '../in-maintenance.ts';
import type { Session } from '../session.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { linesText } from '../terminal/lines.ts';
import { countOf, stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, table } from '../terminal/terminal.ts';
import { age, counted, fullName } from '../terminal/text.ts';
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

interface VoteFlags {
  readonly watch?: boolean;
  readonly findings?: boolean;
}

/** The findings are consequences of what the diagnosis names, so they appear only on request. */
const findingsBelow = ({ diagnosis, findings }: Vote, isAsked = false): string =>
  diagnosis && findings.length > 0 && !isAsked
    ? `To see ${counted(findings.length, 'finding')} behind this, add --findings.`
    : findingsText(findings);

const showVote = async (session: Session, cluster: Cluster, flags: VoteFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const [vote, inMaintenance, incidents] = await Promise.all([
    umpire.votes.get(cluster),
    clustersInMaintenance(session, cluster.customerId),
    umpire.incidents.list({ clusterId: cluster.id, state: 'open' }),
  ]);
  // The vote can be ok again while guests still run twice.
  const afterSplit = incidents.items.find(({ diagnosis }) => diagnosis.cause === 'split_brain_unchecked');
  const text = [
    `${stateLabel(vote.state)}  ${fullName(cluster)}  ${tally(vote, cluster.device?.votes ?? 0)}  ${countOf(vote)}${vote.since ? `, for ${age(vote.since)}` : ''}`,
    inMaintenance.has(cluster.id) && 'It is in maintenance. "umpire maintenance" says why, and until when.',
    afterSplit && diagnosisText(afterSplit.diagnosis),
    vote.diagnosis && diagnosisText(vote.diagnosis),
    table(vote.nodes, NODE_COLUMNS),
    findingsBelow(vote, flags.findings),
    linesText(vote.lines),
    cluster.state === 'registered' && `To give it a vote: umpire onboard ${quoted(pathOf(cluster))}`,
  ];
  terminal.show({ json: vote, rows: vote.nodes, columns: NODE_COLUMNS, text: text.filter(Boolean).join('\n\n') });
  return EXITS[vote.state];
};

const WHAT_IF_EXITS: Readonly<Record<WhatIf['verdict'], ExitCode>> = {
  'keeps-quorum': EXIT.yes,
  partly: EXIT.no,
  'loses-quorum': EXIT.no,
  unknown: EXIT.unknown,
};

const headlineOf = ({ verdict, from, outcomes }: WhatIf, name: string, nameOf: (id: number) => string): string => {
  if (verdict === 'unknown') return `It is unknown whether ${name} would keep quorum.`;
  const subject = from === 'healthy' ? `If it were healthy: ${name}` : name;
  if (verdict === 'loses-quorum') return `${subject} loses quorum.`;
  const nodes = (quorate: boolean): string =>
    outcomes
      .filter((outcome) => outcome.quorate === quorate)
      .map(({ nodeId }) => nameOf(nodeId))
      .join(', ');
  return verdict === 'partly'
    ? `${subject} loses quorum on ${nodes(false)}, and keeps it only on ${nodes(true)}.`
    : `${subject} keeps quorum on ${nodes(true)}.`;
};

const whatIf = async (
  session: Session,
  name: string,
  { down = [], split, healthy }: { down?: string[]; split?: string; healthy?: boolean },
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
    from: healthy ? 'healthy' : 'now',
    down: idsOf(down.filter((text) => !isArbiter(text))),
    arbiter: down.some(isArbiter) ? 'down' : 'up',
    partitions: split
      ?.split(/[|/]/)
      .map((side) => idsOf(several(side)))
      .join('|'),
  });
  const nameOf = (id: number): string => cluster.nodes.find(({ nodeId }) => nodeId === id)?.name ?? `node ${id}`;
  const lines = [
    headlineOf(answer, fullName(cluster), nameOf),
    ...answer.reasons.map(({ text }) => `  ${text}`),
    answer.asOf && `  The oldest reading behind this answer is ${age(answer.asOf)} old.`,
    findingsText(answer.findings ?? []),
    answer.verdict === 'unknown' && `To see what is missing: umpire vote ${quoted(pathOf(cluster))}`,
  ];
  session.terminal.show({
    json: answer,
    rows: answer.outcomes,
    columns: {
      name: ({ nodeId }) => nameOf(nodeId),
      votes: ({ votes }) => votes,
      quorate: ({ quorate }) => (quorate ? 'yes' : 'no'),
    },
    text: lines.filter(Boolean).join('\n'),
  });
  return WHAT_IF_EXITS[answer.verdict];
};

/** The clusters and the unknowns that stand in the way of a restart. */
export const obstaclesTo = ({ instances }: RestartImpact) =>
  instances.flatMap(({ name, wouldLose, notKnown, findings }) => [
    ...[...wouldLose, ...notKnown].map(({ reason, ...cluster }) => ({ ...cluster, why: reason.message })),
    ...findings.map(({ message }) => ({ name: `qnetd ${name}`, customerName: null, why: message })),
  ]);

const RESTART_ANSWERS: Readonly<Record<RestartImpact['verdict'], readonly [string, ExitCode]>> = {
  safe: ['Yes', EXIT.yes],
  unsafe: ['No', EXIT.no],
  unknown: ['Unknown', EXIT.unknown],
};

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
  const staying = impact.instances.reduce((sum, { staysQuorate }) => sum + staysQuorate, 0);
  const why =
    staying === 0
      ? `no cluster that has quorum now depends on ${arbiter.name}`
      : `${counted(staying, 'cluster')} would keep quorum without ${arbiter.name}`;
  const [word, exitCode] = RESTART_ANSWERS[impact.verdict];
  const text = impact.safe ? `${word}: ${why}.` : `${word}: do not stop ${arbiter.name} now.\n${table(rows, columns)}`;
  session.terminal.show({ json: impact, rows, columns, text });
  return exitCode;
};

export const addVote = (program: Command): void => {
  program
    .command('vote <cluster>')
    .summary('the vote of a cluster, and what to do about it')
    .description('Shows the vote of a cluster. Exits with 0 if it is ok, 1 if not, and 3 if it is unknown.')
    .option('--watch', 'keep it up to date')
    .option('--findings', 'also list everything that was found')
    .action(
      action(async (session, name: string, flags: VoteFlags) => {
        const cluster = await findCluster(session, name);
        const show = (): Promise<ExitCode> => showVote(session, cluster, flags);
        return flags.watch ? keepShowing(session, show, cluster.id) : show();
      }),
    );
  program
    .command('what-if <cluster>')
    .summary('what a failure would do')
    .description(
      'Says which nodes would keep quorum, and why, starting from the cluster as it is now. Exits with 1 if it would lose quorum, even in part, and with 3 if that is unknown.',
    )
    .option('--down <hosts>', 'the nodes that fail, or "arbiter": pve-1,arbiter', several)
    .option('--split <sides>', 'the sides of a broken network: pve-1,pve-2/pve-3')
    .option('--healthy', 'start from a healthy cluster instead')
    .action(action(whatIf));
  program
    .command('restart-safe <arbiter>')
    .summary('whether an arbiter may be restarted now')
    .description(
      'Says whether every cluster would keep quorum without this arbiter. Exits with 1 if not, and with 3 if that is unknown.',
    )
    .action(action(restartSafe));
};
