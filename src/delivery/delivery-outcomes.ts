import { Injectable } from '@nestjs/common';
import type { NoticeEvent } from '../kernel/notice.ts';
import type { Transaction } from '../platform/database/database.ts';
import { DeliveriesStore } from './deliveries.store.ts';
import type { Delivery, NoticeRow } from './delivery.entity.ts';

type Follower = (tx: Transaction, data: NoticeRow['data'], hasArrived: boolean) => Promise<void>;

/** Tells the part of the service that has sent a notice how each attempt to deliver it has ended. */
@Injectable()
export class DeliveryOutcomes {
  private readonly followers = new Map<NoticeEvent, Follower>();

  constructor(private readonly deliveries: DeliveriesStore) {}

  follow(event: NoticeEvent, follower: Follower): void {
    this.followers.set(event, follower);
  }

  async tell(tx: Transaction, { event, noticeId }: Delivery, hasArrived: boolean): Promise<void> {
    const follower = this.followers.get(event);
    const notice = follower && (await this.deliveries.findNotice(tx, noticeId));
    if (notice) await follower(tx, notice.data, hasArrived);
  }
}
