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

/** One line, and below it what has failed. */
export const summaryOf = (seed: number, outcome: Outcome, processorSeconds: number): string => {
  const { record, simulatedMs, digest } = outcome;
  const failures = failuresOf(outcome);
  const facts = [
    `${record.events.length - 1} events at ${record.customers.length} sites`,
    `${record.mails.length} messages`,
    `${Math.round(simulatedMs / 60_000)} minutes in ${processorSeconds.toFixed(1)} s of processor time`,
    `digest ${digest}`,
  ];
  const line = `seed ${seed} ${failures.length === 0 ? 'is clean' : 'FAILED'}: ${facts.join(', ')}`;
  return [line, ...failures].join('\n');
};
