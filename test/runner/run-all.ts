import type { Part } from './parts.ts';
import type { Obstacles } from './prepare.ts';
import type { Outcome } from './run-part.ts';

export interface RunAll {
  /** Resolves when the packages are installed. Parts that need none run meanwhile. */
  readonly obstacles: Promise<Obstacles>;
  /** What cannot run counts as failed. */
  readonly nothingMayBeSkipped: boolean;
  readonly run: (part: Part) => Promise<Outcome>;
}

/**
 * Runs the lanes side by side. A part that fails stops no other, and one whose need is not met is skipped with the reason.
 * @returns the outcomes in the order of the parts
 */
export const runAll = async (parts: readonly Part[], options: RunAll): Promise<Outcome[]> => {
  const built = Promise.withResolvers<boolean>();
  const runLane = async (lane: readonly Part[]): Promise<Outcome[]> => {
    const outcomes: Outcome[] = [];
    for (const part of lane) {
      const outcome = (await withoutRunning(part, built.promise, options)) ?? (await options.run(part));
      if (part.name === 'build') built.resolve(outcome.result === 'passed');
      outcomes.push(outcome);
    }
    return outcomes;
  };
  const lanes = Map.groupBy(parts, ({ lane }) => lane);
  const last = lanes.get('alone') ?? [];
  lanes.delete('alone');
  const outcomes = (await Promise.all(Array.from(lanes.values(), runLane))).flat();
  outcomes.push(...(await runLane(last)));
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
    return { part: name, result: 'failed', seconds: 0, why: 'The service was not built.' };
  if (needs.every((need) => need === 'build')) return null;
  const unmet = await obstacles;
  // Without a tool only the tests that need it are skipped.
  const blocking = needs.find((need) => need !== 'tools' && unmet.has(need));
  const why = blocking && unmet.get(blocking);
  return why === undefined ? null : { part: name, result: nothingMayBeSkipped ? 'failed' : 'skipped', seconds: 0, why };
};
