import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { Database } from '../../platform/database/database.ts';
import type { Evaluation } from './evaluate-votes.ts';
import { clientAddresses, hasSuspects } from '../rules/client-addresses.ts';

/**
 * Remembers the address from which each node's device last connected. Behind an address translation only qnetd's list shows it, and only
 * while the node is connected. A firewall that is set up later needs it.
 */
@Injectable()
export class RecordClientAddresses {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
  ) {}

  async run(evaluations: readonly Evaluation[]): Promise<void> {
    const changed: { id: string; wayIn: string }[] = [];
    for (const evaluation of evaluations) {
      const addresses = clientAddresses(evaluation.views, evaluation.vote, await this.permittedFor(evaluation));
      for (const { id, wayIn: before } of evaluation.cluster.nodes) {
        const wayIn = addresses.get(id) ?? before;
        if (wayIn !== null && wayIn !== before) changed.push({ id, wayIn });
      }
    }
    if (changed.length > 0) await this.database.write((tx) => this.clusters.recordClientAddresses(tx, changed));
  }

  private async permittedFor({ vote, cluster }: Evaluation): Promise<readonly string[]> {
    if (!hasSuspects(vote)) return [];
    return (await this.arbiters.findInstance(this.database.read, cluster.instanceId))?.admit ?? [];
  }
}
