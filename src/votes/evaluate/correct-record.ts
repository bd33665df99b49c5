import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { subjectOf } from '../../inventory/clusters/rules/node-subject.ts';
import { instant, plus, type Instant } from '../../kernel/time.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { quorumNeeded } from '../rules/arithmetic.ts';
import { BRIEF_MS, mayBeCorrected } from '../rules/events/corrected-history.ts';
import { cursorAt, isWhole, type NodeStatus } from '../rules/events/cursor.ts';
import type { EventDraft } from '../rules/events/event.ts';
import { LAG_MS } from '../rules/events/moments.ts';
import type { NodeAccount } from '../rules/events/node-states.ts';
import { reconstruct } from '../rules/events/reconstruct.ts';
import { ClusterEventsStore } from '../store/events/cluster-events.store.ts';
import type { JournalCursor } from '../store/events/journal-cursor.entity.ts';
import { JournalCursorsStore } from '../store/events/journal-cursors.store.ts';
import { VotesStore } from '../store/votes.store.ts';
import { RecordHistory } from './record-history.ts';

/** What the nodes of a cluster have answered in one round. The maps are by the id of the node. */
export interface Answers {
  readonly cluster: ClusterWithNodes;
  /** Null until the cluster has first been seen whole with its present nodes. */
  readonly cursor: JournalCursor | null;
  readonly statuses: ReadonlyMap<string, NodeStatus>;
  /** Without the nodes whose journal could not be read. */
  readonly accounts: ReadonlyMap<string, NodeAccount>;
  /** From earlier rounds with the same cursor. */
  readonly earlierAccounts?: ReadonlyMap<string, NodeAccount> | undefined;
  readonly qnetdStartedAt?: number | undefined;
  /** When the readings had ended. */
  readonly at: Instant;
}

interface Outcome {
  readonly events: readonly EventDraft[];
  readonly hasChanged: boolean;
}

/**
 * Corrects a cluster's events and vote history with the journals of its nodes. While anything is wrong, it does so again and again from
 * the same cursor, so nodes may return in any order. The cursor moves when the cluster is whole again.
 */
@Injectable()
export class CorrectRecord {
  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly events: ClusterEventsStore,
    private readonly cursors: JournalCursorsStore,
    private readonly history: RecordHistory,
  ) {}

  /** @returns whether the cursor has moved */
  run(answers: Answers, now: Instant): Promise<boolean> {
    const { cluster, cursor } = answers;
    return this.database.write(async (tx) => {
      // Keeps evaluations out, and shows whether the cluster is still watched.
      const state = (await this.votes.statesForChange(tx, [cluster.id])).get(cluster.id);
      if (!state) return false;
      const outcome = cursor
        ? await this.correct(tx, answers, cursor.at, state.state === 'ok', now)
        : { events: await this.events.open(tx, [cluster.id]), hasChanged: true };
      const isInDoubt = state.presence === 'unknown' || mayBeCorrected(state.state, state.judgedAt, now);
      const isOver = !isInDoubt && outcome.events.every(({ to }) => to !== null);
      const next = (isOver && movedCursor(answers, outcome.hasChanged)) || withAccounts(answers, outcome.hasChanged);
      if (next && !isDeepStrictEqual(next, cursor)) await this.cursors.put(tx, next);
      return next?.at !== cursor?.at;
    });
  }

  private async correct(
    tx: Transaction,
    answers: Answers,
    since: Instant,
    isOk: boolean,
    now: Instant,
  ): Promise<Outcome> {
    const { cluster, statuses, accounts, earlierAccounts, qnetdStartedAt, at } = answers;
    const before = await this.events.since(tx, cluster.id, plus(since, -LAG_MS));
    const nodes = cluster.nodes.map((node) => ({
      nodeId: node.nodeId ?? 0,
      address: subjectOf(node, cluster.nodes),
      nodeName: node.name,
      account: accounts.get(node.id),
      earlierAccount: earlierAccounts?.get(node.id),
    }));
    const { events: logged, moments } = reconstruct(nodes, { from: since, to: at }, before, qnetdStartedAt);
    const isAllWhole =
      isOk && [...statuses.values()].filter((one) => isWhole(one, nodes.length)).length === nodes.length;
    // Whatever a journal lacks, no event lasts while the cluster is whole. But it may tell of one that has begun since the readings.
    const isOver = ({ from, to }: EventDraft): boolean => isAllWhole && to === null && at - from > BRIEF_MS;
    const events = logged.map((event) => (isOver(event) ? { ...event, to: at } : event));
    const quorum = quorumNeeded({ nodeCount: nodes.length, device: cluster.device, twoNode: false });
    const corrections = { events, moments, nodes, clusterName: cluster.name, quorum };
    await this.events.revise(tx, [{ cluster, before, after: events }], now);
    const isHistoryCorrected = await this.history.correct(tx, cluster.id, since, corrections, now);
    return { events, hasChanged: isHistoryCorrected || before.some(({ to }) => to === null || to > since) };
  }
}

/** @returns null if some node is not whole or has not told its part, or if there was nothing to tell */
const movedCursor = ({ cluster, cursor, statuses, accounts }: Answers, hasChanged: boolean): JournalCursor | null => {
  const whole = [...statuses].filter(
    ([id, status]) => isWhole(status, cluster.nodes.length) && (!cursor || accounts.has(id)),
  );
  const hasNews = hasChanged || whole.some(([id, { mark }]) => mark !== cursor?.nodes[id]?.mark);
  if (whole.length < cluster.nodes.length || !hasNews) return null;
  const nodes = whole.map(([id, status]) => [id, cursorAt(status, cursor?.nodes[id])] as const);
  // On a busy server, a node may have died between its answer and now.
  const at = instant(Math.max(...whole.map(([, { to }]) => to)));
  return { clusterId: cluster.id, customerId: cluster.customerId, at, nodes: Object.fromEntries(nodes) };
};

/** Adds the boots that the nodes have shown, and how far each journal has been read. */
const withAccounts = (
  { cursor, accounts, earlierAccounts, at }: Answers,
  hasChanged: boolean,
): JournalCursor | null => {
  const nodes = Object.entries(cursor?.nodes ?? {}).map(([id, stored]) => {
    const own = accounts.get(id)?.cursor ?? stored;
    const toldUntil = accounts.has(id) ? at : earlierAccounts?.get(id)?.status.to;
    return [id, hasChanged ? { ...own, toldUntil: toldUntil ?? 0 } : own] as const;
  });
  return cursor && { ...cursor, nodes: Object.fromEntries(nodes) };
};
