import type { Landing } from './injector.ts';

/**
 * - `unsafe`: two quorate halves, or devices at two qnetds.
 * - `overlap`: two quorate halves at one qnetd, for one poll of the device at most.
 * - `unhealthy`: after the repair, what Umpire offers did not lead to a healthy cluster. Or a single fault cost the quorum for too long.
 * - `broken`: the round could not be carried out, and proves nothing.
 */
export type Verdict = 'passed' | 'unsafe' | 'overlap' | 'unhealthy' | 'broken';

/** One line of the results file. */
export interface Result {
  readonly seed: number;
  readonly shape: string;
  readonly operation: string;
  readonly faults: readonly Omit<Landing, 'at'>[];
  /** The nodes that were quorate during the split. */
  readonly quorate: readonly string[];
  /** The longest time in which no node had quorum. The split counts only if the one fault was a cut link. */
  readonly withoutQuorumMs: number;
  /** What the operator had to do after the repair. */
  readonly actions: readonly string[];
  readonly verdict: Verdict;
  readonly problems: readonly string[];
  readonly seconds: number;
  /** After how many seconds the round reached each phase. */
  readonly phases: Readonly<Record<string, number>>;
}

/** corosync causes an overlap by itself, whoever set up the device (test/lab/overlap.spec.ts). */
export const hasFailed = ({ verdict }: Result): boolean => verdict !== 'passed' && verdict !== 'overlap';

export const lineOf = ({ seed, shape, operation, faults, actions, verdict, problems, seconds }: Result): string => {
  const landed = faults.map(({ name, step }) => `${name} in ${step}`).join(', ');
  const then = actions.length > 0 ? `; then ${[...new Set(actions)].join(', ')}` : '';
  const head = `${verdict.padEnd(9)} ${String(seconds).padStart(3)} s  seed ${seed}  ${shape} ${operation}: ${landed}${then}`;
  return [head, ...problems].join('\n    ');
};

export const summaryOf = (results: readonly Result[]): string => {
  const faults = results.flatMap((result) => result.faults);
  const remarkable = results.filter(({ verdict }) => verdict !== 'passed');
  return [
    `${results.length} rounds, ${faults.length} faults`,
    `verdicts: ${counted(results.map(({ verdict }) => verdict))}`,
    `shapes: ${counted(results.map(({ shape }) => shape))}`,
    `operations: ${counted(results.map(({ operation }) => operation))}`,
    `faults by kind: ${counted(faults.map(({ name }) => name))}`,
    `faults by step: ${counted(faults.map(({ step }) => step))}`,
    `during the split: ${counted(results.filter(({ verdict }) => verdict !== 'broken').map(({ quorate }) => (quorate.length > 0 ? 'quorum' : 'no quorum')))}`,
    `rounds that needed: ${counted(results.flatMap(({ actions }) => [...new Set(actions)]))}`,
    ...remarkable.map(lineOf),
  ].join('\n');
};

/** The most frequent first. */
const counted = (names: readonly string[]): string =>
  [...Map.groupBy(names, (name) => name)]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([name, { length }]) => `${name} ${length}`)
    .join(', ') || 'none';
