import { Injectable } from '@nestjs/common';
import { SshCredentials } from '../inventory/hosts/ssh-credentials.ts';
import { JumpHosts } from '../inventory/jump-hosts/jump-hosts.ts';
import { InvitationsStore } from '../inventory/tunnels/invitations.store.ts';
import { Invitations } from '../inventory/tunnels/invitations.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../inventory/tunnels/tunnels.ts';
import type { Caller } from '../kernel/caller.ts';
import { leftOnHost } from '../kernel/guarded-commands.ts';
import { Clock } from '../kernel/time.ts';
import { Onboardings } from '../onboardings/onboardings.ts';
import { Database } from '../platform/database/database.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';

/** Something that gives a customer access or information, or gives Umpire access to the customer. */
export interface Access {
  /** In the singular. */
  readonly noun: string;
  /** What then stays on a host. */
  readonly left?: string;
  remove(): Promise<unknown>;
}

export const accessIn = (
  rows: readonly { readonly id: string }[],
  noun: string,
  remove: (id: string) => Promise<void>,
): Access[] => rows.map(({ id }) => ({ noun, remove: () => remove(id) }));

/** The ways between Umpire and the hosts of a customer. */
@Injectable()
export class HostAccess {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly lines: InvitationsStore,
    private readonly invitations: Invitations,
    private readonly onboardings: Onboardings,
    private readonly storedTunnels: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly jumpHosts: JumpHosts,
    private readonly credentials: SshCredentials,
    private readonly clock: Clock,
  ) {}

  /** In the order of deletion: an invitation makes tunnels, and tunnels and jump hosts use SSH keys. */
  async of(caller: Caller, customerId: string): Promise<Access[]> {
    const session = this.database.read;
    const invitations = await this.openInvitations(customerId);
    const onboardings = await this.store.idsIn(session, 'onboardings', customerId);
    const keys = await this.store.idsIn(session, 'ssh_credentials', customerId);
    return [
      ...accessIn(invitations, 'open invitation', (id) => this.invitations.revoke(caller, id, '*')),
      ...accessIn(onboardings, 'onboarding', (id) => this.onboardings.delete(caller, id, '*')),
      ...(await this.storedTunnels.matching(session, { customerId })).map((tunnel) => ({
        noun: 'tunnel',
        left: leftOnHost(tunnel),
        remove: () => this.tunnels.delete(caller, tunnel.id, '*'),
      })),
      ...(await this.store.jumpHostsOf(session, customerId)).map(({ id, name }) => ({
        noun: 'jump host',
        left: `Umpire's SSH key stays in authorized_keys on the jump host ${name}.`,
        remove: () => this.jumpHosts.delete(caller, id, '*'),
      })),
      ...accessIn(keys, 'SSH key', (id) => this.credentials.delete(caller, id, '*')),
    ];
  }

  private async openInvitations(customerId: string): Promise<{ id: string }[]> {
    const now = this.clock.now();
    const lines = await this.lines.linesOfCustomer(this.database.read, customerId);
    const open = lines.filter(({ isRevoked, expiresAt, tunnelId }) => !isRevoked && now < expiresAt && !tunnelId);
    return [...new Set(open.map(({ invitationId }) => invitationId))].map((id) => ({ id }));
  }
}
