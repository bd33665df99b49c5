import { waitIn, WINDOW_SECONDS } from '../lab/processor-wait.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { isFailedAssertion, withWords } from '../mutations/results.ts';
import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import type { Outcome } from './run-suite.ts';
import type { Suite } from './suite.ts';

/** Labs that share two cores with the other suites wait for 3 to 8 s of a window. Above this, a host gets less than a sixth of a core. */
export const STARVED_SECONDS = 8.5;

const PROOFS = Object.values(PROMISES_BY_SUBJECT)
  .flat()
  .flatMap(({ proofs, more = [] }) => [...proofs, ...more]);

/** Vitest's heading of a failed test, and the first line of its error. Tests with the same error share it. */
const FAILED_TEST = /^ FAIL +(?:\|?\w+\|? +)?(?<file>\S+) > (?<title>.*)$(?=(?:\n FAIL .*)*\n(?<failure>.*))/gmu;

/** A timeout or a crash does not show that a promise is broken. */
const hasFailedProof = (log: readonly string[]): boolean =>
  [...log.join('\n').matchAll(FAILED_TEST)].some(({ groups: { file = '', title = '', failure = '' } = {} }) => {
    const isProof = PROOFS.some(([path, words]) => `test/${path}` === file && withWords([words]).test(title));
    return isProof && isFailedAssertion(failure);
  });

/** Adds what the log of a run shows: how long its labs waited, and whether a failure is void or has broken a promise. */
export const evaluate = (suite: Suite, ended: Outcome, log: readonly string[]): Outcome => {
  const waits = log.map(waitIn).filter((seconds) => seconds !== null);
  const outcome = waits.length > 0 ? { ...ended, waitedSeconds: Math.max(...waits) } : ended;
  if (outcome.result !== 'failed') return outcome;
  const broken = (why: string): Outcome => ({ ...outcome, hasBrokenPromise: true, why });
  if (!suite.breaksOnPurpose && log.some((line) => line.includes(UNSAFE))) return broken('two votes, or a lost quorum');
  const { waitedSeconds = 0 } = outcome;
  if (waitedSeconds > STARVED_SECONDS) {
    const why = `its lab was starved: a host waited for a processor for ${waitedSeconds} of ${WINDOW_SECONDS} s`;
    return { ...outcome, result: 'void', why };
  }
  return hasFailedProof(log) ? broken('the proof of a promise has failed') : outcome;
};

/** The only retry that there is. */
export const repeatIfVoid = async (run: () => Promise<Outcome>): Promise<Outcome> => {
  const first = await run();
  if (first.result !== 'void') return first;
  const second = await run();
  const why =
    second.result === 'void' ? `twice, ${second.why}` : [second.why, 'after a void run'].filter(Boolean).join(', ');
  return { ...second, seconds: first.seconds + second.seconds, why };
};
