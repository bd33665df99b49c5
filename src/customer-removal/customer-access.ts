import { Injectable } from '@nestjs/common';
import { Tokens } from '../access/tokens.ts';
import { MailRecipients } from '../delivery/mail-recipients.ts';
import { Webhooks } from '../delivery/webhooks.ts';
import { CloseWindows } from '../inventory/permits/close-windows.ts';
import { Permits } from '../inventory/permits/permits.ts';
import { openWindows } from '../inventory/permits/rules/windows.ts';
import type { Caller } from '../kernel/caller.ts';
import { Clock } from '../kernel/time.ts';
import { StatusPages } from '../overview/status/status-pages.ts';
import { Database } from '../platform/database/database.ts';
import { RotationSchedules } from '../renewal/rotation-schedules.ts';
import { ReportSchedules } from '../reports/report-schedules.ts';
import { CustomerRemovalsStore, type OwnedTable } from './customer-removals.store.ts';
import { accessIn, HostAccess, type Access } from './host-access.ts';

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
    private readonly hosts: HostAccess,
    private readonly reportSchedules: ReportSchedules,
    private readonly rotationSchedules: RotationSchedules,
    private readonly webhooks: Webhooks,
    private readonly mailRecipients: MailRecipients,
    private readonly clock: Clock,
  ) {}

  /** All that the customer has now, in the order of deletion. The tokens go early, because they could add more. */
  async of(caller: Caller, customerId: string): Promise<Access[]> {
    const all = async (table: OwnedTable, noun: string, remove: (id: string) => Promise<void>) =>
      accessIn(await this.store.idsIn(this.database.read, table, customerId), noun, remove);
    return [
      ...(await this.windowAndPage(caller, customerId)),
      ...(await all('tokens', 'token', (id) => this.tokens.revoke(caller, id, '*'))),
      ...(await this.hosts.of(caller, customerId)),
      ...(await all('report_schedules', 'report schedule', (id) => this.reportSchedules.delete(caller, id, '*'))),
      ...(await all('rotation_schedules', 'rotation schedule', (id) => this.rotationSchedules.delete(caller, id, '*'))),
      ...(await all('webhooks', 'webhook', (id) => this.webhooks.delete(caller, id, '*'))),
      ...(await all('mail_recipients', 'mail recipient', (id) => this.mailRecipients.delete(caller, id, '*'))),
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
}
