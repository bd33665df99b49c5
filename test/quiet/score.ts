import { accountsOf, recordedEventsOf, type Account } from './accounts.ts';
import type { Answers } from './answers.ts';
import type { Mismatch } from './compare.ts';
import type { RunRecord } from './record.ts';
import { compareWithoutSilences } from './silences.ts';
import { conditionsAt, isLong, overlap, spanOf, trueEventsOf, type Span, type TrueEvent } from './truth.ts';

export interface ScoredAccount extends Pick<Account, 'source'> {
  /** How many events it had to have. */
  readonly due: number;
  readonly mismatches: readonly Mismatch[];
}

export interface SiteScore {
  readonly customer: string;
  readonly truth: readonly TrueEvent[];
  /** Empty if Umpire could not be asked. */
  readonly accounts: readonly ScoredAccount[];
  /** The number of interruptions, by where it is shown. */
  readonly interruptions: Readonly<Record<string, number>>;
}

export interface Errors extends Record<Mismatch['error'], number> {
  /** Sites whose number of interruptions is not the same everywhere. */
  readonly disagreeing: number;
}

/** The last of the days is the last 24 hours, and its state is the worst one in that time. */
const scoreDays = ({ days }: Answers, truth: readonly TrueEvent[], hadTwoVotes: boolean): ScoredAccount => {
  const state = days.at(-1);
  const stops = truth.filter(({ kind }) => kind === 'no_quorum');
  const worst = stops.find(isLong) ?? truth.find(isLong);
  const isShown = state === 'lost' || (state === 'at-risk' && worst?.kind !== 'no_quorum');
  const why = `the day is ${state}`;
  const mismatches: Mismatch[] = [];
  if (worst && !isShown) mismatches.push({ error: 'missed', why, truth: worst });
  if (state === 'lost' && stops.length === 0 && !hadTwoVotes) mismatches.push({ error: 'invented', why });
  return { source: 'days', due: worst ? 1 : 0, mismatches };
};

const scoreSite = (customer: string, record: RunRecord): SiteScore => {
  const truth = trueEventsOf(customer, record);
  const answers = record.answers[customer];
  if (answers === undefined) return { customer, truth, accounts: [], interruptions: {} };
  const conditions = conditionsAt(customer, record);
  const twoVotes = conditions.filter(({ state }) => state === 'two-votes').map(spanOf);
  const scoreAccount = ({ source, kinds, events }: Account): ScoredAccount => {
    // Two qnetds take the protection away, and the history calls that lost, but no node can tell.
    const isScored = (span: Span): boolean =>
      !kinds.includes('interruption') || !twoVotes.some((one) => overlap(one, span));
    const due = truth.filter((event) => kinds.includes(event.kind) && isScored(event));
    const mismatches = compareWithoutSilences(
      events.filter(isScored),
      due,
      recordedEventsOf(answers.events),
      conditions,
    );
    return { source, due: due.filter(isLong).length, mismatches };
  };
  return {
    customer,
    truth,
    accounts: [...accountsOf(answers).map(scoreAccount), scoreDays(answers, truth, twoVotes.length > 0)],
    interruptions: {
      availability: answers.availability.incidentCount,
      'availability report': answers.availabilityReport.summary.interruptions,
      'summary report': answers.summaryReport.summary.interruptions,
    },
  };
};

/** Compares what Umpire says about the past with the samples of the nodes. */
export const scoresOf = (record: RunRecord): SiteScore[] =>
  record.customers.map((customer) => scoreSite(customer, record));

export const disagrees = ({ interruptions }: SiteScore): boolean => new Set(Object.values(interruptions)).size > 1;

export const countOf = (accounts: readonly ScoredAccount[], error: Mismatch['error']): number =>
  accounts.flatMap(({ mismatches }) => mismatches).filter((mismatch) => mismatch.error === error).length;

/** An error counts in each place that shows it. */
export const errorsOf = (scores: readonly SiteScore[]): Errors => {
  const accounts = scores.flatMap((score) => score.accounts);
  return {
    missed: countOf(accounts, 'missed'),
    invented: countOf(accounts, 'invented'),
    misdated: countOf(accounts, 'misdated'),
    disagreeing: scores.filter(disagrees).length,
  };
};

export const isTrueRecord = (scores: readonly SiteScore[]): boolean =>
  scores.every(({ accounts }) => accounts.length > 0) && Object.values(errorsOf(scores)).every((count) => count === 0);
