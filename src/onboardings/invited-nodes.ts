import { Inject, Injectable } from '@nestjs/common';
import { InvitationsStore } from '../inventory/tunnels/invitations.store.ts';
import { Invitations, type NewInvitation } from '../inventory/tunnels/invitations.ts';
import { RevokeInvitations } from '../inventory/tunnels/revoke-invitations.ts';
import { countUnused, stateOfInvitation, type InvitationState } from '../inventory/tunnels/rules/invitation-state.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../inventory/tunnels/tunnels.ts';
import type { Actor } from '../kernel/actor.ts';
import type { Caller } from '../kernel/caller.ts';
import { conflict } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database, type Transaction } from '../platform/database/database.ts';

/** A node that has run its line. */
export interface InvitedNode {
  readonly hostname: string;
  readonly address: string;
  readonly sshPort: number;
  /** Its tunnel. */
  readonly via: string;
  /** The node has proven that it holds this host key, so nobody has to compare it. */
  readonly fingerprint: string;
  readonly credentialId: string;
  readonly isConnected: boolean;
}

/** The invitations of an onboarding, taken together. */
@Injectable()
export class InvitedNodes {
  constructor(
    private readonly database: Database,
    private readonly invitations: Invitations,
    private readonly revocation: RevokeInvitations,
    private readonly tunnels: Tunnels,
    private readonly store: TunnelsStore,
    private readonly lines: InvitationsStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  requireTunnels(): void {
    if (!this.config.tunnels) throw conflict('tunnels_off');
  }

  async invite(caller: Caller, asked: NewInvitation): Promise<{ id: string; lines: string[] }> {
    const { id, lines } = await this.invitations.create(caller, asked);
    return { id, lines: lines.map((line) => line.reveal()) };
  }

  async revoke(
    tx: Transaction,
    actor: Actor,
    invitationIds: readonly string[],
    reason: 'onboarding deleted' | 'replaced',
  ): Promise<void> {
    for (const invitationId of invitationIds) await this.revocation.run(tx, actor, { invitationId }, reason);
  }

  async of(
    invitationIds: readonly string[],
  ): Promise<{ enrolled: InvitedNode[]; unusedLines: number; invitationState: InvitationState | null }> {
    const { read } = this.database;
    const tunnels = await Promise.all(invitationIds.map((invitationId) => this.store.matching(read, { invitationId })));
    const lines = await Promise.all(invitationIds.map((id) => this.lines.linesOf(read, EVERYTHING, id)));
    // A suspended host counts as missing, so that it gets a new command.
    const all = tunnels.flat().filter(({ isSuspended }) => !isSuspended);
    const withStates = all.length > 0 ? await this.tunnels.withStates(all) : [];
    // Lines are deleted some days after they have expired.
    const states = lines.map((own) => (own.length > 0 ? stateOfInvitation(own, this.clock.now()) : 'expired'));
    return {
      invitationState: states.includes('open') ? 'open' : (states.at(-1) ?? null),
      enrolled: withStates.map(({ id: via, hostname, address, sshPort, fingerprint, credentialId, state }) => ({
        hostname,
        address,
        sshPort,
        via,
        fingerprint,
        credentialId,
        isConnected: state === 'connected',
      })),
      unusedLines: countUnused(lines.flat(), this.clock.now()),
    };
  }
}
