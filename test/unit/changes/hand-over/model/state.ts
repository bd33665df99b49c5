import type { OrderAnswer, Order, Side } from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';

/*
 * A model of a hand-over, for an exhaustive search. It has no clock: whatever can happen may happen in any order, so nothing in it is safe
 * by timing. The service's decisions are the real ones, from src/changes/steps/hand-over/rules.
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
  oldHostStaysOff: true,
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
  'stale',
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
  /**
   * Whether a node may have stored A's address for the name of B, while its name server is down. `taken-over`: B has taken A's name,
   * so there is no hand-over. A database accepts both hosts until it is made to refuse A.
   */
  readonly names: 'current' | 'stale' | 'taken-over';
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
  /** It dials A, whichever of the two it means. */
  isStale: boolean;
}

export interface Service {
  goal: Side;
  /** The stages that are left of its job. */
  stages: readonly ('orders' | 'file' | 'finish' | 'unfinish')[];
  order: Order;
  /** What a restart would find. */
  stored: Order;
  answers: readonly (OrderAnswer | null)[];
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

export const at = (state: State, index: number): Node => state.nodes[index] as Node;

/* The search spends most of its time below. Naming each field is several times as fast as a spread or a loop over the fields. */

const copyOfNode = (node: Node): Node => ({
  power: node.power,
  missedReload: node.missedReload,
  file: node.file,
  running: node.running,
  database: node.database,
  side: node.side,
  held: node.held,
  number: node.number,
  claim: node.claim,
  device: node.device,
  vote: node.vote,
  seesAll: node.seesAll,
  hasLooked: node.hasLooked,
  isStale: node.isStale,
});

export const copy = ({ cut, isReloadPending, isAUp, isExcused, nodes, service, person }: State): State => {
  const { goal, stages, order, stored, answers, sent } = service;
  return {
    cut,
    isReloadPending,
    isAUp,
    isExcused,
    nodes: nodes.map(copyOfNode),
    service: { goal, stages, order, stored, answers, sent },
    person,
  };
};

const bit = (isSet: boolean, place: number): number => (isSet ? 1 << place : 0);

/** Each of these takes two bits. */
const ofSide = (side: Side | null | undefined): number => (side === 'previous' ? 1 : side === 'next' ? 2 : 0);
const ofQnetd = (qnetd: Qnetd | null): number => (qnetd === 'A' ? 1 : qnetd === 'B' ? 2 : 0);

const STAGES: Service['stages'] = ['orders', 'file', 'finish', 'unfinish'];
const ORDERS: readonly Order['kind'][] = ['claim', 'hold', 'change', 'release'];

const ofNode = (node: Node): number =>
  ofQnetd(node.side) |
  (ofQnetd(node.device) << 2) |
  bit(node.power === 'on', 4) |
  bit(node.power === 'off', 5) |
  bit(node.missedReload, 6) |
  bit(node.file === 'next', 7) |
  bit(node.running === 'next', 8) |
  bit(node.database === 'next', 9) |
  bit(node.held, 10) |
  bit(node.vote, 11) |
  bit(node.seesAll, 12) |
  bit(node.hasLooked, 13) |
  bit(node.isStale, 14);

const ofAnswer = (answer: OrderAnswer | null): number => {
  if (answer === null) return 0;
  if (answer.kind === 'failed') return 1;
  return answer.kind === 'done' ? 2 + ofSide(answer.side) : 5 + answer.number;
};

const addOrder = (key: number[], { kind, side, isChanged, claim, number }: Order): unknown =>
  key.push(ORDERS.indexOf(kind) | (ofSide(side) << 2) | bit(isChanged, 4), claim, number);

/** Equal only for states that behave alike. Each character holds 16 bits. */
export const keyOf = ({ cut, isReloadPending, isAUp, isExcused, nodes, service, person }: State): string => {
  const { goal, stages, order, stored, answers, sent } = service;
  const key = [
    ofSide(goal) | bit(isReloadPending, 2) | bit(isAUp, 3) | bit(isExcused, 4) | (cut << 5),
    stages.length | (answers.length << 4) | (sent.length << 8),
  ];
  for (const node of nodes) key.push(ofNode(node), node.number, (node.claim ?? -1) + 1);
  for (const stage of stages) key.push(STAGES.indexOf(stage));
  for (const answer of answers) key.push(ofAnswer(answer));
  addOrder(key, order);
  addOrder(key, stored);
  for (const earlier of sent) addOrder(key, earlier);
  if (person !== null) key.push(ofSide(person.side), person.number, person.held);
  return String.fromCharCode(...key);
};
