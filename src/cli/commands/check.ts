import type { Command } from 'commander';
import { Unreachable, type VoteState } from '../../../client/umpire.ts';
import { collect, failureText, milliseconds, problemOf } from '../command.ts';
import { findCluster, fullName, idOf } from '../find.ts';
import { Session, type Flags } from '../session.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { counted, oneLine } from '../terminal/text.ts';
import { countOf } from './vote.ts';

/* A plugin for Icinga, Checkmk and Nagios: https://www.monitoring-plugins.org/doc/guidelines.html */

const VERDICTS: Readonly<Record<VoteState, readonly [number, string]>> = {
  ok: [0, 'OK'],
  'at-risk': [1, 'WARNING'],
  lost: [2, 'CRITICAL'],
  unknown: [3, 'UNKNOWN'],
};
/** A known problem must not hide behind an unknown one. */
const WORST_FIRST: readonly VoteState[] = ['lost', 'at-risk', 'unknown'];
const MOST_LINES = 20;

interface Checked {
  readonly state: VoteState;
  readonly summary: string;
  readonly figures?: readonly string[];
  readonly details?: readonly string[];
  readonly json: unknown;
}

interface Selection {
  readonly arbiter?: string;
  readonly customer?: string;
  readonly timeout: number;
}

/** A cluster that has probably stopped is as urgent as one that is proven to. */
const urgencyOf = ({ state, diagnosis }: { state: VoteState; diagnosis?: { key: string } | null }): VoteState =>
  diagnosis?.key.startsWith('quorum:') ? 'lost' : state;

const ofCluster = async (session: Session, name: string): Promise<Checked> => {
  const cluster = await findCluster(session, name);
  const vote = await session.umpire.votes.get(cluster);
  const { total, quorum, expected, qdevice } = vote.votes;
  const figures = [
    `votes=${total ?? 'U'};${expected === null ? '' : `${expected}:`};${quorum === null ? '' : `${quorum}:`};0;${expected ?? ''}`,
    `arbiter_votes=${qdevice ?? 'U'};;;0`,
    `losses_survived=${vote.lossesSurvived.withArbiter ?? 'U'};;;0`,
  ];
  const { diagnosis, findings } = vote;
  // A cluster that is not onboarded has no diagnosis.
  const [reason = '', ...details] = diagnosis
    ? diagnosisText(diagnosis).split('\n')
    : findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message);
  const summary = `${fullName(cluster)}: ${countOf(vote)}. ${reason}`;
  return { state: urgencyOf(vote), summary, figures, details, json: vote };
};

const ofMany = async (session: Session, { arbiter, customer }: Selection): Promise<Checked> => {
  const filter = {
    arbiterId: await idOf(session, arbiter, 'arbiter'),
    customerId: await idOf(session, customer, 'customer'),
  };
  const { total } = await session.umpire.clusters.list({ ...filter, state: 'onboarded', limit: 1 });
  const items = await collect(session.umpire.clusters.all({ ...filter, state: 'not-ok', sort: 'trouble', limit: 500 }));
  const count = (state: VoteState): number => items.filter(({ vote }) => vote?.state === state).length;
  const found = WORST_FIRST.filter((state) => count(state) > 0);
  return {
    state: WORST_FIRST.find((state) => items.some(({ vote }) => vote && urgencyOf(vote) === state)) ?? 'ok',
    summary:
      found.length === 0
        ? `${counted(total, 'cluster')} ok`
        : `${found.map((state) => `${count(state)} ${state.replace('-', ' ')}`).join(', ')} of ${counted(total, 'cluster')}`,
    figures: [
      `ok=${total - items.length};;;0;${total}`,
      `at_risk=${count('at-risk')};0;;0;${total}`,
      `lost=${count('lost')};;0;0;${total}`,
      `unknown=${count('unknown')};;;0;${total}`,
    ],
    details: items.map(
      ({ vote, ...cluster }) => `${vote?.state ?? ''}: ${fullName(cluster)}: ${vote?.diagnosis?.what ?? ''}`,
    ),
    json: { items, total },
  };
};

/**
 * A bar would begin the performance data. Icinga Web draws output with a tag as HTML, `\n` as a line break, and `[OK]` as a coloured
 * state. Checkmk does that for `(!)`.
 */
const plain = (text: string): string =>
  oneLine(text)
    .replace(/[|\\]/g, '/')
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/([[(])(OK|WARNING|CRITICAL|UNKNOWN|UP|DOWN|!!?|[?.])([\])])/g, '$1 $2 $3')
    .trim();

const report = ({ terminal }: Session, { state, summary, figures, details = [], json }: Checked): void => {
  const [exitCode, word] = VERDICTS[state];
  const head = `UMPIRE ${word} - ${plain(summary)}${figures ? ` | ${figures.join(' ')}` : ''}`;
  if (terminal.format === 'json') terminal.json(json);
  else process.stdout.write(`${[head, ...details.slice(0, MOST_LINES).map(plain)].join('\n')}\n`);
  process.exitCode = exitCode;
};

/** A monitoring system shows only standard output. */
export const usageLine = (problem: string): string => `UMPIRE UNKNOWN - ${plain(problem)}\n`;

/** The guidelines for plugins give a timeout in plain seconds. */
const timeoutMs = (text: string): number => milliseconds(/^[\d.]+$/.test(text) ? `${text}s` : text);

export const addCheck = (program: Command): void => {
  program
    .command('check [cluster]')
    .summary('a plugin for Icinga, Checkmk and Nagios')
    .description(
      'Checks one cluster or all. Exits with 0 for ok, 1 for at risk, 2 for lost, and 3 for unknown or any error.',
    )
    .option('--arbiter <name>', 'all clusters on this arbiter')
    .option('--customer <name>', 'all clusters of this customer')
    .option('-t, --timeout <duration>', 'when to give up: seconds, or a number with its unit', timeoutMs, 25_000)
    .action(async function (name: string | undefined, selection: Selection) {
      // As with --yes, only a whole name counts: a check must not drift to another cluster.
      const session = new Session({ ...this.optsWithGlobals<Flags>(), yes: true });
      const late = new Promise<never>((_, reject) =>
        setTimeout(reject, selection.timeout, new Unreachable('The service did not answer in time.')).unref(),
      );
      const checking = Promise.race([name === undefined ? ofMany(session, selection) : ofCluster(session, name), late]);
      report(
        session,
        await checking.catch((thrown: unknown) => ({
          state: 'unknown',
          summary: failureText(thrown),
          json: problemOf(thrown),
        })),
      );
    });
};
