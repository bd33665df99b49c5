import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Arbiter } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { info, warning, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { passedOn, planned, type PassedOn, type Step, type StepWork } from '../../engine/step.ts';

export const retireStockQnetd = ({ name, id }: Arbiter) => ({
  ...planned('retire-stock-qnetd', name, id, {}),
  lasting: true,
});

/** Stops the stock qnetd that an adopted cluster has left, and deletes the key of its CA, unless another cluster may need it. */
@Injectable()
export class RetireStockQnetd implements Step<object, PassedOn> {
  readonly name = 'retire-stock-qnetd';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
  ) {}

  ifItFails({ subject, message }: Finding): Finding {
    return warning('stock_qnetd_kept', subject, { reason: 'failed', detail: message });
  }

  async do({ job, host, subject }: StepWork<object, PassedOn>): Promise<PassedOn> {
    const adopted = await this.clusters.settledNames(this.database.read, EVERYTHING, job.id);
    const payload = { PAYLOAD_ADOPTED: adopted.join('\n') };
    if ((await host().change(SCRIPTS.retireStockQnetd, { payload })).trim() === '0') return {};
    return passedOn(info('stock_qnetd_kept', subject, { reason: 'in-use' }));
  }
}
