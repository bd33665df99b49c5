import type { Obstacles } from './prepare.ts';
import type { Outcome } from './run-suite.ts';
import { sideBySide } from './side-by-side.ts';
import type { Suite } from './suite.ts';

export interface RunAll {
  readonly obstacles: Obstacles;
  /** What cannot run counts as failed. */
  readonly nothingMayBeSkipped: boolean;
  /** How many processor cores the suites may keep busy. */
  readonly cores: number;
  /** While this holds, the suites run one at a time. */
  readonly isTooBusy?: () => boolean;
  readonly run: (suite: Suite) => Promise<Outcome>;
}

/**
 * Runs as many suites side by side as there are cores for. One that fails stops no other, and one whose need is not met is skipped
 * with the reason.
 * @returns the outcomes in the order of the suites
 */
export const runAll = (suites: readonly Suite[], options: RunAll): Promise<Outcome[]> =>
  sideBySide(
    suites,
    options.cores,
    (suite) => (options.isTooBusy?.() ? Infinity : suite.cores),
    async (suite) => {
      const why = await obstacleTo(suite, options);
      if (why === undefined) return options.run(suite);
      return { suite: suite.name, result: options.nothingMayBeSkipped ? 'failed' : 'skipped', seconds: 0, why };
    },
  );

const obstacleTo = async (
  { needs }: Suite,
  { obstacles, nothingMayBeSkipped }: RunAll,
): Promise<string | undefined> => {
  for (const need of needs) {
    const obstacle = await obstacles[need];
    // Without a tool only the tests that need it are skipped.
    if (obstacle !== null && (need !== 'tools' || nothingMayBeSkipped)) return obstacle;
  }
  return undefined;
};
