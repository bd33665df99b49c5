import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { Arbiter } from '../../inventory/arbiters/arbiter.entity.ts';
import { info, warning, type Finding } from '../../kernel/finding.ts';
import { passedOn, planned, type PassedOn, type Step, type StepWork } from '../step.ts';

export const retireStockQnetd = ({ name, id }: Arbiter) => ({
  ...planned('retire-stock-qnetd', name, id, {}),
  lasting: true,
});

/** Stops the stock qnetd that an adopted cluster has left, and deletes the key of its CA, unless it still has clients. */
@Injectable()
export class RetireStockQnetd implements Step<object, PassedOn> {
  readonly name = 'retire-stock-qnetd';
  readonly undo = null;

  ifItFails({ subject, message }: Finding): Finding {
    return warning(
      'stock_qnetd_kept',
      subject,
      `The stock qnetd and the key of its CA stay on the arbiter. ${message}`,
    );
  }

  async do({ host, subject }: StepWork<object, PassedOn>): Promise<PassedOn> {
    if ((await host().change(SCRIPTS.retireStockQnetd)).trim() === '0') return {};
    const message = 'The stock qnetd still has clients. It is stopped when its last cluster is adopted.';
    return passedOn(info('stock_qnetd_kept', subject, message));
  }
}
