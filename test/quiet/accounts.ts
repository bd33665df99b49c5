import type { AnsweredEvent, Answers, ListedEvent, Timed, Transition } from './answers.ts';
import type { EventKind, Span } from './truth.ts';

/* Umpire tells the past in several places. Each becomes a list of events here, so that one comparison fits all. */

/** `to` is Infinity if it is said to last. */
export interface RecordedEvent extends Span {
  readonly kind: EventKind;
  readonly node?: string | undefined;
  /** If only bounds are given, the later one. */
  readonly fromLatest?: number | undefined;
  readonly cause?: string | undefined;
  readonly savedByVote?: boolean | undefined;
}

export interface Account {
  readonly source: string;
  /** It must have every event of these kinds. */
  readonly kinds: readonly EventKind[];
  readonly events: readonly RecordedEvent[];
}

const KINDS: readonly EventKind[] = ['no_quorum', 'node_down', 'no_vote'];

const timesOf = ({ from, to }: Timed): Span => ({
  from: Date.parse(from),
  to: to === null ? Infinity : Date.parse(to),
});

/** `unchecked` claims nothing. Whatever it hides is missed. */
export const recordedEventsOf = (events: readonly AnsweredEvent[] = []): RecordedEvent[] =>
  events
    .filter(({ kind }) => kind !== 'unchecked')
    .map((event) => ({
      kind: event.kind as EventKind,
      ...timesOf(event),
      node: event.nodeName ?? undefined,
      fromLatest: event.fromLatest ? Date.parse(event.fromLatest) : undefined,
      cause: event.cause ?? undefined,
      savedByVote: event.savedByVote ?? undefined,
    }));

/** Unknown time neither begins an event nor extends one, and does not split one either. */
const eventsInHistory = (
  newestFirst: readonly Transition[],
  kind: EventKind,
  holds: (transition: Transition) => boolean,
): RecordedEvent[] => {
  const transitions = newestFirst.toReversed();
  const events: RecordedEvent[] = [];
  let continues = false;
  for (const [index, transition] of transitions.entries()) {
    if (transition.presence === 'unknown') continue;
    if (holds(transition)) {
      const { from, to } = timesOf({ from: transition.at, to: transitions[index + 1]?.at ?? null });
      const earlier = continues ? events.pop() : undefined;
      events.push({ kind, from: earlier?.from ?? from, to });
    }
    continues = holds(transition);
  }
  return events;
};

const interruptionsIn = (rows: readonly Timed[]): RecordedEvent[] =>
  rows.map((row) => ({ kind: 'interruption', ...timesOf(row) }));

const accountsOfVotes = ({ voteHistory, outages, nodes, availability, availabilityReport }: Answers): Account[] => [
  {
    source: 'vote-history',
    kinds: ['no_quorum', 'interruption'],
    events: [
      ...eventsInHistory(voteHistory, 'no_quorum', ({ to }) => to === 'lost'),
      ...eventsInHistory(voteHistory, 'interruption', ({ presence }) => presence !== 'present'),
    ],
  },
  {
    source: 'outages',
    kinds: ['node_down'],
    events: outages.map((outage) => ({
      kind: 'node_down',
      ...timesOf(outage),
      node: nodes.find(({ address }) => address === outage.address)?.name,
    })),
  },
  {
    source: 'availability',
    kinds: ['interruption'],
    events: interruptionsIn(availability.incidents.filter(({ presence }) => presence !== 'unknown')),
  },
  {
    source: 'availability report',
    kinds: ['interruption'],
    events: interruptionsIn((availabilityReport.tables.interruptions ?? []).filter(({ worst }) => worst !== 'unknown')),
  },
];

const asAnswered = ({ node, savedByVote, ...row }: ListedEvent): AnsweredEvent => ({
  ...row,
  nodeName: node,
  savedByVote: savedByVote === 'yes',
});

const accountsOfEvents = ({ events, history, summaryReport, availabilityReport }: Answers): Account[] => [
  { source: 'cluster-events', kinds: KINDS, events: recordedEventsOf(events) },
  { source: 'umpire history', kinds: KINDS, events: recordedEventsOf(history.events) },
  { source: 'summary report', kinds: KINDS, events: recordedEventsOf(summaryReport.tables.events?.map(asAnswered)) },
  {
    source: 'availability report',
    kinds: KINDS,
    events: recordedEventsOf(availabilityReport.tables.events?.map(asAnswered)),
  },
];

export const accountsOf = (answers: Answers): Account[] =>
  [...accountsOfEvents(answers), ...accountsOfVotes(answers)].map((account) => ({
    ...account,
    events: account.events
      .filter(({ from, to }) => to > answers.from && from < answers.to)
      .toSorted((a, b) => a.from - b.from),
  }));
