import { crc32 } from 'node:zlib';

/** The moments of a step at which a fault strikes; see src/changes/engine/run/step-watch.ts. */
export type Moment = 'intended' | 'effected' | 'recorded';

/** Whether the step is being done or undone when the fault strikes. */
export type Way = 'do' | 'undo';

/** A step as a plan names it, with its subject given by its role in the job: `node-1`, `cluster` or `arbiter`. */
export interface PlannedRow {
  readonly step: string;
  readonly part: string;
  /** Once it has begun there is no way back. */
  readonly lasting?: boolean;
}

/** The steps of one job kind on one shape of cluster, as the service itself plans them. */
export interface KindPlan {
  readonly kind: string;
  readonly shape: string;
  readonly rows: readonly PlannedRow[];
  /** Both, unless it says otherwise. */
  readonly ways?: readonly Way[];
}

/** What the generator needs to know about a fault. */
export interface FaultKind {
  readonly name: string;
  readonly moments: Readonly<Record<Way, readonly Moment[]>>;
  /** What it needs to strike only once: a step, although several kinds of job share it, or a shape, if no step notices it. */
  readonly oncePer?: 'step' | 'shape';
}

/** One experiment: this fault at this moment of this step of a job of this kind. */
export interface Cell {
  readonly kind: string;
  readonly shape: string;
  readonly way: Way;
  readonly step: string;
  readonly part: string;
  readonly moment: Moment;
  readonly fault: string;
}

/** Names a cell for people, files and a later run: `onboard/duo/do/reload@node-1/effected/kill-9`. */
export const idOf = ({ kind, shape, way, step, part, moment, fault }: Cell): string =>
  [kind, shape, way, `${step}@${part}`, moment, fault].join('/');

/**
 * Generates all cells, so a new step or kind is covered automatically. A step that runs on both nodes is tried on one of them, by turns.
 * @param plans the results of the service's dry runs
 */
export const cellsOf = (plans: readonly KindPlan[], faults: readonly FaultKind[]): Cell[] => {
  const all = plans.flatMap((plan) =>
    faults.flatMap((fault) => (plan.ways ?? WAYS).flatMap((way) => cellsOn(plan, fault, way))),
  );
  return byTurns(all, (cell) => idOf({ ...cell, part: '' }));
};

/** Leaves out what proves the same thing again. */
export const withoutRepeats = (cells: readonly Cell[], faults: readonly FaultKind[]): Cell[] =>
  byTurns(cells, (cell) => {
    const oncePer = faults.find(({ name }) => name === cell.fault)?.oncePer;
    if (oncePer === 'shape') return `${cell.shape}/${cell.fault}`;
    return idOf(oncePer === 'step' ? { ...cell, kind: '', part: '' } : cell);
  });

/** Cells that are tried in one job: the same fault at several of its steps. */
export type Trial = readonly [Cell, ...Cell[]];

const trialKeyOf = ({ kind, shape, way, fault }: Cell): string => [kind, shape, way, fault].join('/');

/** To which of so many slices a cell belongs, from 1. The cells of a trial stay together. */
export const sliceOf = (cell: Cell, slices: number): number => (crc32(trialKeyOf(cell)) % slices) + 1;

export const trialsOf = (cells: readonly Cell[]): Trial[] =>
  [...Map.groupBy(cells, trialKeyOf).values()].flatMap(([first, ...others]): Trial[] =>
    first ? [[first, ...others]] : [],
  );

/** One of each group of cells with the same key: the first of the first group, the second of the second, and so on. */
const byTurns = (cells: readonly Cell[], keyOf: (cell: Cell) => string): Cell[] =>
  [...Map.groupBy(cells, keyOf).values()].flatMap((group, index) => group.slice(index % group.length).slice(0, 1));

const WAYS: readonly Way[] = ['do', 'undo'];

const cellsOn = ({ kind, shape, rows }: KindPlan, { name: fault, moments }: FaultKind, way: Way): Cell[] =>
  rows
    .filter((row) => way === 'do' || row.lasting !== true)
    .flatMap(({ step, part }) => moments[way].map((moment) => ({ kind, shape, way, step, part, moment, fault })))
    // Once its outcome is recorded, a step leaves the same hosts as the next one at its intent.
    .filter(({ moment, step }) => moment !== 'recorded' || step === rows.at(-1)?.step);

/**
 * The role of a step's subject, so that a cell has the same name on every cluster.
 * @param nodes the addresses of the cluster's nodes, in order
 */
export const partOf = (subject: string, cluster: string, nodes: readonly string[]): string => {
  const index = nodes.indexOf(subject);
  if (index >= 0) return `node-${index + 1}`;
  return subject === cluster && nodes.length > 0 ? 'cluster' : subject;
};

/** The inverse: the subject that has this role. */
export const subjectOf = (part: string, cluster: string, nodes: readonly string[]): string => {
  const index = /^node-(\d+)$/.exec(part)?.[1];
  if (index !== undefined) return nodes[Number(index) - 1] ?? part;
  return part === 'cluster' ? cluster : part;
};
