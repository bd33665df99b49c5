import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { iso, plus, type Clock, type Instant } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { randomNonceText, randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { Database } from '../../platform/database/database.ts';
import { pastedLine } from './enrolment-texts.ts';
import { INVITATION_MS } from './rules/enrolment.ts';
import { TunnelKeys } from './tunnel-keys.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels, type TunnelWithState } from './tunnels.ts';

export interface NewInvitation {
  readonly customerId: string;
  readonly nodes: number;
  /** The URL of an HTTP proxy. It may contain a password, so it is not stored. */
  readonly proxy?: string | undefined;
}

export interface Invitation {
  readonly id: string;
  readonly customerId: string;
  /** How many lines it has. */
  readonly nodes: number;
  readonly expiresAt: Instant;
  /** Of the nodes that have enrolled, oldest first. */
  readonly tunnels: readonly TunnelWithState[];
}

/** Invitations for a customer's nodes to call in. */
@Injectable()
export class Invitations {
  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly customers: CustomersStore,
    private readonly tunnels: Tunnels,
    private readonly keys: TunnelKeys,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * Only hashes of the tokens are stored, so the lines cannot be shown again.
   * @throws a problem: `tunnels_off`, or 404 for a customer outside the caller's scope
   */
  async create(caller: Caller, asked: NewInvitation): Promise<Invitation & { readonly lines: readonly Secret[] }> {
    const { customerId, nodes } = asked;
    if (!(await this.customers.find(this.database.read, caller.scope, customerId))) throw notFound('customer');
    if (!this.config.tunnels) throw conflict('tunnels_off');
    const { address: server, key } = this.config.tunnels;
    const { publicKey } = await this.keys.get(key);
    const invitationId = caller.newResourceId ?? randomUUIDv7();
    const expiresAt = plus(this.clock.now(), INVITATION_MS);
    const tokens = Array.from({ length: nodes }, () => new Secret(randomNonceText()));
    const proxy = asked.proxy === undefined ? null : new URL(asked.proxy);
    const lines = tokens.map((token) => pastedLine({ server, publicKey, token, proxy }));
    const line = { invitationId, customerId, tunnelId: null, expiresAt };
    await this.database.write(async (tx) => {
      // Those of an earlier attempt of this request were never shown.
      await this.store.deleteLines(tx, { invitationId });
      await this.store.insertLines(
        tx,
        tokens.map((token) => ({ ...line, tokenHash: hashToken(token.reveal()) })),
      );
      const data = { invitationId, lines: nodes, expiresAt: iso(expiresAt) };
      await this.audit.record(tx, caller.actor, customerId, { kind: 'invitation.created', data });
    });
    return { id: invitationId, customerId, nodes, expiresAt, tunnels: [], lines };
  }

  /** @throws a problem: 404 */
  async get(scope: Scope, id: string): Promise<Invitation> {
    const lines = await this.store.linesOf(this.database.read, scope, id);
    if (!lines[0]) throw notFound('invitation');
    const { customerId, expiresAt } = lines[0];
    const tunnels = await this.tunnels.withStates(await this.store.matching(this.database.read, { invitationId: id }));
    return { id, customerId, nodes: lines.length, expiresAt, tunnels };
  }
}
