import { hasLostGuests } from '../../guests/rules/recovery.ts';
import type { KnownLock } from '../../inventory/reboot-locks/rules/known-lock.ts';
import { instant, type Period } from '../../kernel/time.ts';
import { reasonsOf, type ClusterEvent } from '../../votes/rules/events/event.ts';
import { overlap, spanOf } from '../../votes/rules/events/spans.ts';
import type { Interruption } from '../../votes/rules/interruptions.ts';
import { isAllowedBy } from '../../votes/rules/lock-absence.ts';

/** Whether nothing has happened but what these locks had allowed. Another window may excuse more, which then is told as maintenance. */
export const isOnlyUpdate = (interruption: Interruption, locks: readonly KnownLock[]): boolean => {
  const { inMaintenance, uncheckedMs, events } = interruption;
  const own = locks.filter((lock) => overlap(spanOf({ from: lock.createdAt, to: lock.endedAt }), spanOf(interruption)));
  // A node that has booted asks for the vote some seconds later.
  const isExpected = (event: ClusterEvent): boolean =>
    event.kind === 'no_vote'
      ? reasonsOf([event]).every((reason) => reason === 'device_stopped')
      : own.some((lock) => isAllowedBy(lock, event)) && !hasLostGuests(event, []);
  return own.length > 0 && inMaintenance && uncheckedMs === 0 && events.every(isExpected);
};

export interface UpdatedNode {
  readonly clusterId: string;
  readonly cluster: string;
  readonly customer: string;
  readonly nodeName: string;
}

/** The servers that were updated in a period. For their owner, that is no interruption. */
export class Updates {
  /** By their ids. */
  readonly nodes = new Map<string, UpdatedNode>();
  /** From the end of the first to the end of the last; null if there was none. */
  period: Period | null = null;
  wasNodeAway = false;
  wasVoteNeeded = false;

  add(
    { nodeId, nodeName, clusterId }: Pick<KnownLock, 'nodeId' | 'nodeName' | 'clusterId'>,
    named: Pick<UpdatedNode, 'cluster' | 'customer'>,
    at: number,
  ): void {
    this.nodes.set(nodeId, { ...named, clusterId, nodeName });
    const { from = at, to = at } = this.period ?? {};
    this.period = { from: instant(Math.min(from, at)), to: instant(Math.max(to, at)) };
  }

  addAbsence({ events }: Interruption): void {
    this.wasNodeAway ||= events.some(({ kind }) => kind === 'node_down');
    this.wasVoteNeeded ||= events.some(({ savedByVote }) => savedByVote);
  }
}
