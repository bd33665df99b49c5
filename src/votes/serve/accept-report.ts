import { Injectable } from '@nestjs/common';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { AgentTokensStore } from '../../access/agent-tokens.store.ts';
import { AuthenticateAgent } from '../../access/authenticate-agent.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import type { Agent } from '../../kernel/agent.ts';
import { notFound, unauthenticated } from '../../kernel/refusal.ts';
import { onlyCustomer } from '../../kernel/scope.ts';
import { Clock, MINUTE_MS, parseInstant, type Instant } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import { ProcessReadings } from '../evaluate/process-readings.ts';
import type { AgentReport } from './reports.schema.ts';
import { WatchVotes } from '../watch/watch-votes.ts';

/** Findings only use the address to name the node, so it does not matter if a changed address shows up this late. */
const ADDRESS_CACHED_MS = 10 * MINUTE_MS;

/**
 * Reports that arrive within this time share one transaction. Otherwise each would need its own commit and so two disk waits, and a few
 * hundred reports a second would block the event loop. Agents tolerate the delay.
 */
const BATCH_MS = 50;

interface Waiting {
  readonly tokenId: string;
  readonly sequence: number;
  readonly resolve: (isNew: boolean) => void;
  readonly reject: (reason: unknown) => void;
}

/** Accepts the reports of the agents on nodes, each of them once, and updates the vote state. */
@Injectable()
export class AcceptReport {
  private readonly addresses = new Map<string, { readonly address: string; readonly at: Instant }>();
  private waiting: Waiting[] = [];
  private readonly count: (outcome: 'taken' | 'replayed', by?: number) => void;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly tokens: AgentTokensStore,
    private readonly agents: AuthenticateAgent,
    private readonly readings: ProcessReadings,
    private readonly evaluated: EvaluatedClusters,
    private readonly watch: WatchVotes,
    metrics: Metrics,
    private readonly clock: Clock,
  ) {
    const counter = metrics.counter({
      name: 'umpire_reports_total',
      help: 'Reports from agents on nodes. "replayed": repeated or older than one already accepted, and therefore ignored.',
      labelNames: ['outcome'],
    });
    this.count = (outcome, by = 1) => counter.inc({ outcome }, by);
    this.count('taken', 0);
    this.count('replayed', 0);
  }

  /**
   * Ignores a report that was already accepted, or that arrives after a newer one. If the cluster is unhealthy, the service also
   * reads its nodes itself: a report alone neither confirms a fault nor clears it.
   * @throws `notFound` if the cluster is not the agent's; `token_invalid` if the token was revoked; `token_suspended`
   */
  async run(agent: Agent, clusterId: string, report: AgentReport): Promise<void> {
    if (agent.clusterId !== clusterId) throw notFound('cluster');
    // The number is recorded first, because that also checks whether the token is still valid. If the process dies after it, the agent
    // gets no answer and sends a new report.
    if (!(await this.recordSequence(agent.tokenId, report.sequence))) return this.ignore(agent);
    this.count('taken');
    await this.store(agent, report);
    if (this.evaluated.claimCheck(clusterId)) await this.watch.nodesNow(clusterId);
  }

  /**
   * Records the sequence number of a report.
   * @returns false if the token no longer exists, or if this report or a later one was already accepted. Resolves once the number is durable.
   * @throws whatever the database throws; then none of the numbers in the batch is recorded
   */
  private recordSequence(tokenId: string, sequence: number): Promise<boolean> {
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    this.waiting.push({ tokenId, sequence, resolve, reject });
    if (this.waiting.length === 1) setTimeout(() => void this.recordAll(), BATCH_MS);
    return promise;
  }

  private async recordAll(): Promise<void> {
    // A fixed order, so that two processes recording reports of the same agents cannot deadlock.
    const batch = this.waiting.toSorted((a, b) => (a.tokenId < b.tokenId ? -1 : a.tokenId > b.tokenId ? 1 : 0));
    this.waiting = [];
    const at = this.clock.now();
    try {
      const results = await this.database.write(async (tx) => {
        const accepted: boolean[] = [];
        for (const { tokenId, sequence } of batch) accepted.push(await this.tokens.advance(tx, tokenId, sequence, at));
        return accepted;
      });
      batch.forEach(({ resolve }, index) => resolve(results[index] ?? false));
    } catch (reason) {
      for (const { reject } of batch) reject(reason);
    }
  }

  private async store(agent: Agent, { sequence, sentAt, tools }: AgentReport): Promise<void> {
    const address = await this.addressOf(agent);
    const { nodeId, clusterId, customerId } = agent;
    const at = this.clock.now();
    const report = { sequence, clockOffsetMs: (parseInstant(sentAt) ?? at) - at };
    const source = { kind: 'push', nodeId, clusterId, customerId, address } as const;
    await this.readings.run([{ source, at, raw: { tools, report } }]);
  }

  private async addressOf({ nodeId, clusterId, customerId }: Agent): Promise<string> {
    const cached = this.addresses.get(nodeId);
    if (cached && !hasElapsed(cached.at, ADDRESS_CACHED_MS, this.clock.now())) return cached.address;
    this.addresses.delete(nodeId);
    const cluster = await this.clusters.find(this.database.read, onlyCustomer(customerId), clusterId);
    const address = cluster?.nodes.find(({ id }) => id === nodeId)?.address;
    if (address === undefined) throw notFound('cluster');
    this.addresses.set(nodeId, { address, at: this.clock.now() });
    return address;
  }

  private async ignore(agent: Agent): Promise<void> {
    const token = await this.tokens.find(this.database.read, onlyCustomer(agent.customerId), agent.tokenId);
    if (token?.isSuspended) throw unauthenticated('token_suspended');
    if (token) return this.count('replayed');
    this.agents.forget(agent);
    throw unauthenticated('token_invalid', { reason: 'agent-revoked' });
  }
}
