import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, plus } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { DiagnosisStore, type CertificateOwner } from './diagnosis.store.ts';

/**
 * Finds out whether the clock of an arbiter is so wrong that qnetd refuses certificates that have not expired. This also works if Umpire
 * runs on the arbiter and that clock is behind, because no certificate was issued in the future.
 */
@Injectable()
export class ArbiterClocks {
  constructor(
    private readonly database: Database,
    private readonly store: DiagnosisStore,
    private readonly arbiters: ArbitersStore,
    private readonly views: NewestViews,
    private readonly clock: Clock,
  ) {}

  refusesCluster({ id, arbiterId, instanceId }: Cluster): Promise<boolean> {
    return this.refuses({ column: 'id', id }, arbiterId, instanceId);
  }

  async refusesAnyCluster(arbiterId: string): Promise<boolean> {
    const instances = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiterId);
    const instance = instances.find(({ state }) => state === 'prepared');
    return instance !== undefined && this.refuses({ column: 'arbiter_id', id: arbiterId }, arbiterId, instance.id);
  }

  private async refuses(owner: CertificateOwner, arbiterId: string, instanceId: string): Promise<boolean> {
    const view = (await this.views.of({ kind: 'arbiter', arbiterId, instanceId }))?.content;
    if (view?.reading.kind !== 'known') return false;
    const now = this.clock.now();
    return this.store.hasCertificateInvalidAt(this.database.read, owner, plus(now, view.clockOffsetMs ?? 0), now);
  }
}
