import { idOf, type Cell } from './cell.ts';
import { chanceOf, shuffled } from './chance.ts';

/** The faults that find the most bugs and need neither delays nor exclusive use of the lab; see docs/safety.md. */
const IN_SUBSET = new Set(['kill-9', 'delivered-twice', 'redis-flushed', 'run-twice']);

/**
 * The cells that `npm run test:all` runs, on two-node clusters and an arbiter: every step is killed with its effect done and at
 * its intent, delivered twice, run twice, and loses the queue. A step that runs on both nodes is tried on one of them.
 */
export const subsetOf = (cells: readonly Cell[]): Cell[] => {
  const lastSteps = new Map(cells.filter(({ way }) => way === 'do').map((cell) => [jobOf(cell), cell.step]));
  const wanted = cells
    .filter(({ fault, shape }) => IN_SUBSET.has(fault) && ['duo', 'arbiter'].includes(shape))
    .filter((cell) => isMomentInSubset(cell, lastSteps.get(jobOf(cell)) === cell.step));
  const experiments = Object.groupBy(wanted, (cell) => idOf({ ...cell, part: '' }));
  return Object.values(experiments).flatMap((parts = [], index) => parts.slice(index % parts.length).slice(0, 1));
};

/** The cells that `npm test` runs: the service is killed after the effect of every step of an onboarding. */
export const sampleOf = (cells: readonly Cell[]): Cell[] =>
  subsetOf(cells).filter(
    ({ kind, fault, way, moment }) => kind === 'onboard' && fault === 'kill-9' && way === 'do' && moment === 'effected',
  );

const jobOf = ({ kind, shape }: Cell): string => `${kind}/${shape}`;

/**
 * A kill after the outcome is recorded leaves the same hosts as one at the next step's intent, so only the last step needs it. The
 * other faults have the same effect at every moment.
 */
const isMomentInSubset = ({ fault, way, moment }: Cell, isLast: boolean): boolean =>
  moment === 'effected' || (fault === 'kill-9' && way === 'do' && (moment === 'intended' || isLast));

/**
 * A stratified random sample: about as many cells for each fault, kind and moment, whatever their share of the total.
 * @returns this many cells, or all if there are fewer; the same for the same seed
 */
export const evenSample = (cells: readonly Cell[], count: number, seed: number): Cell[] => {
  const chance = chanceOf(seed);
  const strata = Object.values(
    Object.groupBy(shuffled(cells, chance), ({ fault, kind, moment }) => [fault, kind, moment].join('/')),
  ).map((stratum) => stratum ?? []);
  const taken: Cell[] = [];
  for (let round = 0; taken.length < Math.min(count, cells.length); round += 1) {
    const layer = shuffled(strata, chance).flatMap((stratum) => stratum.slice(round, round + 1));
    taken.push(...layer.slice(0, count - taken.length));
  }
  return taken;
};
