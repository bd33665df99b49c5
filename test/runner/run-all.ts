import type { Outcome } from './outcome.ts';
import type { Part } from './parts.ts';
import type { Obstacles } from './prepare.ts';

export interface RunAll {
  /** Resolves when the packages are installed. Parts that need none run meanwhile. */
  readonly obstacles: Promise<Obstacles>;
  /** What cannot run counts as failed. */
  readonly nothingMayBeSkipped: boolean;
  readonly stop: AbortSignal;
  readonly run: (part: Part) => Promise<Outcome>;
  /** Called after each part. */
  readonly onOutcome: (outcome: Outcome) => void;
}

/**
 * Runs the parts one after another, and those aside, also one after another, beside them. A part that fails stops no other.
 * A part whose need is not met is skipped with the reason. After an interruption no further part begins.
 * @returns the outcomes in the order of the parts
 */
export const runAll = async (parts: readonly Part[], options: RunAll): Promise<Outcome[]> => {
  const { aside = [], inFront = [] } = Object.groupBy(parts, (part) => (part.aside ? 'aside' : 'inFront'));
  const built = Promise.withResolvers<boolean>();
  const runInTurn = async (some: readonly Part[]): Promise<Outcome[]> => {
    const outcomes: Outcome[] = [];
    for (const part of some) {
      const unrun = await withoutRunning(part, built.promise, options);
      if (options.stop.aborted) break;
      const outcome = unrun ?? (await options.run(part));
      if (part.name === 'build') built.resolve(outcome.result === 'passed');
      outcomes.push(outcome);
      options.onOutcome(outcome);
    }
    // After an interruption the build may never have run, and parts aside still wait for it.
    if (some === inFront) built.resolve(false);
    return outcomes;
  };
  const outcomes = (await Promise.all([runInTurn(aside), runInTurn(inFront)])).flat();
  return parts.flatMap(({ name }) => outcomes.filter(({ part }) => part === name));
};

/** The outcome of a part that cannot run, or null if it can. Waits until that is known. */
const withoutRunning = async (
  { name, needs }: Part,
  isBuilt: Promise<boolean>,
  { obstacles, nothingMayBeSkipped }: RunAll,
): Promise<Outcome | null> => {
  // An old build proves nothing about these sources.
  if (needs.includes('build') && !(await isBuilt))
    return { part: name, result: 'failed', seconds: 0, why: 'The service does not build.' };
  if (needs.every((need) => need === 'build')) return null;
  const unmet = await obstacles;
  const why = needs.map((need) => unmet.get(need)).find((obstacle) => obstacle !== undefined);
  return why === undefined ? null : { part: name, result: nothingMayBeSkipped ? 'failed' : 'skipped', seconds: 0, why };
};
