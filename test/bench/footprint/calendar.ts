import { DAY_MS } from '../../../src/kernel/time.ts';
import type { EpisodeName, Subject } from './sample.ts';

export const YEAR_DAYS = 365;

export interface History {
  readonly years: number;
  /** How often in a year each cluster loses its vote for so long that people are told. */
  readonly faults: number;
}

export interface Routine {
  readonly name: EpisodeName;
  readonly of: 'clusterId' | 'customerId' | 'arbiterId';
  /** Infinity: only on the first day. */
  readonly everyDays: number;
}

/** What the default settings do with a healthy fleet at least once a day. */
export const DAILY: readonly Routine[] = [
  { name: 'proof', of: 'customerId', everyDays: 1 },
  { name: 'conformanceCheck', of: 'clusterId', everyDays: 1 / 4 },
  { name: 'certificateScan', of: 'clusterId', everyDays: 1 },
  { name: 'renewalCheck', of: 'clusterId', everyDays: 1 },
];

/** Certificates are renewed after two thirds of their life. */
const routinesOf = ({ faults }: History): readonly Routine[] => [
  { name: 'preparation', of: 'customerId', everyDays: Infinity },
  { name: 'onboarding', of: 'clusterId', everyDays: Infinity },
  { name: 'proof', of: 'customerId', everyDays: 1 },
  { name: 'proofSeries', of: 'arbiterId', everyDays: 1 },
  { name: 'proofJob', of: 'customerId', everyDays: YEAR_DAYS / 2 },
  { name: 'renewal', of: 'clusterId', everyDays: 243 },
  { name: 'expiry', of: 'clusterId', everyDays: 243 },
  { name: 'serverRenewal', of: 'customerId', everyDays: 550 },
  ...(faults > 0 ? [{ name: 'fault', of: 'clusterId', everyDays: YEAR_DAYS / faults } as const] : []),
];

export interface Occurrence {
  readonly name: EpisodeName;
  readonly subject: Subject;
  readonly at: number;
}

/** One cluster stands for each customer or arbiter. */
export const subjectsOf = ({ of }: Routine, clusters: readonly Subject[]): readonly Subject[] => [
  ...new Map(clusters.map((subject) => [subject[of], subject])).values(),
];

/** All that has happened to a fleet that was onboarded in one day, in order. The clusters take turns, and the last day is quiet. */
export const calendarOf = (clusters: readonly Subject[], history: History, now: number): Occurrence[] => {
  const end = now - DAY_MS;
  const begin = end - history.years * YEAR_DAYS * DAY_MS;
  const timesOf = ({ everyDays }: Routine, turn: number): number[] => {
    if (everyDays === Infinity) return [begin - DAY_MS * (1 - turn)];
    const count = Math.ceil((history.years * YEAR_DAYS) / everyDays - turn);
    return Array.from({ length: count }, (_, index) => begin + (index + turn) * everyDays * DAY_MS);
  };
  const all = routinesOf(history).flatMap((routine) =>
    subjectsOf(routine, clusters).flatMap((subject, index, { length }) =>
      timesOf(routine, index / length).map((at) => ({ name: routine.name, subject, at: Math.round(at) })),
    ),
  );
  return all.toSorted((a, b) => a.at - b.at);
};
