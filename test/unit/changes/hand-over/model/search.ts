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

const initial = (scenario: Scenario): State => {
  const isAUp = !scenario.startsWithoutA;
  const node = (isAlive: boolean): Node => ({
    ...{ power: isAlive ? 'on' : 'off', missedReload: false },
    ...{ file: 'previous', running: 'previous', database: 'previous' },
    ...{ side: 'A', held: false, number: 0, claim: null },
    ...{ device: isAlive ? 'A' : null, vote: isAlive && isAUp, seesAll: isAlive, hasLooked: false },
  });
  const nodes = Array.from({ length: scenario.nodes + scenario.dead }, (_, i) => node(i < scenario.nodes));
  const service = newJob(scenario, 'next');
  return { cut: 0, isReloadPending: false, isAUp, isExcused: false, nodes, service, person: null };
};

const isSplit = (state: State, scenario: Scenario): boolean => {
  const quorate = state.nodes.flatMap((_, i) => (isQuorate(state, scenario, i) ? i : []));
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
  return (
    state.isExcused ||
    isOver ||
    hasNoWay ||
    state.nodes.some((node) => isVoting(state, scenario, node)) ||
    state.nodes.every(({ power }) => power !== 'on')
  );
};

/** Visits every state that can be reached with at most `scenario.faults` faults. */
export const explore = (scenario: Scenario): Verdict => {
  const ids = new Map<string, number>();
  const [parents, labels]: [number[], string[]] = [[], []];
  const [bySteps, byRepairs]: [number[][], number[][]] = [[], []];
  const [finished, alive]: [number[], number[]] = [[], []];
  const layer: [State, number][] = [];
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
    layer.push([state, id]);
    if (isFinished(state, scenario)) finished.push(id);
    if (isAlive(state, scenario)) alive.push(id);
    if (split < 0 && isSplit(state, scenario)) split = id;
    return id;
  };

  const expand = ([state, id]: [State, number], withFaults: boolean): void => {
    const take =
      (edges: number[][] | null): Events['step'] =>
      (label, change) => {
        const next = copy(state);
        change(next);
        const to = visit(next, id, label);
        if (edges && to !== id) (edges[to] ??= []).push(id);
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

  const traceOf = (id: number): string[] => (id === 0 ? [] : [...traceOf(parents[id] ?? 0), labels[id] ?? '']);
  const verdict = (broken: Verdict['broken'], id = 0): Verdict => ({ broken, trace: traceOf(id), states: ids.size });

  /** @returns a state from which no path of these edges leads to a goal, or -1 */
  const deadEnd = (goals: readonly number[], graphs: readonly number[][][]): number => {
    const good = new Set(goals);
    for (const id of good) for (const edges of graphs) for (const from of edges[id] ?? []) good.add(from);
    return parents.findIndex((_, id) => !good.has(id));
  };

  visit(initial(scenario), 0, '');
  for (;;) {
    for (const entry of layer) if (split < 0) expand(entry, false);
    if (split >= 0) return verdict('safe', split);
    if (faultsLeft === 0) break;
    faultsLeft -= 1;
    for (const entry of layer.splice(0)) expand(entry, true);
  }
  const stuck = deadEnd(finished, [bySteps, byRepairs]);
  if (stuck >= 0) return verdict('finishes', stuck);
  const stranded = deadEnd(alive, [bySteps]);
  return stranded >= 0 ? verdict('survives', stranded) : verdict(null);
};
