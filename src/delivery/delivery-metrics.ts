import { Injectable } from '@nestjs/common';
import { Database } from '../platform/database/database.ts';
import { Metrics } from '../platform/metrics/metrics.ts';
import { DeliveriesStore } from './deliveries.store.ts';

@Injectable()
export class DeliveryMetrics {
  readonly attempts;
  readonly ended;

  constructor(metrics: Metrics, database: Database, deliveries: DeliveriesStore) {
    this.attempts = metrics.counter({
      name: 'umpire_delivery_attempts_total',
      help: 'Attempts to deliver a notice, by outcome.',
      labelNames: ['channel', 'outcome'],
    });
    this.ended = metrics.counter({
      name: 'umpire_deliveries_ended_total',
      help: 'Deliveries that have ended: delivered or failed for good.',
      labelNames: ['channel', 'state'],
    });
    metrics.gauge({
      name: 'umpire_deliveries_pending',
      help: 'Deliveries that have not ended yet.',
      async collect() {
        // Without the database only this metric is missing, not all of them.
        const pending = await deliveries.countPending(database.read).catch(() => Number.NaN);
        this.set(pending);
      },
    });
  }
}
