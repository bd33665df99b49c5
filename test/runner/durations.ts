/** How long a suite took within its part. */
export interface Duration {
  readonly suite: string;
  readonly seconds: number;
}

const COLOURS = /\x1b\[[\d;]*m/gu;
/** A line of Vitest's report, except for end-to-end suites: ` ✓ |unit| test/unit/a.spec.ts (3 tests) 1234ms`. */
const OF_VITEST = /^ [✓❯×] +(?:\|?\w+\|? +)?(?!test\/e2e)(?<suite>\S+\.spec\.ts) \(.*\) (?<ms>\d+)ms$/u;
/** A suite of `test/e2e/run.ts`: `end to end, tour: passed in 123 s`. */
const OF_E2E = /^(?<suite>end to end, [\w-]+): \w+ in (?<seconds>\d+) s$/u;

/** The suites that a part's output names, slowest first. */
export const durationsIn = (log: readonly string[]): Duration[] =>
  log
    .flatMap((line) => {
      const found = line.replace(COLOURS, '');
      const { suite, ms, seconds } = (OF_VITEST.exec(found) ?? OF_E2E.exec(found))?.groups ?? {};
      return suite === undefined
        ? []
        : [{ suite, seconds: seconds === undefined ? Number(ms) / 1000 : Number(seconds) }];
    })
    .toSorted((one, other) => other.seconds - one.seconds);

/** One line for each suite. */
export const durationTable = (durations: readonly Duration[]): string =>
  durations.map(({ suite, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${suite}`).join('\n');
