import { hostStep, passedOn, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { info, warning } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

/** Stops the stock qnetd that an adopted cluster has left, and moves its CA aside, unless another cluster may need it. */
export const retireStockQnetd = hostStep({
  name: 'retire-stock-qnetd',
  title: 'Stop the unused stock qnetd, and move its CA to /etc/corosync/qnetd/nssdb.before-umpire',
  lasting: true,
  uses: { database: Database, clusters: ClustersStore },
  ifItFails: ({ subject, message }) => warning('stock_qnetd_kept', subject, { reason: 'failed', detail: message }),

  async do({ job, host, subject }: HostStepWork<object, PassedOn>, { database, clusters }): Promise<PassedOn> {
    const adopted = await clusters.settledNames(database.read, EVERYTHING, job.id);
    const payload = { PAYLOAD_ADOPTED: adopted.join('\n') };
    if ((await host().change(SCRIPTS.retireStockQnetd, { payload })).trim() === '0') return {};
    return passedOn(info('stock_qnetd_kept', subject, { reason: 'in-use' }));
  },

  undo: null,
});
