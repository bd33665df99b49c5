import type { Answer, Order, Side } from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';

/*
 * A model of a hand-over, for an exhaustive search. It has no clock: whatever can happen may happen in any order, so nothing in it is safe
 * by timing. The service's decisions are the real ones, from src/changes/hand-over/rules.
 */

export type Qnetd = 'A' | 'B';

/** What one version of corosync.conf says. */
export interface Config {
  readonly qnetd: Qnetd;
  readonly algorithm: 'ffsplit' | 'lms';
  readonly listed: number;
}

/** The rules of the protocol. Each can be switched off, to show that the search notices. */
export const RULES = {
  oneQnetdPerDatabase: true,
  holdIsOnDisk: true,
  noSelfRelease: true,
  seesAllNodes: true,
  freezesFirst: true,
  waitsForAll: true,
  storesFirst: true,
  releasesStoredSide: true,
  refusesLowerNumbers: true,
  refusesOtherClaims: true,
  asksWhereDevicesAre: true,
  fileComesLast: true,
  strictReload: true,
  deadNodesStayOff: true,
};

export const FAULTS = [
  'link',
  'power',
  'edit',
  'race',
  'silence',
  'late',
  'crash',
  'undo',
  'haste',
  'person',
  'restore',
] as const;
export type Fault = (typeof FAULTS)[number];

export interface Scenario extends Readonly<typeof RULES> {
  /** The nodes that take part, and those that a person has declared dead. */
  readonly nodes: number;
  readonly dead: number;
  readonly configs: Readonly<Record<Side, Config>>;
  /** When corosync.conf changes: before, during or after the hand-over. */
  readonly how: 'shorten' | 'in-gap' | 'follow';
  readonly proxmox: boolean;
  /** As in a promotion: qnetd A is away at first, and may return at any time. The job has no undo. */
  readonly startsWithoutA: boolean;
  readonly faults: number;
  readonly without: readonly Fault[];
}

export interface Node {
  /** `out`: corosync has ended because of its lower config_version. */
  power: 'on' | 'off' | 'out';
  missedReload: boolean;
  file: Side;
  running: Side;
  database: Side;
  /** `umpire-side`, `umpire-hold` and `umpire-number`. */
  side: Qnetd | null;
  held: boolean;
  number: number;
  claim: number | null;
  /** Where its device connects; null if none runs. */
  device: Qnetd | null;
  /** Counted by corosync. It outlives a killed device, but not the membership. */
  vote: boolean;
  /** Stays true for a while after a node has left. */
  seesAll: boolean;
  /** It has checked the membership, but not killed the device yet. */
  hasLooked: boolean;
}

export interface Service {
  goal: Side;
  /** The stages that are left of its job. */
  stages: readonly ('orders' | 'file' | 'finish' | 'unfinish')[];
  order: Order;
  /** What a restart would find. */
  stored: Order;
  answers: readonly (Answer | null)[];
  /** Earlier holds and releases, which may still arrive. */
  sent: readonly Order[];
}

export interface Person {
  readonly side: Side;
  readonly number: number;
  /** A bit for each node whose hold has succeeded. */
  readonly held: number;
}

export interface State {
  /** A bit for each node on the far side of a broken link. */
  cut: number;
  isReloadPending: boolean;
  isAUp: boolean;
  /** Something has happened after which the protocol promises safety, but no vote. */
  isExcused: boolean;
  nodes: Node[];
  service: Service;
  person: Person | null;
}

type Change = (state: State) => unknown;

/** What can happen next. A `step` happens by itself, a `repair` needs someone to fix something. */
export interface Events {
  readonly step: (label: string, change: Change) => void;
  readonly repair: (label: string, change: Change) => void;
  readonly fault: (kind: Fault, label: string, change: Change) => void;
}

export const copy = (state: State): State => ({
  ...state,
  nodes: state.nodes.map((node) => ({ ...node })),
  service: { ...state.service },
});

export const at = (state: State, index: number): Node => state.nodes[index] as Node;

/** A number for each text and number that has occurred in a state. 0 ends a part. */
const codes = new Map<unknown, number>();
const codeOf = (value: unknown): number => {
  if (typeof value === 'boolean') return value ? 1 : 2;
  if (value === null) return 3;
  const known = codes.get(value);
  if (known !== undefined) return known;
  const code = 4 + codes.size;
  codes.set(value, code);
  return code;
};

/** One character for each value, because the search spends most of its time here. */
export const keyOf = ({ cut, isReloadPending, isAUp, isExcused, nodes, service, person }: State): string => {
  const key = [cut, isReloadPending, isAUp, isExcused, service.goal].map(codeOf);
  const add = (part: object | null): void => {
    for (const name in part) key.push(codeOf(part[name as keyof object]));
    key.push(0);
  };
  key.push(...service.stages.map(codeOf), 0);
  nodes.forEach(add);
  add(service.order);
  add(service.stored);
  service.answers.forEach(add);
  service.sent.forEach(add);
  add(person);
  return String.fromCharCode(...key);
};
