import { Injectable } from '@nestjs/common';
import { answer } from '../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { journalIn, uptimeIn, type JournalBoot } from '../../corosync/tools/journal.ts';
import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { Clock, SECOND_MS, type Instant, type Period } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { CorrectRecord } from '../evaluate/correct-record.ts';
import { sourcesOf } from '../evaluate/evaluate-votes.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import {
  bootStartOf,
  isWhole,
  statusOf,
  withBootOf,
  type NodeCursor,
  type NodeStatus,
} from '../rules/events/cursor.ts';
import type { NodeAccount } from '../rules/events/node-states.ts';
import type { JournalCursor } from '../store/events/journal-cursor.entity.ts';
import { JournalCursorsStore } from '../store/events/journal-cursors.store.ts';
import { NewestViews } from '../store/newest-views.ts';
import { nodeSource } from '../store/source.ts';
import { VotesStore } from '../store/votes.store.ts';
import { ReadingSessions } from './reading-sessions.ts';
import { nullIfFailed } from './null-if-failed.ts';

/** The nodes of the cluster are not read again before that. */
const READ_MS = 10 * SECOND_MS;
/** Then the node counts as having no journal, so that it is not asked for ever. That cannot be undone, so chance must not suffice. */
const MOST_FAILURES = 5;

/** A node that has answered a reading. */
export interface Answered extends Period {
  readonly node: Node;
  /** What the section `boot` printed. The script of an earlier version, which a restricted node may still run, has none. */
  readonly boot: string | undefined;
}

/** What the nodes and the state of a cluster were like in one round. */
interface Round {
  readonly marks: string;
  /** By the id of the boot. */
  readonly bootStarts: Readonly<Record<string, number>>;
  /** In how many such rounds in a row a journal could not be read. */
  readonly failures?: number;
  /** What each node has last told of the time since the cursor. It stays true if the node goes silent. */
  readonly told?: { readonly since: Instant; readonly accounts: Map<string, NodeAccount> };
}

/** What nodes have told also covers the time in which they have shown no change. */
const extend = (accounts: Map<string, NodeAccount> | undefined, statuses: ReadonlyMap<string, NodeStatus>): void => {
  for (const [id, account] of accounts ?? [])
    accounts?.set(id, { ...account, status: statuses.get(id) ?? account.status });
};

/** Asks the nodes what has happened, if a reading shows that something has. A healthy node is never asked. */
@Injectable()
export class ReadJournals {
  /** By the id of the cluster. */
  private readonly lastRounds = new Map<string, Round>();

  constructor(
    private readonly database: Database,
    private readonly sessions: ReadingSessions,
    private readonly views: NewestViews,
    private readonly votes: VotesStore,
    private readonly cursors: JournalCursorsStore,
    private readonly evaluated: EvaluatedClusters,
    private readonly correct: CorrectRecord,
    private readonly clock: Clock,
  ) {}

  /** Call it after each round of readings of a cluster's nodes. */
  async run(cluster: ClusterWithNodes, answered: readonly Answered[]): Promise<void> {
    const at = this.clock.now();
    const statuses = await this.statusesOf(answered);
    if (statuses.size === 0) return;
    const last = this.lastRounds.get(cluster.id);
    const round = this.roundOf(cluster.id, statuses, last);
    if (round.marks === last?.marks && !last.failures) return extend(last.told?.accounts, statuses);
    const failures = 1 + (round.marks === last?.marks ? (last.failures ?? 0) : 0);
    const givesUp = failures === MOST_FAILURES;
    const cursor = await this.cursorOf(cluster, at);
    const accounts = new Map<string, NodeAccount>();
    await Promise.all(
      cluster.nodes.map(async (node) => {
        const [own, status] = [cursor?.nodes[node.id], statuses.get(node.id)];
        if (!cursor || !own || !status) return;
        const boots = status.mark === own.mark ? [] : ((await this.read(node, own)) ?? (givesUp ? [] : null));
        const hasBooted = status.bootId !== own.bootId;
        const readAt = hasBooted ? await this.votes.answerTimes(this.database.read, node.id, cursor.at) : [];
        if (boots) accounts.set(node.id, { cursor: withBootOf(own, status), status, boots, readAt });
      }),
    );
    const hasFailed = cursor !== null && accounts.size < statuses.size;
    const earlierAccounts = last?.told?.since === cursor?.at ? last?.told?.accounts : undefined;
    const qnetdStartedAt = (await this.views.of(sourcesOf(cluster).instance))?.content.startedAt;
    const answers = { cluster, cursor, statuses, accounts, earlierAccounts, qnetdStartedAt, at };
    const hasMoved = await this.correct.run(answers, this.clock.now());
    // The first readings may be here before the first state, and a healthy cluster shows no change afterwards.
    if (!cursor && !hasMoved && [...statuses.values()].every((one) => isWhole(one, cluster.nodes.length)))
      return this.forget(cluster.id);
    const told = cursor &&
      !hasMoved && { since: cursor.at, accounts: new Map([...(earlierAccounts ?? []), ...accounts]) };
    this.lastRounds.set(cluster.id, { ...round, failures: hasFailed ? failures : 0, ...(told && { told }) });
  }

  forget(clusterId: string): void {
    this.lastRounds.delete(clusterId);
  }

  /** Leaves out a machine that is not the registered node. */
  private async statusesOf(answered: readonly Answered[]): Promise<Map<string, NodeStatus>> {
    const statuses = new Map<string, NodeStatus>();
    for (const { node, boot, from, to } of answered) {
      const uptime = uptimeIn(boot ?? '');
      const view = uptime && (await this.views.of(nodeSource(node)))?.content;
      if (!uptime || !view || 'unreachable' in view) continue;
      const isAnother = view.quorum.kind === 'known' && view.quorum.value.nodeId !== node.nodeId;
      const status = statusOf({ ...uptime, from, to }, view);
      if (status && !isAnother) statuses.set(node.id, status);
    }
    return statuses;
  }

  private roundOf(clusterId: string, statuses: ReadonlyMap<string, NodeStatus>, last?: Round): Round {
    const known = last?.bootStarts ?? {};
    const all = [...statuses.values()];
    const bootStarts = Object.fromEntries(all.map((one) => [one.bootId, bootStartOf(one, known[one.bootId])]));
    const changedAt = this.evaluated.storedAt(clusterId);
    return { marks: JSON.stringify([changedAt, bootStarts, all.map(({ mark }) => mark)]), bootStarts };
  }

  /** A node that was added would seem to have been absent since the cursor, and one that was removed to have left. */
  private async cursorOf({ id, nodes }: ClusterWithNodes, now: Instant): Promise<JournalCursor | null> {
    const cursor = await this.cursors.find(this.database.read, id);
    const hasSameNodes =
      cursor && Object.keys(cursor.nodes).length === nodes.length && nodes.every((node) => node.id in cursor.nodes);
    return hasSameNodes && cursor.at < now ? cursor : null;
  }

  /** @returns null if the node no longer answers, takes too long, or its gate refuses */
  private async read(node: Node, { bootId, uptimeMs }: NodeCursor): Promise<JournalBoot[] | null> {
    const args = [bootId, String(Math.floor(uptimeMs / SECOND_MS))];
    const reading = this.sessions.to(node).read(SCRIPTS.lookJournal, { args, timeoutMs: READ_MS });
    return reading.then((sections) => journalIn(answer(sections, 'journal') ?? ''), nullIfFailed);
  }
}
