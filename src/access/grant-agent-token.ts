import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { AgentTokensStore } from './agent-tokens.store.ts';
import type { AgentToken } from './agent-token.entity.ts';
import type { MintedToken } from './token-text.ts';

@Injectable()
export class GrantAgentToken {
  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * Activates a token that is already installed on the node, and ends the previous one.
   * @param before the node's token when the work began, or null
   * @throws Error when the node was given another token in the meantime; that one stays valid
   */
  async run(
    actor: Actor,
    node: Pick<AgentToken, 'nodeId' | 'clusterId' | 'customerId'>,
    { id, hash }: MintedToken,
    before: AgentToken | null,
  ): Promise<void> {
    await this.database.write(async (tx) => {
      const current = await this.tokens.ofNode(tx, EVERYTHING, node.nodeId);
      if (current?.id !== before?.id) throw new Error(`node ${node.nodeId} was given another token in the meantime`);
      if (current) await this.tokens.delete(tx, current.id);
      const { nodeId, clusterId, customerId } = node;
      await this.tokens.insert(tx, {
        id,
        nodeId,
        clusterId,
        customerId,
        secretHash: hash,
        sequence: 0,
        reportedAt: null,
        isSuspended: false,
        createdAt: this.clock.now(),
      });
      await this.audit.record(tx, actor, customerId, {
        kind: 'agent-token.created',
        data: { tokenId: id, clusterId, nodeId },
      });
    });
  }
}
