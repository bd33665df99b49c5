import { reasonsOf, type ClusterEvent } from '../../votes/rules/events/event.ts';
import type { ReportFrame, Table } from './document.ts';
import { tableOf, clusterFields, type NamedCluster } from './tables.ts';
import type { Words } from './words/words.ts';
import type { Worst } from './worst.ts';

/** With the interruptions, more would not fit in the largest file. */
export const MAX_LISTED_EVENTS = 20_000;

type Shown = 'kind' | 'address' | 'nodeName' | 'cause' | 'from' | 'fromLatest' | 'to' | 'savedByVote' | 'reasons';

export type EventInReport = NamedCluster & Pick<ClusterEvent, Shown>;

export const eventsTable = (
  events: Worst<EventInReport>,
  frame: Pick<ReportFrame, 'customer'>,
  words: Words,
): Table => {
  const { yes, no, availability: says } = words;
  const head = { key: 'events', title: says.events, about: says.eventsAbout, empty: says.noEvents };
  const rows = events.items().sort((a, b) => a.from - b.from);
  return tableOf(head, rows, words, (field) => [
    ...clusterFields(frame, words),
    field('kind', 'word', ({ kind }) => kind, { names: says.eventKinds, width: 18 }),
    field('node', 'text', ({ nodeName, address }) => nodeName ?? address, { width: 16 }),
    field('cause', 'word', ({ cause }) => cause, { names: says.downCauses, width: 18 }),
    field('from', 'time', ({ from }) => from, { width: 20 }),
    field('fromLatest', 'time', ({ fromLatest }) => fromLatest, { width: 20 }),
    field('to', 'time', ({ to }) => to, { width: 20 }),
    field('length', 'duration', ({ from, fromLatest, to }) => (to === null ? null : to - (fromLatest ?? from))),
    field('savedByVote', 'word', ({ savedByVote }) => (savedByVote ? 'yes' : 'no'), { names: { yes, no } }),
    field('reason', 'word', (event) => reasonsOf([event])[0] ?? null, { names: says.voteReasons, width: 18 }),
  ]);
};
