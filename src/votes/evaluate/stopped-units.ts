import { Injectable } from '@nestjs/common';
import { placeOf, STOCK_INSTANCE } from '../../corosync/qnetd/instance-place.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { Database } from '../../platform/database/database.ts';
import type { ArbiterViewContent } from '../rules/instance-state.ts';

/** Names the systemd unit of a qnetd that has to be started. */
@Injectable()
export class StoppedUnits {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
  ) {}

  /** Votes are evaluated often, so the instance is loaded only if it does not run. */
  async unitOf(instanceId: string, content: ArbiterViewContent | undefined): Promise<string | undefined> {
    if (content?.status?.kind !== 'down' && content?.reading.kind !== 'down') return undefined;
    // The stock qnetd of a cluster that is not onboarded has no record.
    const instance = await this.arbiters.findInstance(this.database.read, instanceId);
    return (instance ? placeOf(instance) : STOCK_INSTANCE).unit;
  }
}
