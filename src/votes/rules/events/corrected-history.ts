import type { Finding } from '../../../kernel/finding.ts';
import { SECOND_MS, type Instant } from '../../../kernel/time.ts';
import type { Presence, State } from '../vote-state.ts';
import { hasTwoVotes } from '../split-brain.ts';
import { voteError, type VoteFindingCode } from '../vote-finding.ts';
import { asSeenLate, ERROR_MS, type NamedNode } from './corrected-events.ts';
import { ofCluster, type Condition, type EventDraft, type EventKind } from './event.ts';
import { UNLOGGED_START_MS, type Moment } from './moments.ts';
import type { Reconstruction } from './reconstruct.ts';
import { covers, inOrder, joined, overlap, spanOf, stepAt, without, type Span } from './spans.ts';

/** An entry of the vote history. */
export interface HistoryEntry {
  readonly from: Instant;
  readonly state: State;
  readonly presence: Presence;
  readonly findings: readonly Finding[];
}

type Standing = Omit<HistoryEntry, 'from'>;

export interface Corrections extends Reconstruction {
  readonly nodes: readonly NamedNode[];
  readonly clusterName: string;
  /** The votes that it needs. */
  readonly quorum: number;
}

const WELL: Standing = { state: 'ok', presence: 'present', findings: [] };
const UNSURE: Standing = { state: 'unknown', presence: 'unknown', findings: [] };

const isSame = (one: Standing, other: Standing): boolean =>
  one.state === other.state && one.presence === other.presence && hasTwoVotes(one) === hasTwoVotes(other);

/** corosync counts a vote for 10 s after the last word of its device. Umpire needs a few readings more to see that all is well again. */
export const BRIEF_MS = 30 * SECOND_MS;

/** What a device and qnetd show while they reconnect, as they do in many jobs. */
const OF_CONNECTING: readonly string[] = [
  'one_failure_from_loss',
  'qnetd_down',
  'cluster_absent_at_arbiter',
  'client_absent',
  'client_undecided',
  'client_unconfirmed',
  'qdevice_down',
  'qdevice_unreadable',
  'device_not_connected',
  'device_not_registered',
  'device_not_alive',
  'device_held',
  'device_in_hand_over',
  'vote_not_cast',
  'views_disagree',
  // In a hand-over, some readings are from before it, while the record already names the new qnetd.
  'split_brain_suspected',
  'move_unfinished',
  'uses_former_host',
  'uses_other_qnetd',
] satisfies VoteFindingCode[];

const isOk = ({ state }: HistoryEntry): boolean => state === 'ok';
const isAboutConnecting = ({ findings }: HistoryEntry): boolean =>
  findings.every(({ code, severity }) => severity === 'info' || OF_CONNECTING.includes(code));

/** Whether the present state may yet turn out to be a brief doubt, or to show an event that has already ended. */
export const mayBeCorrected = (state: State, changedAt: number, now: number): boolean =>
  state !== 'ok' && now - changedAt <= BRIEF_MS;

/**
 * The changes that only show devices reconnecting, between two healthy states that are seconds apart. Only the nodes know whether the
 * vote was missing meanwhile.
 * @param seen oldest first
 */
const briefDoubtsIn = (seen: readonly HistoryEntry[]): HistoryEntry[] =>
  seen.filter((change, index) => {
    if (isOk(change) || !isAboutConnecting(change)) return false;
    const begin = seen[seen.slice(0, index).findLastIndex(isOk) + 1] ?? change;
    const end = seen.slice(index).find(isOk);
    return end !== undefined && end.from - begin.from <= BRIEF_MS;
  });

/** Also those that are too short for an event. */
const faultsAt = (moment: Moment, nodes: readonly NamedNode[]): Condition[] =>
  nodes.flatMap(({ nodeId, ...named }) => {
    const state = moment.nodes.get(nodeId);
    if (state?.kind === 'down') return { ...ofCluster('node_down'), ...named };
    return state?.kind === 'running' && !state.hasVote ? ofCluster('no_vote') : [];
  });

/**
 * The times between or next to events that belong to the same outage: faults that are too short for an event of their own, and pauses
 * within the error of the times.
 */
const seamsOf = (events: readonly Span[], faults: readonly Span[]): Span[] =>
  joined([...events, ...faults], ERROR_MS)
    .filter((outage) => events.some((event) => overlap(event, outage)))
    .flatMap((outage) =>
      without(outage, events).filter(({ from, to }) => (outage.from < from && to < outage.to) || to - from >= ERROR_MS),
    );

/** The devices may all have died during an attempt to connect, which they would have logged only at its end. */
const lastAttemptsIn = (events: readonly EventDraft[]): Span[] => {
  const stops = events.filter(({ kind, fromLatest }) => kind === 'no_quorum' && fromLatest !== null);
  return events.flatMap(({ kind, to: from }) => {
    const follows = (next: EventDraft): boolean =>
      from !== null && from < next.from && next.from - from <= UNLOGGED_START_MS;
    const death = kind === 'no_vote' ? stops.find(follows) : undefined;
    return death && from !== null ? { from, to: death.from } : [];
  });
};

/** @returns null if nothing was wrong */
const standingWith = (
  own: readonly Condition[],
  moment: Moment,
  { nodes, clusterName, quorum }: Corrections,
): Standing | null => {
  const has = (kind: EventKind): boolean => own.some((event) => event.kind === kind);
  if (own.length === 0) return null;
  const subjectOf = ({ address, nodeName }: Omit<NamedNode, 'nodeId'>) => ({
    subject: address ?? '',
    called: nodeName ?? address ?? '',
  });
  const withVote = (hasVote: boolean): NamedNode[] =>
    nodes.filter(({ nodeId }) => {
      const state = moment.nodes.get(nodeId);
      return state?.kind === 'running' && state.hasVote === hasVote;
    });
  const findings = [
    ...(has('no_quorum') ? [voteError('quorum_lost', clusterName, { quorum })] : []),
    ...own
      .filter(({ kind }) => kind === 'node_down')
      .map((event) => voteError('node_offline', subjectOf(event), { address: event.address ?? '' })),
    ...(has('no_vote') ? withVote(false).map((node) => voteError('client_absent', subjectOf(node))) : []),
  ];
  if (has('no_quorum') || has('split_brain')) return { state: 'lost', presence: 'absent', findings };
  const isAbsent = has('no_vote') && withVote(true).length === 0;
  return { state: 'at-risk', presence: isAbsent ? 'absent' : 'degraded', findings };
};

/** A state keeps its true start, and the reasons that Umpire saw for it, which say more than a journal. */
const withoutRepeats = (
  steps: readonly { from: Instant; standing: Standing }[],
  seen: readonly Standing[],
): HistoryEntry[] => {
  const kept: { from: Instant; standing: Standing }[] = [];
  for (const { from, standing } of steps) {
    const previous = kept.at(-1);
    if (!previous || !isSame(previous.standing, standing)) kept.push({ from, standing });
    else if (!seen.includes(previous.standing) && seen.includes(standing)) previous.standing = standing;
  }
  return kept.map(({ from, standing }) => ({ ...standing, from }));
};

/**
 * The vote history as it really was. What Umpire saw stays, unless it saw nothing, saw an event of the journals late, or briefly
 * doubted a vote that no node has missed. Faults that no journal shows, such as two votes or differing configurations, always stay. So
 * does the present state.
 * @param seen what Umpire saw, oldest first, from the last change before the moments on
 */
export const correctedHistory = (seen: readonly HistoryEntry[], corrections: Corrections): HistoryEntry[] => {
  const { events, moments, nodes } = corrections;
  const [first, last] = [seen[0], seen.at(-1)];
  if (!first || !last) return [];
  const journaled = events.filter(({ source }) => source === 'journal');
  const faults = moments.filter((moment) => faultsAt(moment, nodes).length > 0);
  // A break that is too short for any journal must not be taken to go on through a gap in the checks.
  const breaks = events.filter(({ kind, from, to }) => kind === 'no_vote' && to !== null && to - from <= BRIEF_MS);
  const late = [...asSeenLate([...journaled.map(spanOf), ...faults]), ...breaks.map(spanOf)];
  // An event can pass between two checks. The present state then holds only from its end.
  const unseenEnds = journaled.flatMap(({ from, to }) => (to && (from > last.from || last.state === 'ok') ? to : []));
  const presentSince = Math.max(last.from, ...unseenEnds);
  const doubts = briefDoubtsIn(seen);
  const isRefutable = (change: HistoryEntry, index: number): boolean =>
    change.presence === 'unknown' ||
    doubts.includes(change) ||
    late.some(({ from, to }) => from <= change.from && (seen[index + 1]?.from ?? Infinity) <= to);
  const lasting = seen.filter((one, index) => one.state === 'ok' || (!hasTwoVotes(one) && !isRefutable(one, index)));
  const recorded = events.map(spanOf);
  const wasSeenWell = ({ from, to }: Span): boolean =>
    seen.some((one) => one.state === 'ok' && from - ERROR_MS <= one.from && one.from <= to);
  const attempts = lastAttemptsIn(journaled).filter((span) => !wasSeenWell(span));
  const seams = seamsOf(journaled.map(spanOf), [...faults, ...attempts]);

  const standingAt = (at: number): Standing => {
    const shown = stepAt(seen, at) ?? first;
    const moment = stepAt(moments, at);
    if (!moment || at >= presentSince || hasTwoVotes(shown)) return shown;
    const logged = covers(seams, at)
      ? (standingWith(faultsAt(moment, nodes), moment, corrections) ?? UNSURE)
      : standingWith(
          journaled.filter((event) => covers([spanOf(event)], at)),
          moment,
          corrections,
        );
    if (logged) return isSame(logged, shown) ? shown : logged;
    const isAllKnown = [...moment.nodes.values()].every(({ kind }) => kind !== 'unknown');
    if (!isAllKnown || lasting.includes(shown) || covers(recorded, at)) return shown;
    return stepAt(lasting, at) ?? WELL;
  };

  const edges = [...seen, ...moments, ...recorded].map(({ from }) => from).concat(recorded.map(({ to }) => to));
  const times = inOrder(edges).filter((at) => at >= first.from && at <= presentSince);
  return withoutRepeats(
    times.map((from) => ({ from: from as Instant, standing: standingAt(from) })),
    seen,
  );
};
