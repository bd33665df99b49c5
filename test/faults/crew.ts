import { idOf, trialsOf, type Cell, type Trial } from './cell.ts';
import { faultNamed } from './catalogue.ts';
import { kindNamed } from './kinds.ts';
import type { Lane } from './lane.ts';
import { Passage } from './passage.ts';
import { runTrial, type CellResult } from './run-trial.ts';

export interface CrewOptions {
  readonly stop: AbortSignal;
  readonly onResults: (results: readonly CellResult[]) => void;
}

/** Runs trials on concurrent lanes until every cell has a result, or the run is stopped. */
export const runTrials = async (
  lanes: readonly Lane[],
  trials: readonly Trial[],
  { stop, onResults }: CrewOptions,
): Promise<void> => {
  const open = [...trials];
  const revocations = new Passage();
  const runOne = async (lane: Lane, trial: Trial): Promise<void> => {
    const work = (): Promise<CellResult[]> => runAndSaveLog(lane, trial);
    const results = await (writesRevocationList(trial) ? revocations.alone(work) : work());
    onResults(results);
    open.push(...trialsOf(trial.filter((cell) => !results.some((result) => result.cell === cell))));
  };
  await Promise.all(
    lanes.map(async (lane) => {
      for (let trial = takeFor(lane, open); trial && !stop.aborted; trial = takeFor(lane, open))
        await runOne(lane, trial);
    }),
  );
};

/**
 * The lanes' services are copies of one installation and share its revocation list. One that finds another's revocation there keeps it for
 * good, as it must after a restored backup, so the other could no longer undo it.
 */
const writesRevocationList = ([{ kind }]: Trial): boolean => kind === 'revoke';

const runAndSaveLog = async (lane: Lane, trial: Trial): Promise<CellResult[]> => {
  const results = await runTrial(lane, trial).catch((thrown: unknown) =>
    trial.map((cell) => broken(lane, cell, thrown)),
  );
  const [first] = results;
  if (first?.outcome === 'FAILED') await lane.keepLog(first.id);
  return results;
};

/** The harness itself failed: the cell fails, and its lane is reset. */
const broken = (lane: Lane, cell: Cell, thrown: unknown): CellResult => {
  lane.stage = null;
  const says = thrown instanceof Error ? thrown.message : String(thrown);
  return {
    id: idOf(cell),
    cell,
    outcome: 'FAILED',
    troubles: [`the cell could not be run: ${says}`],
    losses: 0,
    ms: 0,
    end: null,
    thawed: null,
    finding: null,
    jobId: '',
  };
};

/** The next trial of this lane's shape, preferably one that begins near where the last one ended and needs the service as it is. */
const takeFor = (lane: Lane, open: Trial[]): Trial | undefined => {
  const cost = ([{ kind, fault }]: Trial): number =>
    lane.distanceTo(kindNamed(kind).from) + ((faultNamed(fault).redis ?? false) === (lane.redis !== null) ? 0 : 2);
  const [best] = open
    .filter(([{ shape }]) => shape === lane.shape.name)
    .toSorted((one, other) => cost(one) - cost(other));
  if (best) open.splice(open.indexOf(best), 1);
  return best;
};
