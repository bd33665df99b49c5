import { TOLERANCE_SECONDS, type State } from './budget.ts';
import type { Condition, NodeChange, RunRecord, SampledSite } from './record.ts';

/* What really happened to a cluster, from the samples of its nodes. Nothing here is imported from the service. */

export const TOLERANCE_MS = TOLERANCE_SECONDS * 1_000;

/** `interruption`: a continuous time with any of the others. */
export type EventKind = 'no_quorum' | 'node_down' | 'no_vote' | 'interruption';

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface TrueEvent extends Span {
  readonly kind: EventKind;
  /** Whether it began with a power cut, which may have erased its exact time. */
  readonly beganWithCrash: boolean;
  /** Whether at first only the vote was missing, of which a device may log nothing until an attempt has failed. */
  readonly beganWithVote: boolean;
  /** This and the rest only for `node_down`. */
  readonly node?: string;
  /** More than one if the node was down for one reason, and then for another. */
  readonly causes?: readonly string[];
  readonly savedByVote?: boolean;
}

/** A time in which no node changed. */
interface Phase extends Span {
  readonly nodes: ReadonlyMap<string, NodeChange>;
}

const CAUSES: Partial<Record<State, string>> = {
  crashed: 'crashed',
  'shut-down': 'shut_down',
  'corosync-stopped': 'corosync_stopped',
};

export const isLong = ({ from, to }: Span): boolean => to - from >= TOLERANCE_MS;
export const overlap = (one: Span, other: Span): boolean => one.from < other.to && other.from < one.to;
export const spanOf = ({ from, until }: Condition): Span => ({ from, to: until ?? Infinity });

/** They begin when every node has been sampled. */
const phasesOf = ({ nodes, until }: SampledSite): Phase[] => {
  const series = Object.entries(nodes);
  const start = Math.max(...series.map(([, changes]) => changes[0]?.at ?? until));
  const times = [...new Set(series.flatMap(([, changes]) => changes.map(({ at }) => at)))]
    .filter((at) => at >= start)
    .toSorted((a, b) => a - b);
  return times.map((from, index) => ({
    from,
    to: times[index + 1] ?? until,
    nodes: new Map(series.map(([name, changes]) => [name, changes.findLast(({ at }) => at <= from) as NodeChange])),
  }));
};

const nodesThatAre = (wanted: NodeChange['state'], { nodes }: Phase): NodeChange[] =>
  [...nodes.values()].filter(({ state }) => state === wanted);

const hasNoQuorum = (phase: Phase): boolean => nodesThatAre('quorate', phase).length === 0;

const areAllQuorate = (phase: Phase): boolean => nodesThatAre('quorate', phase).length === phase.nodes.size;

/** While no node has quorum, there is no partition that a running node could be outside of. */
const isDown = (node: string, phase: Phase): boolean => {
  const state = phase.nodes.get(node)?.state;
  return state === 'down' || (state === 'inquorate' && !hasNoQuorum(phase));
};

const lacksVote = (phase: Phase): boolean =>
  nodesThatAre(hasNoQuorum(phase) ? 'inquorate' : 'quorate', phase).some(({ hasVote }) => !hasVote);

const isInterrupted = (phase: Phase): boolean =>
  [...phase.nodes.values()].some(({ state, hasVote }) => state !== 'quorate' || !hasVote);

const spansWhere = (phases: readonly Phase[], holds: (phase: Phase) => boolean): Span[] => {
  const spans: Span[] = [];
  for (const { from, to } of phases.filter(holds)) {
    const continued = spans.at(-1)?.to === from ? spans.pop() : undefined;
    spans.push({ from: continued?.from ?? from, to });
  }
  return spans;
};

const causesOf = (node: string, span: Span, phases: readonly Phase[], conditions: readonly Condition[]): string[] => {
  const done = conditions.filter((one) => one.hosts.includes(node) && overlap(spanOf(one), span));
  const isRunning = (phase: Phase): boolean => overlap(phase, span) && phase.nodes.get(node)?.state !== 'down';
  // Each start of corosync is followed by a moment outside the partition, which is not a cause.
  const wasCutOff = spansWhere(phases, isRunning).some((running) => running.from === span.from || isLong(running));
  return [...done.flatMap(({ state }) => CAUSES[state] ?? []), ...(wasCutOff ? ['cut_off'] : [])];
};

const wasSavedByVote = (span: Span, phases: readonly Phase[]): boolean => {
  const meanwhile = phases.filter((phase) => overlap(phase, span));
  // A node that stalls keeps its quorum for a while, also without the vote.
  const needsVote = (phase: Phase): boolean =>
    nodesThatAre('quorate', phase).some((node) => node.needsVote && node.hasVote);
  // The vote needs a moment to pass from a node that goes to the other.
  const stops = meanwhile.filter((phase) => hasNoQuorum(phase) && phase.to > span.from + 1_000);
  return stops.length === 0 && meanwhile.some(needsVote);
};

export const conditionsAt = (customer: string, { events }: RunRecord): Condition[] =>
  events.flatMap(({ conditions }) => conditions).filter(({ customers }) => customers.includes(customer));

/** Of any length, oldest first. */
export const trueEventsOf = (customer: string, record: RunRecord): TrueEvent[] => {
  const site = record.samples[customer];
  if (site === undefined) return [];
  const phases = phasesOf(site);
  const conditions = conditionsAt(customer, record);
  const crashes = conditions.filter(({ state }) => state === 'crashed');
  const eventsOf = (kind: EventKind, holds: (phase: Phase) => boolean): TrueEvent[] =>
    spansWhere(phases, holds).map((span) => ({
      kind,
      ...span,
      beganWithCrash: crashes.some(({ from }) => Math.abs(span.from - from) <= TOLERANCE_MS),
      beganWithVote: phases.every(
        (phase) => !overlap(phase, { from: span.from, to: span.from + TOLERANCE_MS }) || areAllQuorate(phase),
      ),
    }));
  const outagesOf = (node: string): TrueEvent[] =>
    eventsOf('node_down', (phase) => isDown(node, phase)).map((event) => ({
      ...event,
      node,
      causes: causesOf(node, event, phases, conditions),
      savedByVote: wasSavedByVote(event, phases),
    }));
  return [
    ...eventsOf('interruption', isInterrupted),
    ...eventsOf('no_quorum', hasNoQuorum),
    ...Object.keys(site.nodes).flatMap(outagesOf),
    ...eventsOf('no_vote', lacksVote),
  ].toSorted((a, b) => a.from - b.from);
};
