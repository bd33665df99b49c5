import { Injectable } from '@nestjs/common';
import { CHOSEN_EVENTS } from '../../kernel/notice.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { Mailer } from '../../platform/mail/mailer.ts';
import type { Target } from '../enqueue-notice.ts';
import { MailRecipient } from '../mail-recipient.entity.ts';
import { isFor, type Listener } from '../rules/notice.ts';
import { Webhook } from '../webhook.entity.ts';
import {
  allRefuse,
  silenceOf,
  wouldHear,
  type ExpectedReceiver,
  type WatchedReceiver,
  type Silence,
} from './rules/silence.ts';
import { SilenceStore, type Failures, type Selection } from './silence.store.ts';

/** Any of these tells of a lost vote. */
const OPENING_EVENTS = CHOSEN_EVENTS.filter((event) => event.endsWith('.opened'));

type FoundReceiver = ExpectedReceiver & Target;

export interface NotificationsState {
  readonly hasMailServer: boolean;
  readonly silence: Silence | null;
}

/** Finds out whether anybody would hear of a lost vote. */
@Injectable()
export class FindSilence {
  constructor(
    private readonly store: SilenceStore,
    private readonly mailer: Mailer,
    private readonly clock: Clock,
  ) {}

  /** A customer learns nothing about the provider's receivers. */
  async run(session: Session, scope: Scope): Promise<NotificationsState> {
    const silence = scope.kind === 'all' ? await this.silence(session) : null;
    return { hasMailServer: this.mailer.isConfigured, silence };
  }

  /** The receivers that refuse messages, if nobody would hear of a lost vote because of that. Otherwise none. */
  async refusingReceivers(session: Session): Promise<Target[]> {
    const general = await this.expectedReceivers(session, 'general');
    if (general.some(({ refuses }) => !refuses)) return [];
    const receivers = await this.expectedReceivers(session, 'all');
    const refusing = receivers.filter(({ refuses }) => refuses);
    if (refusing.length === 0) return [];
    const customerIds = (await this.store.customersWithVotes(session)).map(({ id }) => id);
    return allRefuse(receivers, customerIds) ? refusing : [];
  }

  /** Whether there are votes to lose, and no receiver is set up to hear of any of them. */
  async lacksReceiver(session: Session): Promise<boolean> {
    for (const selection of ['general', 'all'] as const)
      if ((await this.expectedReceivers(session, selection)).length > 0) return false;
    return (await this.store.customersWithVotes(session)).length > 0;
  }

  /** One that a person has disabled is not expected to hear anything. */
  private async expectedReceivers(session: Session, selection: Selection): Promise<FoundReceiver[]> {
    const receivers = await this.receivers(session, selection);
    return receivers.filter(
      ({ isSubscribed, problem, refuses }) => isSubscribed && (problem !== 'disabled' || refuses),
    );
  }

  private async silence(session: Session): Promise<Silence | null> {
    const general = await this.receivers(session, 'general');
    // Customers may have thousands of receivers, which matter only if the provider's do not work.
    const receivers = general.some(wouldHear) ? general : await this.receivers(session, 'all');
    return silenceOf(await this.store.customersWithVotes(session), receivers, await this.store.ruleSettings(session));
  }

  private async receivers(session: Session, selection: Selection): Promise<FoundReceiver[]> {
    const now = this.clock.now();
    const webhooks = await this.store.subscribers(session, Webhook, selection, now);
    const recipients = await this.store.subscribers(session, MailRecipient, selection, now);
    return [
      ...webhooks.map((one): FoundReceiver => ({
        ...receiverOf(one, one.name, one.state === 'disabled' ? 'disabled' : null),
        channel: 'webhook',
        id: one.id,
        refuses: one.state === 'disabled' ? one.disabledBy !== null : one.keepsFailing,
      })),
      ...recipients.map((one): FoundReceiver => ({
        ...receiverOf(one, one.address, this.mailer.isConfigured ? null : 'no_mail_server'),
        channel: 'mail',
        id: one.id,
        refuses: one.keepsFailing || !this.mailer.isConfigured,
      })),
    ];
  }
}

const receiverOf = (
  listener: Listener & Failures,
  name: string,
  obstacle: WatchedReceiver['problem'],
): WatchedReceiver => {
  const { customerId, isFailing } = listener;
  const isSubscribed = OPENING_EVENTS.some((event) => isFor({ event, customerId }, listener));
  return { name, customerId, isSubscribed, problem: obstacle ?? (isFailing ? 'failing' : null) };
};
