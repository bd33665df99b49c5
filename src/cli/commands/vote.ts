import { setTimeout as pause } from 'node:timers/promises';
import { Option, type Command } from 'commander';
import { Unreachable, type Cluster, type RestartImpact, type Vote, type VoteState } from '../../../client/umpire.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { countOf } from '../../kernel/vote-count.ts';
import { action, milliseconds } from '../command.ts';
import { EXIT, Stop, type ExitCode } from '../exit.ts';
import { find, findCluster, pathOf, quoted } from '../find.ts';
import { exitCodeOfJob, jobOf, outcomeOf } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { guestsLine, recoveriesText } from '../terminal/guests.ts';
import { diagnosisText } from '../terminal/incidents.ts';
import { stateLabel, tally } from '../terminal/tally.ts';
import { findingsText, table, type Columns } from '../terminal/terminal.ts';
import { age, counted, duration, fullName, jobName } from '../terminal/text.ts';
import { addWhatIf } from './guests.ts';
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

const figuresOf = ({ roundTripMs, retransmittedPercent, reconnections }: Vote['lines'][number]): string[] =>
  [
    roundTripMs === null ? [] : `${roundTripMs} ms round trip`,
    retransmittedPercent === null ? [] : `${retransmittedPercent} % retransmitted`,
    reconnections === null ? [] : counted(reconnections, 'reconnection'),
  ].flat();

const linesText = (lines: Vote['lines']): string => {
  const measured = lines.filter((line) => figuresOf(line).length > 0);
  return [
    ...measured.map((line) => `Connection of ${line.name}, last hour: ${figuresOf(line).join(', ')}`),
    findingsText(lines.flatMap(({ findings }) => findings)),
  ]
    .filter(Boolean)
    .join('\n');
};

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
const obstaclesTo = ({ instances }: RestartImpact) =>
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

/** How things stand. Without an exit code, the wait goes on. */
interface Look {
  readonly exitCode?: ExitCode | undefined;
  readonly text: string;
  readonly json?: unknown;
}

const CONDITIONS = {
  ok: async (session: Session, name: string) => {
    const cluster = await find(session, name, 'cluster');
    return async (): Promise<Look> => {
      const last = await session.umpire.votes.get(cluster.id);
      // The last reading may be from before a reboot that has just begun.
      const json = last.state === 'ok' ? await session.umpire.votes.getFresh(cluster.id) : last;
      if (json.state === 'ok' && json.notReady.length > 0)
        return { text: json.notReady.map(({ message }) => message).join(' ') };
      const text = `${fullName(cluster)} is ${json.state.replace('-', ' ')}. ${json.diagnosis?.what ?? ''}`.trim();
      return { exitCode: json.state === 'ok' ? EXIT.yes : undefined, text, json };
    };
  },
  done: async (session: Session, name: string) => {
    const { id } = await jobOf(session, name);
    return async (): Promise<Look> => {
      const json = await session.umpire.jobs.get(id);
      const isOver = json.state !== 'queued' && json.state !== 'running';
      return isOver
        ? { exitCode: exitCodeOfJob(json), text: outcomeOf(json), json }
        : { text: `The ${jobName(json)} job is ${json.state}.` };
    };
  },
  'restart-safe': async (session: Session, name: string) => {
    const arbiter = await find(session, name, 'arbiter');
    return async (): Promise<Look> => {
      const json = await session.umpire.arbiters.restartImpact(arbiter.id);
      return json.safe
        ? { exitCode: EXIT.yes, text: `${arbiter.name} may be restarted.`, json }
        : { text: `In the way: ${obstaclesTo(json).map(fullName).join(', ')}` };
    };
  },
};

const waitFor = async (
  session: Session,
  name: string,
  flags: { for: keyof typeof CONDITIONS; timeout: number },
): Promise<ExitCode> => {
  let said = 'Umpire has not answered yet.';
  const poll = async (): Promise<ExitCode> => {
    const look = await CONDITIONS[flags.for](session, name);
    for (;;) {
      const { exitCode, text, json } = await look().catch((thrown: unknown): Look => {
        if (thrown instanceof Unreachable) return { text: thrown.message };
        throw thrown;
      });
      if (exitCode !== undefined) return session.terminal.conclude(text, json, exitCode);
      if (text !== said) session.terminal.say(`Waiting. ${(said = text)}`);
      await pause(SECOND_MS);
    }
  };
  // A longer timer would fire at once.
  const late = pause(Math.min(flags.timeout, 2 ** 31 - 1)).then(() =>
    Promise.reject(new Stop(EXIT.unknown, 'timeout', `Gave up after ${duration(flags.timeout)}. ${said}`)),
  );
  return Promise.race([poll(), late]);
};

export const addWait = (program: Command): void => {
  program
    .command('wait <name>')
    .summary('wait for a vote, a job or a safe moment')
    .description(
      'Waits until a vote is ok, a job has ended, or an arbiter may be restarted. For the vote, no node may be shutting down, still starting, or in HA’s maintenance mode. Exits with 3 if the time runs out.',
    )
    .addOption(new Option('--for <condition>', 'what to wait for').choices(Object.keys(CONDITIONS)).default('ok'))
    .addOption(
      new Option('--timeout <duration>', 'when to give up').argParser(milliseconds).default(5 * MINUTE_MS, '5m'),
    )
    .action(action(waitFor));
};
