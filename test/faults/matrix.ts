import { Lab } from '../lab/lab.ts';
import { makeBase, makeSpareBase } from './base.ts';
import { FAULTS } from './catalogue.ts';
import { cellsOf, idOf, trialsOf, withoutRepeats, type Cell, type KindPlan, type Trial } from './cell.ts';
import { runTrials } from './crew.ts';
import { ARBITER, DUO } from './kinds.ts';
import { Lane } from './lane.ts';
import { plansOf } from './plans.ts';
import { appendResult, readResults } from './results.ts';

export interface MatrixOptions {
  /** Selects the cells to run. */
  readonly isChosen: (cell: Cell) => boolean;
  /** The kinds of jobs that are planned; all of them if undefined. */
  readonly kinds: readonly string[] | undefined;
  /** Whether a step that several kinds share is tried in each of them; see `withoutRepeats`. */
  readonly repeats: boolean;
  /** Whether each cell gets a job of its own. */
  readonly singly: boolean;
  readonly results: string;
  /** Whether to skip cells that already have a result. */
  readonly goOn: boolean;
  readonly stop: AbortSignal;
  readonly say: (line: string) => void;
}

/** The clusters that the lanes need, in the lab's notation. */
export const clustersFor = (lanes: number): string[] =>
  Array.from({ length: lanes }, (_, index) => `lane${index + 1}:${DUO.nodes}`);

/**
 * Runs the matrix, or a part of it, in a lab whose clusters are `clustersFor` the lanes, and which has a spare arbiter.
 * @returns whether no cell has failed
 */
export const runMatrix = async (options: MatrixOptions): Promise<boolean> => {
  const { say } = options;
  const lab = await Lab.attach();
  const lanes: Lane[] = [];
  await using bases = new AsyncDisposableStack();
  try {
    const base = bases.use(await makeBase(lab));
    const spareBase = bases.use(await makeSpareBase(lab));
    const opening = lab.clusters.map(({ name }) => Lane.open(lab, base, name, DUO));
    // These run concurrently with the clusters' cells, since no cluster uses the arbiter that they change.
    opening.push(Lane.open(lab, spareBase, lab.spareArbiter.name, ARBITER));
    lanes.push(...(await Promise.all(opening)));
    const plans = await plansOf(lanes, say, options.kinds);
    return await runSome(options, lanes, chosenOf(options, plans));
  } finally {
    for (const lane of lanes)
      await lane.close().catch((thrown: unknown) => say(`closing ${lane.name}: ${String(thrown)}`));
  }
};

/** The selected cells that have no result yet. */
const chosenOf = ({ isChosen, repeats, goOn, results }: MatrixOptions, plans: readonly KindPlan[]): Cell[] => {
  const ran = new Set(goOn ? readResults(results).map(({ id }) => id) : []);
  const all = cellsOf(plans, FAULTS);
  return (repeats ? all : withoutRepeats(all, FAULTS)).filter((cell) => isChosen(cell) && !ran.has(idOf(cell)));
};

const runSome = async (
  { results, singly, say, stop }: MatrixOptions,
  lanes: readonly Lane[],
  cells: readonly Cell[],
) => {
  const trials = singly ? cells.map((cell): Trial => [cell]) : trialsOf(cells);
  let left = cells.length;
  let failed = 0;
  say(`${cells.length} cells in ${trials.length} jobs, on ${lanes.length} lanes`);
  await runTrials(lanes, trials, {
    stop,
    onResults: (ofTrial) => {
      for (const result of ofTrial) {
        appendResult(results, result);
        left -= 1;
        if (result.outcome === 'FAILED') failed += 1;
        const why = [result.finding ?? '', ...result.troubles].filter(Boolean).join('; ');
        say(
          `${result.outcome.padEnd(6)} ${(result.ms / 1000).toFixed(1).padStart(5)} s  ${result.id}  ${why}  [${left} left]`,
        );
      }
    },
  });
  return failed === 0;
};
