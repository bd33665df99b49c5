import { Injectable } from '@nestjs/common';
import { AgentTokensStore } from '../access/agent-tokens.store.ts';
import { RefuseSubjects } from '../access/refuse-subjects.ts';
import { RevokeAgentTokens } from '../access/revoke-agent-tokens.ts';
import { SessionsStore } from '../access/sessions/sessions.store.ts';
import { TokensStore } from '../access/tokens.store.ts';
import { Tokens } from '../access/tokens.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Transaction } from '../platform/database/database.ts';
import type { LaterAccess } from './restores.store.ts';
import { SuspensionsStore } from './suspensions.store.ts';

/** Ends again the access that was ended after the backup, and suspends the tokens if that is not fully known (invariant 43). */
@Injectable()
export class ApplyLaterAccess {
  constructor(
    private readonly tokens: Tokens,
    private readonly tokenStore: TokensStore,
    private readonly agents: AgentTokensStore,
    private readonly revokeAgents: RevokeAgentTokens,
    private readonly subjects: RefuseSubjects,
    private readonly sessions: SessionsStore,
    private readonly suspensions: SuspensionsStore,
    private readonly audit: AuditStore,
  ) {}

  /** Erasures follow in `reports/erasure/erase-customer.ts`. @param later null if nothing is known */
  async run(tx: Transaction, later: LaterAccess | null): Promise<void> {
    await this.sessions.deleteAll(tx);
    if (later) await this.applyToTokens(tx, later);
    for (const { id, tokenId, issuer, subject, reason, version, createdAt } of later?.blocked ?? [])
      await this.subjects.block(tx, THE_SERVICE, { id, tokenId, issuer, subject, reason, version, createdAt });
    if (!later?.isComplete) return this.suspensions.suspendTokens(tx);
    await this.applyToAgents(tx, later);
    await this.applyToStatusPages(tx, later);
    const suspended = [...later.tokens, ...later.agents].filter(({ isSuspended }) => isSuspended);
    await this.suspensions.suspendTokens(
      tx,
      suspended.map(({ id }) => id),
    );
  }

  private async applyToTokens(tx: Transaction, { tokens, revokedIds, isComplete }: LaterAccess): Promise<void> {
    const revoked = new Set(revokedIds);
    const laterOnes = new Map(tokens.map((token) => [token.id, token]));
    for (const token of await this.tokenStore.all(tx)) {
      const later = laterOnes.get(token.id);
      if (revoked.has(token.id) || (isComplete && !later)) await this.tokens.end(tx, THE_SERVICE, token);
      else if (later && later.version > token.version)
        await this.tokens.replace(tx, THE_SERVICE, token, { ...token, ...later });
    }
  }

  private async applyToAgents(tx: Transaction, { agents }: LaterAccess): Promise<void> {
    const valid = new Set(agents.map(({ id }) => id));
    for (const { id, nodeId } of await this.agents.all(tx))
      if (!valid.has(id)) await this.revokeAgents.ofNode(tx, THE_SERVICE, nodeId);
  }

  private async applyToStatusPages(tx: Transaction, { statusPages }: LaterAccess): Promise<void> {
    const keys = new Map(statusPages.map(({ customerId, keyHash }) => [customerId, keyHash]));
    for (const { keyHash, ...data } of await this.suspensions.statusPages(tx)) {
      const later = keys.get(data.customerId) ?? null;
      if (later === keyHash) continue;
      await this.suspensions.replaceStatusKey(tx, data.customerId, later);
      const kind = later === null ? 'status-page.withdrawn' : 'status-page.shared';
      await this.audit.record(tx, THE_SERVICE, data.customerId, { kind, data });
    }
  }
}
