import { KEYS, type Cause } from '../../diagnosis/rules/cause.ts';
import { instant, SECOND_MS, type Instant, type Period } from '../../kernel/time.ts';
import type { ClusterEvent } from '../../votes/rules/events/event.ts';
import { overlap } from '../../votes/rules/events/spans.ts';

/** A loss of quorum or a crash that is over. */
export interface PastEvent extends Pick<ClusterEvent, 'id' | 'from' | 'fromLatest'> {
  readonly to: Instant;
  /** The name of the node that crashed; null if the cluster had no quorum. */
  readonly node: string | null;
}

/** Events of one cluster that overlap, and so are reported together. */
export interface Outage {
  readonly clusterId: string;
  readonly clusterName: string;
  /** Oldest first. */
  readonly events: readonly [PastEvent, ...PastEvent[]];
}

/** Whether the incident is nothing but the report of an outage. */
export const isAboutOutage = ({ key }: { readonly key: string }): boolean => key.startsWith(KEYS.outage(''));

export const nodeOf = ({ nodeName, address }: ClusterEvent): string | null => nodeName ?? address;

/** A loss of quorum that a check has seen has had its alert. The same goes for all events from before the journals were read. */
export const pastEventsIn = (events: readonly ClusterEvent[]): PastEvent[] =>
  events.flatMap((event) => {
    const { id, kind, cause, source, from, fromLatest, to } = event;
    const counts = kind === 'no_quorum' ? source === 'journal' : cause === 'crashed';
    return counts && to !== null ? { id, from, fromLatest, to, node: nodeOf(event) } : [];
  });

/** It ends where Umpire has lost sight of the cluster, or has found it stopped. It may then still last. */
export const hasUnseenEnd = ({ to }: PastEvent, around: readonly ClusterEvent[], toldUntil: number): boolean =>
  to === toldUntil ||
  around.some(
    ({ kind, source, from }) =>
      kind !== 'no_vote' && kind !== 'node_down' && source === 'check' && Math.abs(from - to) <= SECOND_MS,
  );

/** @param events oldest first */
export const groupOverlapping = (events: readonly PastEvent[]): Outage['events'][] => {
  const groups: [PastEvent, ...PastEvent[]][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if (last?.some((other) => overlap(other, event))) last.push(event);
    else groups.push([event]);
  }
  return groups;
};

export const periodOf = (events: readonly Period[]): Period => ({
  from: instant(Math.min(...events.map(({ from }) => from))),
  to: instant(Math.max(...events.map(({ to }) => to))),
});

/** By when the first of them had certainly begun; null if that is the same second as their earliest start. */
export const latestStartOf = (outages: readonly Outage[]): Instant | null => {
  const events = outages.flatMap((outage) => outage.events);
  const latest = Math.min(...events.map(({ from, fromLatest }) => fromLatest ?? from));
  return latest - periodOf(events).from < SECOND_MS ? null : instant(latest);
};

/** The loss of quorum comes first. @param namesCluster for an incident that has several */
export const causesOf = ({ clusterName, events }: Outage, key: string, namesCluster = false): Cause[] =>
  events
    .toSorted((a, b) => Number(a.node !== null) - Number(b.node !== null))
    .map(({ node, from, fromLatest, to }) => ({
      code: node === null ? 'had_no_quorum' : 'node_had_crashed',
      key,
      culprits: node === null ? [] : [node],
      subject: clusterName,
      isAboutArbiter: false,
      action: null,
      detail: namesCluster ? clusterName : '',
      lasted: { shortestMs: to - (fromLatest ?? from), longestMs: to - from },
    }));
