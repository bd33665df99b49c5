import { Injectable } from '@nestjs/common';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { Database } from '../../platform/database/database.ts';
import { ReadJournals } from '../read/read-journals.ts';
import { ReadVotes } from '../read/read-votes.ts';
import { ReadingSessions } from '../read/reading-sessions.ts';
import { VotesStore } from '../store/votes.store.ts';

/** A host that could not be reached this many times in a row is skipped every other time. */
const MAX_FAILURES = 2;

/**
 * Decides which hosts to skip in a regular check. A host that drops packets costs ten seconds each time, so it is checked half as often.
 * It must not be checked less often than that: otherwise the result "unreachable" would expire between two checks (`FreshnessLimits`).
 */
export class UnreachableHosts {
  private readonly failed = new Map<string, { failures: number; skipNext: boolean }>();

  /** @returns false if this check is to be skipped; the next one then is not */
  isDue(hostId: string): boolean {
    const host = this.failed.get(hostId);
    if (!host?.skipNext) return true;
    host.skipNext = false;
    return false;
  }

  /** Records the outcome of a check. */
  record(hostId: string, wasReached: boolean): void {
    const failures = (this.failed.get(hostId)?.failures ?? 0) + 1;
    if (wasReached) this.failed.delete(hostId);
    else this.failed.set(hostId, { failures, skipNext: failures >= MAX_FAILURES });
  }
}

/** Reads the nodes of an onboarded cluster and their journals, and reads them again if the result needs to be confirmed. */
@Injectable()
export class CheckNodes {
  private readonly unreachable = new UnreachableHosts();

  constructor(
    private readonly database: Database,
    private readonly sessions: ReadingSessions,
    private readonly votes: ReadVotes,
    private readonly journals: ReadJournals,
    private readonly states: VotesStore,
  ) {}

  async run(cluster: ClusterWithNodes, isRegular: boolean, checkArbiter: () => Promise<void>): Promise<void> {
    const nodes = cluster.nodes.filter((node) => !isRegular || this.unreachable.isDue(node.id));
    let answered = await this.votes.ofNodes(cluster, nodes);
    const answering = answered.map(({ node }) => node);
    for (const node of nodes) this.unreachable.record(node.id, answering.includes(node));
    if ((await this.states.awaitingSecondReading(this.database.read, [cluster.id])).length > 0) {
      await checkArbiter();
      // Waiting for a node that did not answer would only delay the alert about a split brain.
      answered = await this.votes.ofNodes(cluster, answering);
    }
    await this.journals.run(cluster, answered);
    await this.sessions.release(nodes);
  }

  forget(clusterId: string): void {
    this.journals.forget(clusterId);
  }
}
