import type { Finding } from '../../client/umpire.ts';

/** Scripts rely on these. `check` and `audit verify` have codes of their own. */
export const EXIT = { yes: 0, no: 1, usage: 2, unknown: 3, person: 4 } as const;
export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** Ends a command with a message. */
export class Stop extends Error {
  readonly exitCode: ExitCode;
  /** For `--json`, like the code of a problem. */
  readonly code: string;
  readonly findings?: Finding[];

  constructor(exitCode: ExitCode, code: string, message: string, findings?: Finding[]) {
    super(message);
    this.exitCode = exitCode;
    this.code = code;
    this.findings = findings;
  }
}

export const wrongUsage = (message: string): Stop => new Stop(EXIT.usage, 'wrong_usage', message);

export const notFound = (message: string): Stop => new Stop(EXIT.usage, 'not_found', message);

/** @param choices one line for each thing that fits */
export const ambiguous = (headline: string, choices: readonly string[] = []): Stop =>
  new Stop(EXIT.usage, 'ambiguous', [headline, ...choices.map((choice) => `  ${choice}`)].join('\n'));

export const declined = (): Stop => new Stop(EXIT.no, 'declined', 'Stopped.');

export const isStop = (thrown: unknown, code: string): thrown is Stop => thrown instanceof Stop && thrown.code === code;

/** For `catch`, where a no does not end the command. */
export const nullIfDeclined = (thrown: unknown): null => {
  if (isStop(thrown, 'declined')) return null;
  throw thrown;
};

export const yesIf = (condition: boolean): ExitCode => (condition ? EXIT.yes : EXIT.no);

/** The result of several changes: the one that needs the most attention. */
export const worstOf = (codes: readonly ExitCode[]): ExitCode => Math.max(EXIT.yes, ...codes) as ExitCode;
