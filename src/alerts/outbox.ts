import { Injectable } from '@nestjs/common';
import type { Notice } from '../kernel/notice.ts';
import type { Transaction } from '../platform/database/database.ts';

export interface NoticeQueue {
  /** Stores the notice for all who subscribe to it. @returns whether anybody does */
  run(tx: Transaction, notice: Notice): Promise<boolean>;
  /** Whether any receiver listens to this customer alone. */
  hasListenerOf(tx: Transaction, customerId: string): Promise<boolean>;
}

/** Where alerts and incidents leave their notices. They know nothing of receivers: `delivery` registers its queue here. */
@Injectable()
export class Outbox implements NoticeQueue {
  private registered: NoticeQueue | null = null;

  register(queue: NoticeQueue): void {
    this.registered = queue;
  }

  run(tx: Transaction, notice: Notice): Promise<boolean> {
    return this.queue.run(tx, notice);
  }

  hasListenerOf(tx: Transaction, customerId: string): Promise<boolean> {
    return this.queue.hasListenerOf(tx, customerId);
  }

  private get queue(): NoticeQueue {
    if (this.registered === null) throw new Error('no queue for notices is registered');
    return this.registered;
  }
}
