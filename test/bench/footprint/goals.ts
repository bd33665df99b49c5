import { shown, type Figures, type Measures } from './figures.ts';

interface Growth {
  readonly withFleet: boolean;
  readonly withAge: boolean;
  /** Differences up to this size are chance. */
  readonly noise: number;
}

/** What each measure may grow with, at most in proportion. */
const GROWTH: Readonly<Record<keyof Measures, Growth>> = {
  databaseMb: { withFleet: true, withAge: true, noise: 1 },
  storedRows: { withFleet: true, withAge: true, noise: 0 },
  watchingMbPerDay: { withFleet: true, withAge: false, noise: 20 },
  dailyWorkMbPerDay: { withFleet: true, withAge: false, noise: 0 },
  changedRowsPerMinute: { withFleet: true, withAge: false, noise: 5 },
  statementsPerMinute: { withFleet: true, withAge: false, noise: 0 },
  loginsPerNodeAndHour: { withFleet: false, withAge: false, noise: 0.3 },
  percentOfCore: { withFleet: true, withAge: false, noise: 1 },
  memoryMb: { withFleet: true, withAge: false, noise: 50 },
  openFiles: { withFleet: true, withAge: false, noise: 0 },
  longestStatementMs: { withFleet: true, withAge: false, noise: 30 },
};
const TOLERANCE = 1.25;

export const GOALS = { loginsPerNodeAndHour: 1, longestStatementMs: 50 };

/** On SQLite, by the number of clusters. */
const WRITTEN_MB_PER_DAY: Readonly<Record<number, number>> = { 300: 120 };
const MEMORY_MB: Readonly<Record<number, number>> = { 300: 290 };
const DATABASE_MB_AT_THREE_YEARS: Readonly<Record<number, number>> = { 300: 250 };

const nameOf = ({ clusters, years }: Figures): string => `${clusters} clusters at ${years} years`;

const above = (name: string, value: number, limit = Infinity): string[] =>
  value > limit ? [`${name} is ${shown(value)}, above ${shown(limit)}`] : [];

/** @param small a run that is neither larger nor older */
const excessiveGrowth = (small: Figures, large: Figures): string[] =>
  (Object.entries(GROWTH) as [keyof Measures, Growth][]).flatMap(([name, { withFleet, withAge, noise }]) => {
    const fleet = withFleet ? large.clusters / small.clusters : 1;
    const age = withAge && large.years > small.years ? large.years / small.years : 1;
    const limit = small.measures[name] * fleet * age * TOLERANCE + noise;
    return above(`compared with ${nameOf(small)}, ${name}`, large.measures[name], limit);
  });

const missedOnSqlite = ({ clusters, years, measures }: Figures): string[] => [
  ...above('MB written a day', measures.watchingMbPerDay + measures.dailyWorkMbPerDay, WRITTEN_MB_PER_DAY[clusters]),
  ...above('memoryMb', measures.memoryMb, MEMORY_MB[clusters]),
  ...(years <= 3 ? above('databaseMb', measures.databaseMb, DATABASE_MB_AT_THREE_YEARS[clusters]) : []),
];

/** @param earlier the runs before this one */
export const missedGoals = (figures: Figures, earlier: readonly Figures[], isSqlite: boolean): string[] => {
  const { clusters, years, measures, checksPerNodeAndMinute, unhealthyClusters, problems } = figures;
  const smaller = earlier.filter((run) => run.clusters <= clusters && run.years <= years);
  return [
    ...above('loginsPerNodeAndHour', measures.loginsPerNodeAndHour, GOALS.loginsPerNodeAndHour),
    ...above('longestStatementMs', measures.longestStatementMs, GOALS.longestStatementMs),
    ...(isSqlite ? missedOnSqlite(figures) : []),
    ...smaller.flatMap((small) => excessiveGrowth(small, figures)),
    // A service that has stopped watching would meet all other goals.
    ...above('the number of minutes between two checks of a node', 1 / checksPerNodeAndMinute, TOLERANCE),
    ...above('the number of clusters that are not ok', unhealthyClusters, 0),
    ...problems.slice(0, 3).map((line) => `the log has ${line.slice(0, 300)}`),
  ];
};
