import { EVERY_MS as CONFORMANCE_MS } from '../../../src/conformance/rules/judge.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { LONGEST_REST_MS } from '../../../src/renewal/rules/progress.ts';
import type { EpisodeName, Subject } from './sample.ts';

const YEAR_DAYS = 365;
/** How often in a year each cluster loses its vote for so long that people are told. */
const FAULTS = 4;

interface Routine {
  readonly name: EpisodeName;
  readonly of: 'clusterId' | 'customerId' | 'arbiterId';
  /** Infinity: only on the first day. */
  readonly everyDays: number;
}

const RENEWAL_DAYS = 243;

/** Work that adds no history. The real arbiter has one qnetd, so its checks count once for each customer. */
const UPKEEP: readonly Routine[] = [
  { name: 'conformanceCheck', of: 'clusterId', everyDays: CONFORMANCE_MS / DAY_MS },
  { name: 'arbiterCheck', of: 'customerId', everyDays: CONFORMANCE_MS / DAY_MS },
  { name: 'certificateScan', of: 'clusterId', everyDays: 1 },
  { name: 'arbiterScan', of: 'customerId', everyDays: 1 },
  { name: 'renewalCheck', of: 'clusterId', everyDays: LONGEST_REST_MS / DAY_MS },
  { name: 'archiving', of: 'clusterId', everyDays: RENEWAL_DAYS },
];

/** Certificates are renewed after two thirds of their life. */
const HISTORY: readonly Routine[] = [
  { name: 'preparation', of: 'customerId', everyDays: Infinity },
  { name: 'onboarding', of: 'clusterId', everyDays: Infinity },
  { name: 'proof', of: 'customerId', everyDays: 1 },
  { name: 'proofSeries', of: 'arbiterId', everyDays: 1 },
  { name: 'proofJob', of: 'customerId', everyDays: YEAR_DAYS / 2 },
  { name: 'renewal', of: 'clusterId', everyDays: RENEWAL_DAYS },
  { name: 'expiry', of: 'clusterId', everyDays: RENEWAL_DAYS },
  { name: 'serverRenewal', of: 'customerId', everyDays: 550 },
  { name: 'fault', of: 'clusterId', everyDays: YEAR_DAYS / FAULTS },
];

export interface Occurrence {
  readonly name: EpisodeName;
  readonly subject: Subject;
  readonly at: number;
}

/** One cluster stands for each customer or arbiter. */
const subjectsOf = ({ of }: Routine, clusters: readonly Subject[]): readonly Subject[] => [
  ...new Map(clusters.map((subject) => [subject[of], subject])).values(),
];

/** How often each episode happens in this fleet on an average day. */
export const timesPerDay = (clusters: readonly Subject[]): [name: EpisodeName, times: number][] =>
  [...HISTORY, ...UPKEEP]
    .filter(({ everyDays }) => everyDays < Infinity)
    .map((routine) => [routine.name, subjectsOf(routine, clusters).length / routine.everyDays]);

/** All that has happened to a fleet that was onboarded in one day, in order. The clusters take turns, and the last day is quiet. */
export const calendarOf = (clusters: readonly Subject[], years: number, now: number): Occurrence[] => {
  const end = now - DAY_MS;
  const begin = end - years * YEAR_DAYS * DAY_MS;
  const timesOf = ({ everyDays }: Routine, turn: number): number[] => {
    if (everyDays === Infinity) return [begin - DAY_MS * (1 - turn)];
    const count = Math.ceil((years * YEAR_DAYS) / everyDays - turn);
    return Array.from({ length: count }, (_, index) => begin + (index + turn) * everyDays * DAY_MS);
  };
  const all = HISTORY.flatMap((routine) =>
    subjectsOf(routine, clusters).flatMap((subject, index, { length }) =>
      timesOf(routine, index / length).map((at) => ({ name: routine.name, subject, at: Math.round(at) })),
    ),
  );
  return all.toSorted((a, b) => a.at - b.at);
};
