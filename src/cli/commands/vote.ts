import type { Command } from 'commander';
import type { Cluster, RestartImpact, Vote, VoteState } from '../../../client/umpire.ts';
import { countOf } from '../../kernel/vote-count.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { find, findCluster, pathOf, quoted } from '../find.ts';
import type { Session } from '../session.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { guestsLine, recoveriesText } from '../terminal/guests.ts';
import { linesText } from '../terminal/lines.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, table, type Columns } from '../terminal/terminal.ts';
import { age, counted, fullName } from '../terminal/text.ts';
import { keepShowing } from './keep-showing.ts';
import { addWhatIf } from './what-if.ts';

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
    // The window may be its own, its arbiter's or its customer's.
    Array.fromAsync(umpire.clusters.all({ state: 'in-maintenance', customerId: cluster.customerId, limit: 500 })),
    umpire.incidents.list({ clusterId: cluster.id, state: 'open' }),
  ]);
  // The vote can be ok again while guests still run twice.
  const afterSplit = incidents.items.find(({ diagnosis }) => diagnosis.cause === 'split_brain_unchecked');
  const text = [
    `${stateLabel(vote.state)}  ${fullName(cluster)}  ${tally(vote, cluster.device?.votes ?? 0)}  ${countOf(vote)}${vote.since ? `, for ${age(vote.since)}` : ''}`,
    cluster.state === 'onboarded' && guestsLine(vote.guests, cluster),
    inMaintenance.some(({ id }) => id === cluster.id) &&
      'It is in maintenance. "umpire maintenance" says why, and until when.',
    afterSplit && diagnosisText(afterSplit.diagnosis),
    vote.diagnosis && diagnosisText(vote.diagnosis),
    recoveriesText(incidents.items.find(({ guests }) => guests?.length)?.guests).join('\n'),
    table(vote.nodes, NODE_COLUMNS),
    findingsBelow(vote, flags.findings),
    linesText(vote.lines),
    cluster.state === 'registered' && `To give it a vote: umpire onboard ${quoted(pathOf(cluster))}`,
  ];
  terminal.show({ json: vote, rows: vote.nodes, columns: NODE_COLUMNS, text: text.filter(Boolean).join('\n\n') });
  return EXITS[vote.state];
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
  const columns: Columns<(typeof rows)[number]> = {
    name: ({ name }) => name,
    customer: ({ customerName }) => customerName,
    why: ({ why }) => why,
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
  addWhatIf(program);
  program
    .command('restart-safe <arbiter>')
    .summary('whether an arbiter may be restarted now')
    .description(
      'Says whether every cluster would keep quorum without this arbiter, and get its vote back. Exits with 1 if not, and with 3 if that is unknown.',
    )
    .action(action(restartSafe));
};
