import { Injectable } from '@nestjs/common';
import type { Transaction } from '../platform/database/database.ts';
import { TicketsStore } from './tickets/tickets.store.ts';
import { PacesStore } from './paces.store.ts';
import { SentLabelsStore } from './sent-labels.store.ts';

/** Deletes what is known about the receiver of a webhook, when the webhook is deleted or gets another receiver. */
@Injectable()
export class ForgetReceiver {
  constructor(
    private readonly tickets: TicketsStore,
    private readonly labels: SentLabelsStore,
    private readonly paces: PacesStore,
  ) {}

  async run(tx: Transaction, webhookId: string): Promise<void> {
    await this.paces.delete(tx, webhookId);
    await this.tickets.forget(tx, { webhookId });
    await this.labels.deleteOf(tx, webhookId);
  }
}
