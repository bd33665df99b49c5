import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { Customers } from '../../customers/customers.ts';
import { THE_SERVICE, type Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { error } from '../../kernel/finding.ts';
import { conflict, invalid, notFound, unauthenticated } from '../../kernel/refusal.ts';
import { EVERYTHING, type Scope } from '../../kernel/scope.ts';
import { Clock, iso, plus, SECOND_MS } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { randomNonceText, randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import type { Page, PageRequest } from '../../platform/database/page.ts';
import { ArbitersStore } from '../arbiters/arbiters.store.ts';
import { idOfScript, pastedLine } from './enrolment-texts.ts';
import { InvitationsStore, type LinesToRevoke } from './invitations.store.ts';
import { INVITATION_MS, isReusable, countUnused, stateOfInvitation } from './rules/enrolment.ts';
import { SetupScripts } from './setup-scripts.ts';
import type { InvitationLine } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { Tunnels } from './tunnels.ts';
import type { Invitation, NewInvitation } from './tunnels.schema.ts';
import { RevocationHooks } from '../../access/revocation-hooks.ts';

export type RevocationReason =
  | 'requested'
  | 'replaced'
  | 'onboarding deleted'
  | 'token revoked'
  | 'tunnel keys replaced';

type Purpose = Pick<InvitationLine, 'customerId' | 'hostLimit' | 'clusterId'>;

/** Invitations for a customer's nodes to connect through a tunnel. */
@Injectable()
export class Invitations implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly store: InvitationsStore,
    private readonly tunnelsStore: TunnelsStore,
    private readonly customersStore: CustomersStore,
    private readonly customers: Customers,
    private readonly arbiters: ArbitersStore,
    private readonly scripts: SetupScripts,
    private readonly tunnels: Tunnels,
    private readonly hooks: RevocationHooks,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.hooks.add(async (tx, actor, tokenId) => {
      await this.store.holdLinesOfToken(tx, tokenId);
      await this.revokeLines(tx, actor, { tokenId }, 'token revoked');
    });
  }

  /**
   * Only hashes of the tokens are stored, so the lines cannot be shown again.
   * @throws a problem: `tunnels_off`, or 404 for a customer outside the caller's scope
   */
  async create(caller: Caller, asked: NewInvitation): Promise<Invitation & { readonly lines: readonly Secret[] }> {
    const { reusable, clusterId = null } = asked;
    if (asked.customerId !== undefined)
      await this.customersStore.require(this.database.read, caller.scope, asked.customerId);
    if (!this.config.tunnels) throw conflict('tunnels_off');
    await this.requireArbiter(reusable?.arbiterId);
    // Last, so that a request that is refused leaves no new customer behind.
    const customerId = asked.customerId ?? (await this.customers.findOrAdd(caller, asked.customer ?? ''));
    const server = this.config.tunnels.address;
    const { key, script } = await this.scripts.make(this.config.tunnels, reusable !== undefined);
    const invitationId = caller.newResourceId ?? randomUUIDv7();
    const expiresAt = plus(this.clock.now(), reusable ? reusable.validSeconds * SECOND_MS : INVITATION_MS);
    const tokens = Array.from({ length: reusable ? 1 : asked.nodes }, () => new Secret(randomNonceText()));
    // It may contain a password, so it is not stored.
    const proxy = asked.proxy === undefined ? null : new URL(asked.proxy);
    const lines = tokens.map((token) => pastedLine({ server, key, token, proxy, script }));
    const { tokenId, actor } = caller;
    const purpose = { customerId, clusterId, hostLimit: reusable?.hosts ?? null };
    const unused = { tunnelId: null, hostCount: 0, isRevoked: false };
    const line = {
      ...purpose,
      ...unused,
      invitationId,
      tokenId,
      server,
      arbiterId: reusable?.arbiterId ?? null,
      expiresAt,
    };
    const rows = tokens.map((token) => ({ ...line, tokenHash: hashToken(token.reveal()) }));
    await this.database.write(async (tx) => {
      await this.store.holdLinesOfToken(tx, tokenId);
      // Those of an earlier attempt of this request were never shown.
      await this.store.deleteLines(tx, { invitationId });
      if (asked.revokeEarlier) await this.revokeEarlier(tx, actor, purpose);
      await this.store.storeScript(tx, { id: idOfScript(script), text: script, expiresAt });
      await this.store.insertLines(tx, rows);
      const data = {
        invitationId,
        lines: rows.length,
        expiresAt: iso(expiresAt),
        ...(reusable && { hosts: reusable.hosts }),
      };
      await this.audit.record(tx, actor, customerId, { kind: 'invitation.created', data });
    });
    await this.requireValidToken(caller, invitationId);
    return { ...this.summaryOf(rows), tunnels: [], lines };
  }

  /** @throws a problem: 404 */
  async get(scope: Scope, id: string): Promise<Invitation> {
    return this.withTunnels(await this.store.linesOf(this.database.read, scope, id));
  }

  async page(scope: Scope, customerId: string | undefined, request: PageRequest): Promise<Page<Invitation>> {
    const { items, next } = await this.store.pageOfLines(this.database.read, scope, customerId, request);
    return { items: await Array.fromAsync(items, ({ lines }) => this.withTunnels(lines)), next };
  }

  /** @throws a problem: 404, 412 and 428 as for every DELETE */
  async revoke({ scope, actor }: Caller, invitationId: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      requireMatch(ifMatch, this.summaryOf(await this.store.linesOf(tx, scope, invitationId)).version);
      await this.revokeLines(tx, actor, { invitationId }, 'requested');
    });
  }

  /**
   * Once the transaction has committed, no host enrols with these lines. Those that have done so keep their tunnels. Leaves out the
   * invitations that have expired or were revoked before.
   */
  async revokeLines(tx: Transaction, actor: Actor, which: LinesToRevoke, reason: RevocationReason): Promise<void> {
    const lines = await this.store.revokeLines(tx, which, this.clock.now());
    for (const [invitationId, customerId] of new Map(lines.map((line) => [line.invitationId, line.customerId])))
      await this.audit.record(tx, actor, customerId, { kind: 'invitation.revoked', data: { invitationId, reason } });
  }

  private async requireArbiter(id: string | undefined): Promise<void> {
    if (id !== undefined && (await this.arbiters.find(this.database.read, EVERYTHING, id))?.standbyFor !== null)
      throw invalid(error('reference_not_found', 'reusable.arbiterId', { what: 'arbiter' }));
  }

  /** Those of the customer that are reusable too, or are meant for the same cluster. */
  private async revokeEarlier(tx: Transaction, actor: Actor, line: Purpose): Promise<void> {
    await this.customersStore.hold(tx, line.customerId);
    const isAlike = (other: Purpose): boolean =>
      isReusable(line) ? isReusable(other) : other.clusterId === line.clusterId;
    for (const { invitationId } of (await this.store.linesOfCustomer(tx, line.customerId)).filter(isAlike))
      await this.revokeLines(tx, actor, { invitationId }, 'replaced');
  }

  /** If the token was revoked while this request ran, that has missed the new lines. */
  private async requireValidToken(caller: Caller, invitationId: string): Promise<void> {
    if (await caller.isStillValid()) return;
    await this.database.write((tx) => this.revokeLines(tx, THE_SERVICE, { invitationId }, 'token revoked'));
    throw unauthenticated('token_invalid', { reason: 'unknown-or-revoked' });
  }

  private async withTunnels(lines: readonly InvitationLine[]): Promise<Invitation> {
    const summary = this.summaryOf(lines);
    const tunnels = await this.tunnelsStore.matching(this.database.read, { invitationId: summary.id });
    return { ...summary, tunnels: tunnels.length > 0 ? await this.tunnels.withStates(tunnels) : [] };
  }

  /** @throws a problem: 404 if there are no lines */
  private summaryOf(lines: readonly InvitationLine[]): Omit<Invitation, 'tunnels'> {
    if (!lines[0]) throw notFound('invitation');
    const { invitationId: id, customerId, tokenId, hostLimit, isRevoked, expiresAt } = lines[0];
    const now = this.clock.now();
    const suspended = !isRevoked && now < expiresAt && lines.some(({ isSuspended }) => isSuspended);
    const use = { state: stateOfInvitation(lines, now), suspended, unusedLines: countUnused(lines, now) };
    const size = { reusable: hostLimit !== null, nodes: hostLimit ?? lines.length };
    // A host that enrols leaves the version as it is, or it could make the revocation fail.
    return { id, customerId, tokenId, ...size, ...use, expiresAt, version: isRevoked ? 2 : 1 };
  }
}
