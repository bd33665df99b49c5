import { SECOND_MS, type Instant } from '../../../kernel/time.ts';
import type { NodePhase } from './boot-states.ts';
import { DOWN_CAUSES, isSameCondition, ofCluster, type Condition, type EventDraft } from './event.ts';
import { isQuorate, LAG_MS, UNLOGGED_START_MS, type Moment } from './moments.ts';
import { joined, overlap, spanOf, stepAt, without, type Span } from './spans.ts';
import { isSplit, SHORTEST_SPLIT_MS } from './split-brains.ts';

/** What the journals say about one condition. */
interface Question {
  readonly condition: Condition;
  /** Whether it held at a moment; null if the journals do not say. */
  readonly holds: (states: readonly NodePhase[], moment: Moment) => boolean | null;
  /** The states that explain it. */
  readonly about: (moment: Moment) => readonly NodePhase[];
  /** Anything shorter is part of how corosync forms a membership, or within the error of the times. */
  readonly shortestMs: (cause: Condition['cause']) => number;
}

/** A node as its events name it. */
export interface NamedNode extends Pick<Condition, 'address' | 'nodeName'> {
  readonly nodeId: number;
}

/** A member that has vanished is noticed by some nodes before others have lost anything. */
const LEAD_MS = 30 * SECOND_MS;

/** A device logs neither that it has its vote again, nor always that it has lost it, so those times can be off by this much. */
export const ERROR_MS = 5 * SECOND_MS;

/** The time in which Umpire's checks may show what happened in these spans. */
export const asSeenLate = (spans: readonly Span[]): Span[] =>
  joined(spans.map(({ from, to }) => ({ from: from - LEAD_MS, to: to + LAG_MS })));

const statesAt = ({ nodes }: Moment): NodePhase[] => [...nodes.values()];
const isUnknown = ({ kind }: NodePhase): boolean => kind === 'unknown';

const NO_QUORUM: Question = {
  condition: ofCluster('no_quorum'),
  holds: (states) => (states.some(isQuorate) ? false : states.some(isUnknown) ? null : true),
  about: (moment) => statesAt(moment).filter((state) => state.kind !== 'down' || !state.hadLostQuorum),
  shortestMs: () => 2 * SECOND_MS,
};

export const hasStopped = (moment: Moment): boolean => NO_QUORUM.holds(statesAt(moment), moment) === true;

const NO_VOTE: Question = {
  condition: ofCluster('no_vote'),
  holds: (states, moment) => {
    // With the vote, a node would have had quorum, whatever its device has logged.
    const isLacking = states.some((state) => state.kind === 'running' && (!state.hasVote || hasStopped(moment)));
    return isLacking ? true : states.some(isUnknown) ? null : false;
  },
  about: () => [],
  shortestMs: () => ERROR_MS,
};

const SPLIT_BRAIN: Question = {
  condition: ofCluster('split_brain'),
  holds: isSplit,
  about: () => [],
  shortestMs: () => SHORTEST_SPLIT_MS,
};

const isDown = ({ nodeId, address, nodeName }: NamedNode): Question => ({
  condition: { ...ofCluster('node_down'), address, nodeName },
  holds: (states, { nodes }) => {
    const own = nodes.get(nodeId) ?? { kind: 'unknown' };
    // It was cut off if a node that has not told its part had quorum.
    if (own.kind === 'running' && !own.isQuorate && states.some(isUnknown)) return null;
    const isListed = states.some((peer) => peer.kind === 'running' && peer.members.includes(nodeId));
    return own.kind === 'unknown' && !isListed ? null : own.kind === 'down';
  },
  about: ({ nodes }) => [nodes.get(nodeId) ?? []].flat(),
  shortestMs: (cause) => (cause === 'cut_off' ? 9 * SECOND_MS : 0),
});

const answerAt = ({ holds }: Question, moment: Moment): boolean | null => holds(statesAt(moment), moment);

const spansWhere = (moments: readonly Moment[], matches: (moment: Moment) => boolean): Span[] =>
  joined(moments.filter(matches));

const knownTo = (question: Question, moments: readonly Moment[]): Span[] =>
  spansWhere(moments, (moment) => answerAt(question, moment) !== null);

interface Found extends Span, Pick<Condition, 'cause'> {
  readonly latest: number | null;
  /** It ends where the journal of the quorate peer ends, which may have lived on. */
  readonly mayHaveLasted: boolean;
}

/** If it already holds when the journals begin to speak, it may have begun at any time before at which Umpire could not see either. */
const earliestStart = (from: number, known: readonly Span[], blind: readonly Span[]): number => {
  const unknown = blind.flatMap((span) => without(span, known));
  return unknown.find((span) => span.to === from)?.from ?? from;
};

const downIn = (question: Question, moments: readonly Moment[]) =>
  moments.flatMap(question.about).filter((state) => state.kind === 'down');

/** The gravest one. A node that has just started is cut off for a moment, whatever had happened to it. */
const causeOf = (states: readonly Pick<Condition, 'cause'>[]): Condition['cause'] => {
  const causes = states.map(({ cause }, index) => (cause === 'cut_off' && index > 0 ? null : cause));
  return DOWN_CAUSES.find((cause) => causes.includes(cause)) ?? null;
};

/** A node has not been back if it only ran for a moment in which no node had quorum. The time of a crash is only a bound. */
const staysDown = (question: Question, moments: readonly Moment[], at: number): boolean => {
  const [before, after] = [moments[at - 1], moments[at + 1]];
  if (!before || !after || after.from - before.to >= SECOND_MS || question.condition.kind !== 'node_down') return false;
  return answerAt(question, before) === true && downIn(question, [after]).some(({ cause }) => cause !== 'crashed');
};

const foundBy = (question: Question, moments: readonly Moment[], blind: readonly Span[]): Found[] => {
  const known = spansWhere(moments, (one) => answerAt(question, one) !== null || !question.about(one).some(isUnknown));
  const holding = moments.filter(
    (moment, at) => answerAt(question, moment) === true || staysDown(question, moments, at),
  );
  return joined(holding, question === NO_VOTE ? ERROR_MS : 0).map(({ from, to }) => {
    const own = moments.filter((moment) => overlap(moment, { from, to }));
    const atStart = downIn(question, own.slice(0, 1));
    const earliest = atStart.length > 0 ? earliestStart(from, known, blind) : from;
    // A node that was cut off just before all quorum ended is down again only when it has died.
    const unsure = downIn(
      question,
      own.filter((moment) => moment.from < from + ERROR_MS && hasStopped(moment)),
    );
    const latest = Math.min(to, Math.max(from, ...[...atStart, ...unsure].map((state) => state.latest ?? from)));
    const cause = question.condition.kind === 'node_down' ? causeOf(downIn(question, own)) : null;
    const afterwards = moments.filter((moment) => moment.from === to).flatMap(statesAt);
    const isJoining = own.some(({ nodes }) =>
      [...nodes.values()].some((one) => one.kind === 'running' && one.members.length === nodes.size),
    );
    const mayHaveLasted =
      cause === 'cut_off' && !isJoining && afterwards.some((one) => one.kind === 'down' && (one.latest ?? to) > to);
    return { from: earliest, to, cause, latest: latest > earliest ? latest : null, mayHaveLasted };
  });
};

/** The journals decide where they know. Elsewhere the record stays. An event keeps its id if any of its time remains. */
const merged = (
  { condition, shortestMs }: Pick<Question, 'condition' | 'shortestMs'>,
  recorded: readonly EventDraft[],
  found: readonly Found[],
  known: readonly Span[],
): EventDraft[] => {
  const remains = recorded.flatMap((event) => without(spanOf(event), known));
  const unused = new Set(recorded);
  return joined([...found, ...remains]).flatMap((span) => {
    const earlier = recorded.filter((event) => event.from === span.from || overlap(spanOf(event), span));
    const own = found.filter((one) => overlap(one, span));
    const isProven = own[0]?.mayHaveLasted || (condition.kind === 'split_brain' && earlier.length > 0);
    if (own[0] && !isProven && span.to - span.from < shortestMs(own[0].cause)) return [];
    const reused = earlier.find((event) => unused.delete(event));
    const [first] = earlier;
    // A peer's journal may raise the lower bound of a start, but the upper one stays.
    const recordedLatest = (first?.fromLatest ?? 0) > span.from ? first?.fromLatest : null;
    const latest = own[0]?.from === span.from ? own[0].latest : (recordedLatest ?? null);
    return {
      ...condition,
      id: reused?.id,
      cause: causeOf(own) ?? own.find(({ cause }) => cause)?.cause ?? first?.cause ?? null,
      from: span.from as Instant,
      fromLatest: (latest && Math.min(latest, span.to)) as Instant | null,
      to: span.to === Infinity ? null : (span.to as Instant),
      savedByVote: first?.savedByVote ?? false,
      source: own.length > 0 ? 'journal' : (first?.source ?? 'check'),
    };
  });
};

/** The time before the journals show the vote to be missing, if a check had seen that already. */
const unloggedStartOf = (seen: Span, logged: readonly Span[], moments: readonly Moment[]): Span[] => {
  const moment = stepAt(moments, seen.from);
  // While a node joins, the vote is missing for a moment anyway.
  const isJoin = moment !== moments[0] && seen.from - (moment?.from ?? 0) < 2 * SECOND_MS;
  if (!moment || isJoin || !statesAt(moment).every(isQuorate)) return [];
  return logged
    .filter((one) => overlap(one, seen) && one.to - one.from >= ERROR_MS)
    .map(({ from }) => ({ from: seen.from, to: from }))
    .filter(({ from, to }) => from < to && to - from <= UNLOGGED_START_MS);
};

/**
 * Corrects the events of a cluster with what the journals of its nodes say.
 * @param blind when Umpire could not see the cluster
 */
export const correctedEvents = (
  recorded: readonly EventDraft[],
  moments: readonly Moment[],
  nodes: readonly NamedNode[],
  blind: readonly Span[],
): EventDraft[] => {
  const now = moments.at(-1)?.to;
  const recordOf = (condition: Condition): EventDraft[] => recorded.filter((one) => isSameCondition(one, condition));
  const unchecked = recordOf(ofCluster('unchecked'));
  const questions = [NO_QUORUM, NO_VOTE, SPLIT_BRAIN, ...nodes.map(isDown)];
  const answers = questions.map((question) => ({ question, all: foundBy(question, moments, blind) }));
  // A device that hangs, or that qnetd turns down, logs nothing.
  const justBefore = recorded.filter(
    ({ source, to }) => source === 'journal' && (to ?? Infinity) <= (moments[0]?.from ?? 0),
  );
  const explained = asSeenLate([...justBefore.map(spanOf), ...answers.flatMap(({ all }) => all)]);
  const logged = foundBy(NO_VOTE, moments, blind);
  const unlogged = recordOf(NO_VOTE.condition)
    .map(spanOf)
    .flatMap((span) => (without(span, explained).length > 0 ? span : unloggedStartOf(span, logged, moments)));
  const events = answers.flatMap(({ question, all }) => {
    const found = all.map((one) => (one.to === now ? { ...one, to: Infinity } : one));
    const known = knownTo(question, moments).flatMap((span) => without(span, question === NO_VOTE ? unlogged : []));
    return merged(question, recordOf(question.condition), found, known);
  });
  const stops = events.filter(({ kind }) => kind === 'no_quorum').map(spanOf);
  const conditions = [ofCluster('unchecked'), ...questions.map(({ condition }) => condition)];
  return [
    ...events,
    ...merged(
      { condition: ofCluster('unchecked'), shortestMs: () => 0 },
      unchecked,
      [],
      [...knownTo(NO_QUORUM, moments), ...stops],
    ),
    ...recorded.filter((event) => !conditions.some((condition) => isSameCondition(event, condition))),
  ];
};
