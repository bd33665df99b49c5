export interface Measures {
  readonly databaseMb: number;
  readonly storedRows: number;
  readonly watchingMbPerDay: number;
  /** Proofs, conformance checks and scans. Always measured on SQLite. */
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
  readonly bytesByTable: Readonly<Record<string, number>>;
  readonly unhealthyClusters: number;
  readonly errors: readonly string[];
}

export const shown = (value: number): number => Number(value.toPrecision(3));
