import { Injectable } from '@nestjs/common';
import { hashToken, matchesTokenHash } from '../platform/crypto/token-hash.ts';
import { Database } from '../platform/database/database.ts';
import type { Agent } from '../kernel/agent.ts';
import type { Refused } from '../kernel/refusal.ts';
import { AgentTokensStore } from './agent-tokens.store.ts';

/** More agents than one installation supports. Beyond that, the cache is cleared. */
const CACHED = 50_000;

export const refusedAgent = ({ tokenId, customerId }: Agent): Refused => ({ tokenId, customerId, name: 'agent' });

/**
 * Finds the agent that a token belongs to. This never changes, so it is cached. Whether the token is still valid is checked by
 * `AgentTokensStore.advance`, in the transaction of the report, so revoking it takes effect at once in every process.
 */
@Injectable()
export class AuthenticateAgent {
  private readonly known = new Map<string, Agent>();

  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
  ) {}

  /** @returns null if it is not the token of an agent */
  async run(shown: string): Promise<Agent | null> {
    const hash = hashToken(shown);
    return this.known.get(hash) ?? (await this.find(shown, hash));
  }

  /** Called when the token was refused: it is looked up again next time. */
  forget({ tokenId }: Agent): void {
    for (const [hash, agent] of this.known) if (agent.tokenId === tokenId) this.known.delete(hash);
  }

  private async find(shown: string, hash: string): Promise<Agent | null> {
    const token = await this.tokens.findByHash(this.database.read, hash);
    if (!token || !matchesTokenHash(shown, token.secretHash)) return null;
    const { id: tokenId, nodeId, clusterId, customerId } = token;
    const agent = { tokenId, nodeId, clusterId, customerId };
    if (this.known.size >= CACHED) this.known.clear();
    this.known.set(hash, agent);
    return agent;
  }
}
