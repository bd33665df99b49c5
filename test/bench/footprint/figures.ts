export interface Measures {
  readonly databaseMb: number;
  readonly storedRows: number;
  readonly watchingMbPerDay: number;
  /** Everything else on an average day, from proofs to renewals and faults, but no backup. Always measured on SQLite. */
  readonly dailyWorkMbPerDay: number;
  readonly changedRowsPerMinute: number;
  readonly statementsPerMinute: number;
  readonly loginsPerNodeAndHour: number;
  readonly percentOfCore: number;
  readonly memoryMb: number;
  readonly openFiles: number;
  /** 0 on PostgreSQL, whose statements do not run in the main thread. */
  readonly longestStatementMs: number;
}

/** What one fleet of one age costs. */
export interface Figures {
  readonly clusters: number;
  readonly years: number;
  readonly measures: Measures;
  readonly checksPerNodeAndMinute: number;
  readonly longestStatement: string;
  readonly dailyMbByWork: Readonly<Record<string, number>>;
  /** How many statements changed each table while the fleet was only watched. */
  readonly changesByTable: Readonly<Record<string, number>>;
  readonly bytesByTable: Readonly<Record<string, number>>;
  readonly unhealthyClusters: number;
  readonly problems: readonly string[];
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

export const shown = (value: number): number => Number(value.toPrecision(3));
