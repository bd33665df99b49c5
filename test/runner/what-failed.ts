/** Vitest marks a failure with `FAIL`, the fault matrix and the suites with `FAILED`. The details follow below it. */
const MARK = /\bFAIL(?:ED)?\b/u;
const TOLD_BELOW = 14;
/** Together with the summary a screen or two: a CI service may keep no more than the end of what it is shown. */
const MOST = 60;
const LAST = 20;

/**
 * The failures of a part, to be repeated at the end of the output, where people look first.
 * @param log all lines that the part printed
 * @returns each marked line with those below it, at most 60 lines; the last 20 lines of a program that marks nothing
 */
export const whatFailed = (log: readonly string[]): string[] => {
  const told = new Set<number>();
  for (const [index, line] of log.entries()) {
    if (!MARK.test(line)) continue;
    for (let below = index; below <= index + TOLD_BELOW && below < log.length; below += 1) told.add(below);
  }
  const lines = [...told].map((index) => log[index] ?? '').filter((line) => line.trim() !== '');
  if (lines.length === 0) return log.slice(-LAST);
  return lines.length <= MOST ? lines : [...lines.slice(0, MOST), `… ${lines.length - MOST} more lines about failures`];
};
