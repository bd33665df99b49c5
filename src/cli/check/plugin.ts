import {
  UmpireError,
  Unreachable,
  type FleetCheck,
  type FoundVote,
  type MonitoringCheck,
  type VoteState,
} from '../../../client/umpire.ts';
import { failureText, problemOf } from '../failure.ts';
import { find, idOf } from '../find.ts';
import { Session, type Flags } from '../session.ts';
import { ServiceLogin } from '../sign-in/service-login.ts';
import { diagnosisText } from '../terminal/incidents.ts';
import { fullName, oneLine } from '../terminal/text.ts';

/* A plugin for Icinga, Checkmk and Nagios: https://www.monitoring-plugins.org/doc/guidelines.html */

const CODES: Readonly<Record<MonitoringCheck['status'], number>> = { ok: 0, warning: 1, critical: 2, unknown: 3 };
const MOST_LINES = 20;

export const codeOf = (status: MonitoringCheck['status']): number => CODES[status];

interface Checked extends MonitoringCheck {
  readonly figures?: readonly string[];
  readonly details?: readonly string[];
  readonly json: unknown;
}

/** As with --yes, only a whole name counts: a check must not drift to another cluster. */
export const sessionOfCheck = (login: ServiceLogin): Session => new Session({ yes: true }, login);

/**
 * A bar would begin the performance data. Icinga Web draws output with a tag as HTML, `\n` as a line break, and `[OK]` as a coloured
 * state. Checkmk does that for `(!)`.
 */
export const plain = (text: string): string =>
  oneLine(text)
    .replace(/[|\\]/g, '/')
    .replaceAll('<', '‹')
    .replaceAll('>', '›')
    .replace(/([[(])(OK|WARNING|CRITICAL|UNKNOWN|UP|DOWN|!!?|[?.])([\])])/g, '$1 $2 $3')
    .trim();

const report = (flags: Flags, login: ServiceLogin, { status, summary, figures, details = [], json }: Checked): void => {
  const head = `UMPIRE ${status.toUpperCase()} - ${plain(summary)}${figures ? ` | ${figures.join(' ')}` : ''}`;
  if (flags.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`);
  else process.stdout.write(login.withLinks(`${[head, ...details.slice(0, MOST_LINES).map(plain)].join('\n')}\n`));
  process.exitCode = codeOf(status);
};

/** A monitoring system shows only standard output. */
export const usageLine = (problem: string): string => `UMPIRE UNKNOWN - ${plain(problem)}\n`;

const failed = (thrown: unknown): Checked => ({
  status: 'unknown',
  summary: failureText(thrown),
  json: problemOf(thrown),
});

export const inTime = <T>(timeoutMs: number, work: Promise<T>): Promise<T> => {
  const late = new Promise<never>((_, reject) =>
    setTimeout(reject, timeoutMs, new Unreachable('Umpire did not answer in time.')).unref(),
  );
  return Promise.race([work, late]);
};

/** Prints the result of the check and sets the exit code, also if it fails or takes too long. */
export const runCheck = async (
  flags: Flags,
  timeoutMs: number,
  check: (login: ServiceLogin) => Promise<Checked>,
): Promise<void> => {
  const login = new ServiceLogin(flags.context);
  report(flags, login, await inTime(timeoutMs, check(login)).catch(failed));
};

export interface Selection {
  readonly arbiter?: string;
  readonly customer?: string;
  /** Of the incidents, only a low disk counts. */
  readonly votesOnly?: boolean;
}

export const queryOf = async (session: Session, { arbiter, customer, votesOnly }: Selection) => ({
  arbiterId: await idOf(session, arbiter, 'arbiter'),
  customerId: await idOf(session, customer, 'customer'),
  votesOnly: votesOnly ? ('true' as const) : undefined,
});

const lineOf = ({ state, clusterName, customerName, summary }: FleetCheck['items'][number]): string =>
  `${state}: ${fullName({ name: clusterName ?? '', customerName })}: ${summary}`;

export const checkFleet = async (login: ServiceLogin, selection: Selection, isJson: boolean): Promise<Checked> => {
  const session = sessionOfCheck(login);
  const { votesOnly, ...filter } = await queryOf(session, selection);
  const unwell = { ...filter, state: 'not-ok' } as const;
  const { status, summary, total, items } = await session.umpire.fleet.check({ ...unwell, votesOnly });
  const count = (state: VoteState): number => items.filter((item) => item.state === state).length;
  const clusters = isJson ? session.umpire.clusters.all({ ...unwell, sort: 'trouble', limit: 500 }) : [];
  return {
    status,
    summary,
    figures: [
      `ok=${total - items.length};;;0;${total}`,
      `at_risk=${count('at-risk')};0;;0;${total}`,
      `lost=${count('lost')};;0;0;${total}`,
      `unknown=${count('unknown')};;;0;${total}`,
    ],
    details: items.map(lineOf),
    json: { items: await Array.fromAsync(clusters), total },
  };
};

const findVote = async (session: Session, q: string): Promise<FoundVote> => {
  try {
    return await session.umpire.votes.find({ q });
  } catch (thrown) {
    if (!(thrown instanceof UmpireError) || (thrown.status !== 404 && thrown.status !== 400)) throw thrown;
    // The name is empty or does not fit one cluster. `find` explains that, and suggests other names.
    const { id } = await find(session, q, 'cluster');
    return session.umpire.votes.find({ q: id });
  }
};

export const checkCluster = async (login: ServiceLogin, name: string): Promise<Checked> => {
  const { clusterName, customerName, vote, check } = await findVote(sessionOfCheck(login), name);
  const { total, quorum, expected, qdevice } = vote.votes;
  const figures = [
    `votes=${total ?? 'U'};${expected === null ? '' : `${expected}:`};${quorum === null ? '' : `${quorum}:`};0;${expected ?? ''}`,
    `arbiter_votes=${qdevice ?? 'U'};;;0`,
    `losses_survived=${vote.lossesSurvived.withArbiter ?? 'U'};;;0`,
  ];
  const { diagnosis, findings } = vote;
  // The summary has the first line of a diagnosis. A cluster that is not onboarded has none.
  const [reason = '', ...details] = diagnosis
    ? diagnosisText(diagnosis).split('\n').with(0, '')
    : findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message);
  const summary = `${fullName({ name: clusterName ?? name, customerName })}: ${check.summary} ${reason}`;
  return { status: check.status, summary, figures, details, json: vote };
};
