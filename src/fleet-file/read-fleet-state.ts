import { Injectable } from '@nestjs/common';
import { mayDo } from '../access/rules/permission.ts';
import type { WebhookWithUrl } from '../delivery/webhook.entity.ts';
import { Webhooks } from '../delivery/webhooks.ts';
import type { Caller } from '../kernel/caller.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { FleetStateStore } from './fleet-state.store.ts';
import { FleetState } from './fleet-state.ts';

@Injectable()
export class ReadFleetState {
  constructor(
    private readonly database: Database,
    private readonly store: FleetStateStore,
    private readonly webhooks: Webhooks,
    private readonly clock: Clock,
  ) {}

  async run(caller: Caller): Promise<FleetState> {
    const webhooks = mayDo(caller.scopes, 'admin') ? await this.webhooksOf(caller) : [];
    return new FleetState(await this.store.read(this.database.read, caller.scope, this.clock.now()), webhooks);
  }

  private async webhooksOf(caller: Caller, after: string | null = null): Promise<WebhookWithUrl[]> {
    const { items, next } = await this.webhooks.page(caller, {}, { limit: 500, after });
    return next === null ? [...items] : [...items, ...(await this.webhooksOf(caller, next))];
  }
}
