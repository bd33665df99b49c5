import { Injectable } from '@nestjs/common';
import { AgentTokensStore } from '../access/agent-tokens.store.ts';
import type { Token } from '../access/token.entity.ts';
import { TokensStore } from '../access/tokens.store.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { PermitsStore } from '../inventory/permits/permits.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { Database, type Session, type Transaction } from '../platform/database/database.ts';
import { RestoresStore, type Restore } from './restores.store.ts';
import { kindsThatAre } from './rules/access.ts';
import { adoptedDetail } from './rules/differences.ts';
import { SuspensionsStore, type Suspended } from './suspensions.store.ts';

/** With a cluster, it is that of an agent. */
type SuspendedToken = Pick<Token, 'id' | 'name' | 'scopes' | 'customerId'> & { readonly clusterId: string | null };

/** Suspends the access that a restore may have brought back, or names it, as `rules/access.ts` says (invariant 43). */
@Injectable()
export class RestoredAccess {
  constructor(
    private readonly database: Database,
    private readonly suspensions: SuspensionsStore,
    private readonly tokens: TokensStore,
    private readonly agents: AgentTokensStore,
    private readonly customers: CustomersStore,
    private readonly permits: PermitsStore,
    private readonly restores: RestoresStore,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** The tunnels of nodes stay, because the comparison reads through them. */
  async suspendUnused(tx: Transaction): Promise<void> {
    await this.suspensions.suspendInvitations(tx);
    await this.suspensions.suspendTunnels(tx, 'unused');
  }

  /** Only the comparison knows whether a cluster that was registered for its plan has got its vote since. */
  async suspendWaiting(tx: Transaction): Promise<Finding[]> {
    await this.suspensions.suspendTunnels(tx, 'waiting');
    const what = `The ${kindsThatAre('suspended').join(' and ')} are suspended. See "umpire invitations keep".`;
    const notes = [
      ...((await this.suspended(tx)).length > 0 ? [what] : []),
      ...((await this.suspendedTokens(tx)).length > 0 ? ['Tokens are suspended. See "umpire tokens keep".'] : []),
    ];
    return notes.map((note) => adoptedDetail('routine', 'service', note));
  }

  suspended(session: Session): Promise<Suspended[]> {
    return this.suspensions.all(session, this.clock.now());
  }

  async suspendedTokens(session: Session): Promise<SuspendedToken[]> {
    const agents = (await this.agents.all(session)).map((one) => ({ ...one, name: 'agent', scopes: [] }));
    const tokens = (await this.tokens.unexpired(session, this.clock.now())).map((one) => ({ ...one, clusterId: null }));
    return [...agents, ...tokens]
      .filter(({ isSuspended }) => isSuspended)
      .map(({ id, name, scopes, customerId, clusterId }) => ({ id, name, scopes, customerId, clusterId }));
  }

  /** Ignores an id that is not suspended: it may have been dropped or kept meanwhile. */
  keep(actor: Actor, asked: readonly string[]): Promise<void> {
    return this.database.write(async (tx) => {
      const suspended = [...(await this.suspended(tx)), ...(await this.suspendedTokens(tx))];
      const ids = suspended.map(({ id }) => id).filter((id) => asked.includes(id));
      if (ids.length === 0) return;
      await this.suspensions.keep(tx, ids);
      await this.audit.record(tx, actor, null, { kind: 'restore.access-kept', data: { ids } });
    });
  }

  /** The signers that earlier comparisons of this freeze have removed. A repeated comparison does not find them again. */
  async removedEarlier(session: Session): Promise<Finding[]> {
    const { since } = await this.freezes.find(session);
    const earlier = since === null ? [] : await this.restores.comparedSince(session, since);
    return earlier.at(-1)?.adopted.filter(({ code }) => code === 'restore_signer_removed') ?? [];
  }

  /** Names everybody whom the records let in, and what nothing knows about. */
  async remaining(session: Session, { laterAccess }: Restore): Promise<Finding[]> {
    const unexpired = await this.tokens.unexpired(session, this.clock.now());
    const tokens = unexpired.filter(({ isSuspended }) => !isSuspended).map(({ name }) => name);
    const signers = (await this.permits.signers(session)).map(({ name }) => name);
    const kinds = [...kindsThatAre('named'), ...(laterAccess?.isComplete ? [] : kindsThatAre('carried or named'))];
    const findings = [warning('restore_cannot_know', 'service', { kinds, tokens, signers })];
    for (const id of await this.restores.erasedCustomerIds(session)) {
      const customer = await this.customers.find(session, EVERYTHING, id);
      if (customer) findings.push(warning('restore_not_erased', customer.name));
    }
    return findings;
  }
}
