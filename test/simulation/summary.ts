import { siteText } from '../quiet/score-table.ts';
import { isTrueRecord } from '../quiet/score.ts';
import { rowOf } from '../quiet/table.ts';
import { hasPassed } from '../quiet/verdict.ts';
import type { Outcome } from './simulate.ts';

/** One error tends to repeat in every round of its loop. */
const MOST_ERRORS = 3;

export const failuresOf = ({ verdicts, scores, errors }: Outcome): string[] => [
  ...verdicts.filter((verdict) => !hasPassed([verdict])).map(rowOf),
  ...scores.filter((score) => !isTrueRecord([score])).map(siteText),
  ...errors.slice(0, MOST_ERRORS).map((line) => `LOGGED  ${line}`),
];

export interface Result {
  readonly events: number;
  readonly sites: number;
  readonly messages: number;
  readonly simulatedMs: number;
  readonly digest: string;
  readonly failures: readonly string[];
  /** Violations that would not matter to a person. */
  readonly minor: readonly string[];
}

/** One line, and below it each violation. */
export const summaryOf = (name: string, result: Result, processorSeconds: number): string => {
  const { events, sites, messages, simulatedMs, digest, failures, minor } = result;
  const facts = [
    `${events} events at ${sites} sites`,
    `${messages} messages`,
    ...(minor.length > 0 ? [`minor violations: ${minor.length}`] : []),
    `${Math.round(simulatedMs / 60_000)} minutes in ${processorSeconds.toFixed(1)} s of processor time`,
    `digest ${digest}`,
  ];
  const line = `${name} ${failures.length === 0 ? 'passed' : 'FAILED'}: ${facts.join(', ')}`;
  return [line, ...minor.map((text) => `minor ${text}`), ...failures].join('\n');
};

export const totalOf = (results: readonly Result[]): string => {
  const count = (kind: 'failures' | 'minor'): number => results.filter((result) => result[kind].length > 0).length;
  return `${results.length} played, ${count('failures')} failed, ${count('minor')} with minor violations`;
};
