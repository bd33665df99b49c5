import { Injectable } from '@nestjs/common';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock, DAY_MS, HOUR_MS, plus, type Instant } from '../../kernel/time.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { DeliveriesStore } from '../deliveries.store.ts';
import { EnqueueNotice, type Target } from '../enqueue-notice.ts';
import { MailRecipientsStore } from '../mail-recipients.store.ts';
import { testNotice } from '../rules/test-words.ts';
import { WebhooksStore } from '../webhooks.store.ts';
import { FindSilence } from './find-silence.ts';

/** No longer than deliveries are stored, because they are the only record of the last test. */
const MONTHLY_MS = 30 * DAY_MS;
const RETEST_MS = HOUR_MS;

/** Sends the test messages that nobody requests one by one: the monthly ones, and those that show that a refusing receiver works again. */
@Injectable()
export class TestReceivers {
  private readonly stores: Readonly<Record<Target['channel'], WebhooksStore | MailRecipientsStore>>;

  constructor(
    private readonly database: Database,
    private readonly deliveries: DeliveriesStore,
    private readonly enqueue: EnqueueNotice,
    private readonly silence: FindSilence,
    private readonly clock: Clock,
    webhooks: WebhooksStore,
    recipients: MailRecipientsStore,
    loops: Loops,
  ) {
    this.stores = { webhook: webhooks, mail: recipients };
    loops.add('test-receivers', () => this.run());
  }

  async run(): Promise<void> {
    await this.testMonthly();
    await this.retestRefusing();
  }

  private async testMonthly(): Promise<void> {
    for (const channel of ['webhook', 'mail'] as const)
      for (const { id } of await this.stores[channel].testedMonthly(this.database.read))
        await this.testIf({ channel, id }, async (now) => {
          const last = await this.deliveries.latest(this.database.read, id, 'test');
          return last === null || hasElapsed(last.createdAt, MONTHLY_MS, now);
        });
  }

  /** A rejected message is never sent again, so without this nobody would find out that a receiver has been repaired. */
  private async retestRefusing(): Promise<void> {
    for (const target of await this.silence.refusingReceivers(this.database.read))
      await this.testIf(target, async (now) => {
        const last = await this.deliveries.latest(this.database.read, target.id);
        if (last?.state !== 'pending') return last?.event !== 'test' || hasElapsed(last.createdAt, RETEST_MS, now);
        // The retries of a message that still waits serve as the test.
        await this.database.write((tx) => this.deliveries.retryBy(tx, target.id, plus(now, RETEST_MS)));
        return false;
      });
  }

  private async testIf(target: Target, isDue: (now: Instant) => Promise<boolean>): Promise<void> {
    const store = this.stores[target.channel];
    const subscriber = await store.find(this.database.read, EVERYTHING, target.id);
    const now = this.clock.now();
    if (!subscriber || !(await isDue(now))) return;
    await this.database.write(async (tx) => {
      // Another worker may have been faster.
      if (await store.lockIfUnchanged(tx, subscriber))
        await this.enqueue.to(tx, testNotice(subscriber.customerId, now), target);
    });
  }
}
