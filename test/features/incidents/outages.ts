import { plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import type { EventDraft } from '../../../src/votes/rules/events/event.ts';
import { ClusterEventsStore } from '../../../src/votes/store/events/cluster-events.store.ts';
import type { AlertsApp } from '../alerts/alerts-app.ts';

/** An event as the journals show it, with its times in seconds. */
export interface Logged extends Partial<Omit<EventDraft, 'from' | 'fromLatest' | 'to'>> {
  readonly from: number;
  readonly fromLatest?: number;
  readonly to: number | null;
}

export const noQuorum = (from: number, to: number): Logged => ({ kind: 'no_quorum', from, to });
export const noVote = (from: number, to: number): Logged => ({ kind: 'no_vote', from, to });
export const crash = (node: number, from: number, to: number | null): Logged => ({
  kind: 'node_down',
  address: `duo-${node}.example`,
  cause: 'crashed',
  from,
  to,
});

/** Replaces the events of a cluster that were there, as a reading of the journals does. */
export const learn = async (
  app: AlertsApp,
  begun: Instant,
  logged: readonly Logged[],
  clusterId = app.clusterId,
): Promise<void> => {
  const store = app.umpire.app.get(ClusterEventsStore, { strict: false });
  const at = (second: number | null = null): Instant | null =>
    second === null ? null : plus(begun, second * SECOND_MS);
  const before = await store.since(app.database.read, clusterId, begun);
  const after = logged.map(({ from, fromLatest, to, ...rest }): EventDraft => {
    const usual = { kind: 'no_quorum', address: null, nodeName: null, cause: null, savedByVote: false } as const;
    const times = { from: at(from) ?? begun, fromLatest: at(fromLatest), to: at(to) };
    const event = { ...usual, source: 'journal' as const, ...rest, ...times };
    const same = before.find(
      (one) => one.kind === event.kind && one.address === event.address && one.from === event.from,
    );
    return { ...event, id: same?.id };
  });
  const cluster = { id: clusterId, customerId: app.customerId };
  await app.database.write((tx) => store.revise(tx, [{ cluster, before, after }], app.clock.now()));
};
