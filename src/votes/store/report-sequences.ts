import { Injectable } from '@nestjs/common';
import { AgentTokensStore } from '../../access/agent-tokens.store.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';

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

/** Records the sequence number of each report before the report is processed. */
@Injectable()
export class ReportSequences {
  private waiting: Waiting[] = [];

  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
    private readonly clock: Clock,
  ) {}

  /**
   * @returns false if the token no longer exists, or if this report or a later one was already accepted. Resolves once the number is durable.
   * @throws whatever the database throws; then none of the numbers in the batch is recorded
   */
  accept(tokenId: string, sequence: number): Promise<boolean> {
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
}
