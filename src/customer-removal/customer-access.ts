import { Inject, Injectable } from '@nestjs/common';
import { Tokens } from '../access/tokens.ts';
import { MailRecipients } from '../delivery/mail-recipients.ts';
import { Webhooks } from '../delivery/webhooks.ts';
import { SshCredentials } from '../inventory/hosts/ssh-credentials.ts';
import { JumpHosts } from '../inventory/jump-hosts/jump-hosts.ts';
import { CloseWindows } from '../inventory/permits/close-windows.ts';
import { Permits } from '../inventory/permits/permits.ts';
import { openWindows } from '../inventory/permits/rules/windows.ts';
import { InvitationsStore } from '../inventory/tunnels/invitations.store.ts';
import { Invitations } from '../inventory/tunnels/invitations.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../inventory/tunnels/tunnels.ts';
import type { Caller } from '../kernel/caller.ts';
import { leftOnHost } from '../kernel/guarded-commands.ts';
import type { Clock } from '../kernel/time.ts';
import { Onboardings } from '../onboardings/onboardings.ts';
import { StatusPages } from '../overview/status/status-pages.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { RotationSchedules } from '../renewal/rotation-schedules.ts';
import { ReportSchedules } from '../reports/report-schedules.ts';
import { CustomerRemovalsStore, type OwnedTable } from './customer-removals.store.ts';

/** Something that gives a customer access or information, or gives Umpire access to the customer. */
interface Access {
  /** In the singular. */
  readonly noun: string;
  /** What then stays on a host. */
  readonly left?: string;
  remove(): Promise<unknown>;
}

interface Collection {
  delete(caller: Caller, id: string, ifMatch: string): Promise<void>;
}

/** Each is removed by the use case of its single request, so the checks and audit events of that apply. */
@Injectable()
export class CustomerAccess {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly permits: Permits,
    private readonly closeWindows: CloseWindows,
    private readonly statusPages: StatusPages,
    private readonly tokens: Tokens,
    private readonly lines: InvitationsStore,
    private readonly invitations: Invitations,
    private readonly onboardings: Onboardings,
    private readonly storedTunnels: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly jumpHosts: JumpHosts,
    private readonly credentials: SshCredentials,
    private readonly reportSchedules: ReportSchedules,
    private readonly rotationSchedules: RotationSchedules,
    private readonly webhooks: Webhooks,
    private readonly mailRecipients: MailRecipients,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** All that the customer has now, in the order of deletion: an invitation makes tunnels, and tunnels and jump hosts use SSH keys. */
  async of(caller: Caller, customerId: string): Promise<Access[]> {
    const session = this.database.read;
    const rowsIn = async (table: OwnedTable, noun: string, collection: Collection): Promise<Access[]> =>
      (await this.store.idsIn(session, table, customerId)).map(({ id }) => ({
        noun,
        remove: () => collection.delete(caller, id, '*'),
      }));
    return [
      ...(await this.windowAndPage(caller, customerId)),
      ...(await rowsIn('tokens', 'token', { delete: (...request) => this.tokens.revoke(...request) })),
      ...(await this.openInvitations(caller, customerId)),
      ...(await rowsIn('onboardings', 'onboarding', this.onboardings)),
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
      ...(await rowsIn('ssh_credentials', 'SSH key', this.credentials)),
      ...(await rowsIn('report_schedules', 'report schedule', this.reportSchedules)),
      ...(await rowsIn('rotation_schedules', 'rotation schedule', this.rotationSchedules)),
      ...(await rowsIn('webhooks', 'webhook', this.webhooks)),
      ...(await rowsIn('mail_recipients', 'mail recipient', this.mailRecipients)),
    ];
  }

  private async windowAndPage(caller: Caller, customerId: string): Promise<Access[]> {
    const access: Access[] = [];
    const open = openWindows((await this.permits.stored()).windows, customerId, this.clock.now());
    if (open.some((window) => window.customerId === customerId))
      access.push({ noun: 'access window', remove: () => this.closeWindows.all(caller.actor, customerId) });
    if ((await this.statusPages.sharedAt(caller, customerId)) !== null)
      access.push({ noun: 'status page', remove: () => this.statusPages.withdraw(caller, customerId) });
    return access;
  }

  private async openInvitations(caller: Caller, customerId: string): Promise<Access[]> {
    const now = this.clock.now();
    const lines = await this.lines.linesOfCustomer(this.database.read, customerId);
    const open = lines.filter(({ isRevoked, expiresAt, tunnelId }) => !isRevoked && now < expiresAt && !tunnelId);
    return [...new Set(open.map(({ invitationId }) => invitationId))].map((id) => ({
      noun: 'open invitation',
      remove: () => this.invitations.revoke(caller, id, '*'),
    }));
  }
}
