import type { Violation } from './observed.ts';
import type { Fault } from './plan.ts';

/**
 * Leaves out faults for as long as the same rule fails at the same site: first those of other sites, and then one at a time.
 * @returns a plan of which no single fault can be left out
 */
export const shortestPlan = async (
  faults: readonly Fault[],
  { rule, sites }: Violation,
  violationsOf: (plan: readonly Fault[]) => Promise<readonly Violation[]>,
): Promise<readonly Fault[]> => {
  const isAlike = (other: Violation): boolean =>
    other.rule === rule && (sites.length === 0 || other.sites.some((site) => sites.includes(site)));
  let shortest = faults;
  const tryWithout = async (isLeftOut: (fault: Fault) => boolean): Promise<boolean> => {
    const shorter = shortest.filter((fault) => !isLeftOut(fault));
    const stillFails = shorter.length < shortest.length && (await violationsOf(shorter)).some(isAlike);
    if (stillFails) shortest = shorter;
    return stillFails;
  };
  const isElsewhere = ({ site }: Fault): boolean => site !== null && !sites.includes(site);
  if (!(await tryWithout(isElsewhere)))
    for (const name of new Set(faults.filter(isElsewhere).map(({ site }) => site)))
      await tryWithout(({ site }) => site === name);
  for (let before = Infinity; shortest.length < before;) {
    before = shortest.length;
    for (const fault of shortest.toReversed()) await tryWithout((other) => other === fault);
  }
  return shortest;
};
