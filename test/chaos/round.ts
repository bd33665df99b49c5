import { chanceOf, oneOf, shuffled, type Chance } from '../faults/chance.ts';

/** The cluster of a round. */
export interface Shape {
  readonly nodes: number;
  readonly pve: boolean;
  /** Whether corosync and the device keep their default timeouts. Short ones make a round cheaper. */
  readonly defaultTimeouts: boolean;
}

export type OperationName =
  | 'move'
  | 'move-to-arbiter'
  | 'adoption'
  | 'promotion'
  | 'promotion-after-loss'
  | 'rotation'
  | 'server-rotation'
  | 'algorithm-change'
  | 'offboarding';

export type FaultName =
  | 'link-cut'
  | 'node-power-cut'
  | 'node-unreachable'
  | 'arbiter-power-cut'
  | 'new-arbiter-power-cut'
  | 'old-arbiter-returns'
  | 'service-killed'
  | 'service-paused';

/** When a fault strikes. The service reports a moment before and after each step, and each command that changes a host. */
export interface Trigger {
  /** Moments are counted from the first step whose name contains this. Without it, they are counted from the previous fault. */
  readonly step?: string;
  readonly skip: number;
  /** With 0, the service waits until the fault is in effect. Otherwise it continues, and the fault may hit a running command. */
  readonly delayMs: number;
}

export interface PlannedFault {
  readonly name: FaultName;
  /** The index of the node, for faults that hit one. */
  readonly node: number;
  readonly trigger: Trigger;
  /** null: until the cluster is split. Hosts then boot, and the other faults last until the repair. */
  readonly lastsMs: number | null;
}

/** Everything that a seed determines. */
export interface Round {
  readonly seed: number;
  readonly shape: Shape;
  readonly operation: OperationName;
  readonly faults: readonly PlannedFault[];
  /** The indexes of the nodes on one side of a link cut, and of the final split. */
  readonly half: readonly number[];
  /** How long the job may react to the last fault before the cluster is split. The longest time lets it give up on a host. */
  readonly reactionMs: number;
  /** How often the operator retries a frozen job before giving it up. */
  readonly retries: number;
}

type Weighted<Item> = readonly (readonly [item: Item, weight: number])[];

const SHAPES: Weighted<Shape> = [
  [{ nodes: 2, pve: false, defaultTimeouts: false }, 5],
  [{ nodes: 2, pve: true, defaultTimeouts: false }, 6],
  [{ nodes: 2, pve: false, defaultTimeouts: true }, 1],
  [{ nodes: 2, pve: true, defaultTimeouts: true }, 1],
  [{ nodes: 3, pve: false, defaultTimeouts: false }, 1],
  [{ nodes: 3, pve: true, defaultTimeouts: false }, 2],
  [{ nodes: 4, pve: false, defaultTimeouts: false }, 1],
  [{ nodes: 4, pve: true, defaultTimeouts: false }, 1],
];

const OPERATIONS: Weighted<OperationName> = [
  ['move', 3],
  ['move-to-arbiter', 2],
  ['adoption', 3],
  ['promotion', 2],
  ['promotion-after-loss', 3],
  ['rotation', 1],
  ['server-rotation', 1],
  ['algorithm-change', 1],
  ['offboarding', 2],
];

/** A part of an operation: the step that it begins with, and about how many moments it has for each node. */
type Window = readonly [step: string, momentsPerNode: number];

const START = '';
const HAND_OVER: Weighted<Window> = [
  [['hand-over', 9], 5],
  [['write-config', 7], 2],
  [[START, 26], 2],
];

/** Most first faults are aimed at the short windows in which devices or corosync.conf change. */
const WINDOWS: Readonly<Record<OperationName, Weighted<Window>>> = {
  move: HAND_OVER,
  'move-to-arbiter': HAND_OVER,
  adoption: HAND_OVER,
  promotion: HAND_OVER,
  'promotion-after-loss': HAND_OVER,
  'algorithm-change': HAND_OVER,
  rotation: [
    [['adopt-certificate', 8], 2],
    [[START, 20], 1],
  ],
  'server-rotation': [
    [['replace-server-certificate', 5], 3],
    [[START, 12], 1],
  ],
  offboarding: [[[START, 25], 1]],
};

const FAULTS: Weighted<FaultName> = [
  ['link-cut', 4],
  ['node-power-cut', 4],
  ['node-unreachable', 1],
  ['service-killed', 3],
  ['service-paused', 1],
];

const ARBITER_FAULTS: Readonly<Partial<Record<OperationName, Weighted<FaultName>>>> = {
  'move-to-arbiter': [
    ['arbiter-power-cut', 1],
    ['new-arbiter-power-cut', 1],
  ],
  promotion: [
    ['arbiter-power-cut', 1],
    ['new-arbiter-power-cut', 1],
  ],
  'promotion-after-loss': [
    ['old-arbiter-returns', 4],
    ['new-arbiter-power-cut', 1],
  ],
};

/** The same round for the same seed, whatever ran before it. */
export const roundOf = (seed: number): Round => {
  const chance = chanceOf(seed);
  const shape = pick(SHAPES, chance);
  // With an even number of nodes, the algorithm is always ffsplit.
  const operations = OPERATIONS.filter(([name]) => name !== 'algorithm-change' || shape.nodes % 2 === 1);
  const operation = pick(operations, chance);
  const indexes = Array.from({ length: shape.nodes }, (_, index) => index);
  return {
    seed,
    shape,
    operation,
    faults: faultsOf(operation, shape, chance),
    half: shuffled(indexes, chance)
      .slice(0, Math.floor(shape.nodes / 2))
      .toSorted((one, other) => one - other),
    reactionMs: oneOf([0, 0, 2_000, 2_000, 5_000, 10_000, 10_000, 70_000], chance),
    retries: oneOf([0, 2, 2], chance),
  };
};

/**
 * Whether some node must have quorum throughout. A second fault may be the one that takes the vote away, and these two operations end or
 * begin without it.
 */
export const mustKeepQuorum = ({ faults, operation }: Round): boolean =>
  faults.length === 1 && operation !== 'offboarding' && operation !== 'promotion-after-loss';

/** Such as `2-pve` or `2-plain-default-timeouts`. */
export const nameOfShape = ({ nodes, pve, defaultTimeouts }: Shape): string =>
  `${nodes}-${pve ? 'pve' : 'plain'}${defaultTimeouts ? '-default-timeouts' : ''}`;

const faultsOf = (operation: OperationName, { nodes }: Shape, chance: Chance): PlannedFault[] => {
  const possible = [...FAULTS, ...(ARBITER_FAULTS[operation] ?? [['arbiter-power-cut', 2]])] as const;
  const count = oneOf([1, 2, 3], chance);
  const faults: PlannedFault[] = [];
  while (faults.length < count) {
    const name = pick(possible, chance);
    const node = name.startsWith('node-') ? below(nodes, chance) : 0;
    if (faults.some((fault) => fault.name === name && fault.node === node)) continue;
    const [step, momentsPerNode] = pick(WINDOWS[operation], chance);
    const when =
      faults.length === 0 ? { step, skip: below(momentsPerNode * nodes, chance) } : { skip: below(6, chance) };
    const delayMs = chance() < 0.6 ? 0 : 1 + below(200, chance);
    const lastsMs = chance() < 0.5 ? null : 200 + below(6_000, chance);
    faults.push({ name, node, trigger: { ...when, delayMs }, lastsMs });
  }
  return faults;
};

const below = (limit: number, chance: Chance): number => Math.floor(chance() * limit);

const pick = <Item>(choices: Weighted<Item>, chance: Chance): Item =>
  oneOf(
    choices.flatMap(([item, weight]) => Array.from({ length: weight }, () => item)),
    chance,
  );
