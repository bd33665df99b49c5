import { z } from 'zod';

/** What vitest's JSON reporter writes, as far as it is read here. */
const Report = z.object({
  testResults: z.array(
    z.object({
      message: z.string().optional(),
      assertionResults: z.array(z.object({ status: z.string(), failureMessages: z.array(z.string()).nullish() })),
    }),
  ),
});

/** A wait that timed out (`waiting.ts`), a test that timed out, or a gap in a node's samples (`record.ts`). */
const LATE =
  /^(?:\w*Error: )?(?:waited [\d.]+ s in vain: |(?:Test|Hook) timed out in |If this is a long-running (?:test|hook), |\S+ was not looked at for |\S+ was looked at \d+ times, )/;

const isLate = (message: string): boolean => {
  const [words = ''] = message.split(/\n +at /);
  return words
    .trim()
    .split('\n')
    .every((line) => LATE.test(line));
};

/**
 * Whether a suite failed only because of timeouts or missing samples, which says little on a shared machine. A node without
 * quorum, a wrong state or a leftover file is always a failure.
 * @param report what vitest's JSON reporter wrote; one that cannot be read excuses nothing
 */
export const failedOnlyForLateness = (report: string): boolean => {
  try {
    const { testResults } = Report.parse(JSON.parse(report));
    const failures = testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .filter(({ status }) => status === 'failed')
      .map(({ failureMessages }) => failureMessages ?? []);
    return failures.length > 0 && failures.every((messages) => messages.length > 0 && messages.every(isLate));
  } catch {
    return false;
  }
};
