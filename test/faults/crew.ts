import { idOf, type Cell } from './cell.ts';
import { faultNamed } from './catalogue.ts';
import { kindNamed } from './kinds.ts';
import type { Lane } from './lane.ts';
import { Passage } from './passage.ts';
import { runCell, type CellResult } from './run-cell.ts';

/** The number of attempts for a cell that is inconclusive because the machine was too busy. */
const TRIES = 3;

export interface CrewOptions {
  readonly stop: AbortSignal;
  readonly told: (result: CellResult) => void;
}

/** Runs cells on concurrent lanes until none is left or the run is stopped between cells. */
export const runCells = async (
  lanes: readonly Lane[],
  cells: readonly Cell[],
  { stop, told }: CrewOptions,
): Promise<void> => {
  const open = [...cells];
  const revocations = new Passage();
  await Promise.all(
    lanes.map(async (lane) => {
      for (let cell = takeFor(lane, open); cell && !stop.aborted; cell = takeFor(lane, open)) {
        const next = cell;
        const work = (): Promise<CellResult> => seenClearly(lane, next);
        told(await (writesRevocationList(next) ? revocations.alone(work) : work()));
      }
    }),
  );
};

/**
 * The lanes' services are copies of one installation and share its revocation list. One that finds another's revocation there keeps it for
 * good, as it must after a restored backup, so the other could no longer undo it.
 */
const writesRevocationList = ({ kind }: Cell): boolean => kind === 'revoke';

const seenClearly = async (lane: Lane, cell: Cell): Promise<CellResult> => {
  for (let tries = 1; ; tries += 1) {
    const result = await runCell(lane, cell).catch((thrown: unknown) => broken(lane, cell, thrown));
    if (result.outcome === 'FAILED') await lane.keepLog(result.id);
    if (!result.blind || tries === TRIES) return result;
  }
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
    blind: false,
    ms: 0,
    end: null,
    thawed: null,
    finding: null,
    jobId: '',
  };
};

/** The next cell of this lane's shape, preferably one that begins near where the last one ended and needs the service as it is. */
const takeFor = (lane: Lane, open: Cell[]): Cell | undefined => {
  const fits = open.filter(({ shape }) => shape === lane.shape.name);
  const cost = (cell: Cell): number =>
    lane.distanceTo(kindNamed(cell.kind).from) +
    ((faultNamed(cell.fault).redis ?? false) === (lane.redis !== null) ? 0 : 2);
  const best = fits.reduce<Cell | undefined>(
    (found, cell) => (!found || cost(cell) < cost(found) ? cell : found),
    undefined,
  );
  if (best) open.splice(open.indexOf(best), 1);
  return best;
};
