import { kindOfReload } from '../../../../../src/changes/steps/hand-over/rules/protocol.ts';
import { personEvents } from './person.ts';
import { newJob, serviceEvents } from './service.ts';
import { copy, keyOf, type Events, type Node, type Scenario, type State } from './state.ts';
import { isQuorate, isVoting, together, worldEvents } from './world.ts';

export interface Verdict {
  /**
   * - `safe`: two partitions are never quorate.
   * - `finishes`: from every state, repairs and the protocol lead to all nodes voting at the wanted qnetd, with the right file.
   * - `survives`: from every state, some running node gets a vote without any repair.
   */
  readonly broken: 'safe' | 'finishes' | 'survives' | null;
  /** How it came to that. */
  readonly trace: readonly string[];
  readonly states: number;
}

export const initial = (scenario: Scenario): State => {
  const isAUp = !scenario.startsWithoutA;
  const isTakeOver = scenario.names === 'taken-over';
  const node = (isAlive: boolean): Node => ({
    ...{ power: isAlive ? 'on' : 'off', missedReload: false },
    ...{ file: 'previous', running: 'previous', database: 'previous' },
    ...{ side: isTakeOver ? null : 'A', held: false, number: 0, claim: null, isStale: isTakeOver },
    ...{ device: isAlive ? 'A' : null, vote: isAlive && isAUp, seesAll: isAlive, hasLooked: false },
  });
  const nodes = Array.from({ length: scenario.nodes + scenario.dead }, (_, i) => node(i < scenario.nodes));
  const service = isTakeOver ? { ...newJob(scenario, 'previous'), stages: [] } : newJob(scenario, 'next');
  return { cut: 0, isReloadPending: false, isAUp, isExcused: false, nodes, service, person: null };
};

const isSplit = (state: State, scenario: Scenario): boolean => {
  const quorate = state.nodes.map((_, i) => i).filter((i) => isQuorate(state, scenario, i));
  return quorate.some((i) => quorate.some((j) => !together(state, i, j)));
};

const isFinished = (state: State, scenario: Scenario): boolean => {
  const { goal, stages } = state.service;
  const isRight = (node: Node): boolean =>
    isVoting(state, scenario, node) && !node.held && node.device === scenario.configs[goal].qnetd && node.file === goal;
  return stages.length === 0 && state.nodes.slice(0, scenario.nodes).every(isRight);
};

const isAlive = (state: State, scenario: Scenario): boolean => {
  const { stages, order } = state.service;
  const isOver = !stages.includes('orders') && !stages.includes('file');
  // What docs/explanation/safety.md#the-hand-over gives up: there is no qnetd to go to, or a change of algorithm has stopped halfway.
  const isWithoutQnetd = !state.isAUp && order.side !== 'next';
  const isStrict = scenario.how === 'in-gap' && kindOfReload(scenario.nodes) === 'strict';
  const hasNoWay = isWithoutQnetd || (isStrict && (order.kind === 'change' || order.side === null));
  // Someone's corosync.conf leads the devices to a qnetd that they refuse, and the job that repairs it has changed nothing yet.
  // The manual states this limit too.
  const isMisled = ({ power, side, running, database }: Node): boolean =>
    power !== 'on' || (side === null && scenario.configs[running].qnetd !== scenario.configs[database].qnetd);
  const awaitsRepair = order.kind === 'claim' && state.nodes.every(isMisled);
  return (
    state.isExcused ||
    awaitsRepair ||
    isOver ||
    hasNoWay ||
    state.nodes.some((node) => isVoting(state, scenario, node)) ||
    state.nodes.every(({ power }) => power !== 'on')
  );
};

/** The edges of a graph, by their target. A list for each of millions of states would take most of the memory. */
class Edges {
  /** For each target, the last edge that leads to it. */
  readonly #last: number[] = [];
  /** For each edge, its source and the previous edge with the same target. */
  readonly #sources: number[] = [];
  readonly #previous: number[] = [];

  add(from: number, to: number): void {
    while (this.#last.length <= to) this.#last.push(-1);
    this.#previous.push(this.#last[to] ?? -1);
    this.#last[to] = this.#sources.push(from) - 1;
  }

  forEachSource(to: number, use: (from: number) => void): void {
    for (let edge = this.#last[to] ?? -1; edge >= 0; edge = this.#previous[edge] ?? -1) use(this.#sources[edge] ?? 0);
  }
}

/** @returns a state from which no path of these edges leads to a goal, or -1 */
const deadEnd = (states: number, goals: readonly number[], graphs: readonly Edges[]): number => {
  const isGood = new Uint8Array(states);
  const good: number[] = [];
  const add = (id: number): void => {
    if (isGood[id] === 0) good.push(id);
    isGood[id] = 1;
  };
  goals.forEach(add);
  for (const id of good) for (const edges of graphs) edges.forEachSource(id, add);
  return isGood.indexOf(0);
};

type Entry = [state: State, id: number];

/** Visits every state that can be reached with at most `scenario.faults` faults. */
export const explore = (scenario: Scenario): Verdict => {
  const ids = new Map<string, number>();
  const parents: number[] = [];
  const labels: string[] = [];
  const bySteps = new Edges();
  const byRepairs = new Edges();
  const finished: number[] = [];
  const alive: number[] = [];
  /** The states whose steps and repairs, or whose faults, have not been tried yet. */
  const beforeSteps: Entry[] = [];
  const beforeFaults: Entry[] = [];
  let split = -1;
  let faultsLeft = scenario.faults;

  const visit = (state: State, parent: number, label: string): number => {
    // Earlier orders matter only while one of them may still arrive late.
    if (faultsLeft === 0 || scenario.without.includes('late')) state.service.sent = [];
    const key = keyOf(state);
    const known = ids.get(key);
    if (known !== undefined) return known;
    const id = ids.size;
    ids.set(key, id);
    parents.push(parent);
    labels.push(label);
    beforeSteps.push([state, id]);
    if (faultsLeft > 0) beforeFaults.push([state, id]);
    if (isFinished(state, scenario)) finished.push(id);
    if (isAlive(state, scenario)) alive.push(id);
    if (split < 0 && isSplit(state, scenario)) split = id;
    return id;
  };

  const expand = ([state, id]: Entry, withFaults: boolean): void => {
    const take =
      (edges: Edges | null): Events['step'] =>
      (label, change) => {
        const next = copy(state);
        change(next);
        const to = visit(next, id, label);
        if (to !== id) edges?.add(id, to);
      };
    const skip = (): void => undefined;
    const fault: Events['fault'] = (kind, label, change) => {
      if (!scenario.without.includes(kind)) take(null)(`FAULT: ${label}`, change);
    };
    const events = withFaults
      ? { step: skip, repair: skip, fault }
      : { step: take(bySteps), repair: take(byRepairs), fault: skip };
    for (const offer of [worldEvents, serviceEvents, personEvents]) offer(state, scenario, events);
  };

  /** Follows all that can happen without another fault. Doing so after each state's faults keeps few states in memory. */
  const settle = (): void => {
    for (const entry of beforeSteps) if (split < 0) expand(entry, false);
    beforeSteps.length = 0;
  };

  const traceOf = (id: number): string[] => (id === 0 ? [] : [...traceOf(parents[id] ?? 0), labels[id] ?? '']);
  const verdict = (broken: Verdict['broken'], id = 0): Verdict => ({ broken, trace: traceOf(id), states: ids.size });

  visit(initial(scenario), 0, '');
  settle();
  while (faultsLeft > 0) {
    faultsLeft -= 1;
    for (const entry of beforeFaults.splice(0)) {
      if (split < 0) expand(entry, true);
      settle();
    }
  }
  if (split >= 0) return verdict('safe', split);
  const stuck = deadEnd(ids.size, finished, [bySteps, byRepairs]);
  if (stuck >= 0) return verdict('finishes', stuck);
  const stranded = deadEnd(ids.size, alive, [bySteps]);
  return stranded >= 0 ? verdict('survives', stranded) : verdict(null);
};
