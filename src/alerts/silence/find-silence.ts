import { Injectable } from '@nestjs/common';
import type { Scope } from '../../kernel/scope.ts';
import type { Session } from '../../platform/database/database.ts';
import { Mailer } from '../../platform/mail/mailer.ts';
import { MailRecipient } from '../delivery/mail-recipient.entity.ts';
import { CHOSEN_EVENTS, isFor, type Listener } from '../delivery/rules/notice.ts';
import { Webhook } from '../delivery/webhook.entity.ts';
import { silenceOf, wouldHear, type Receiver, type Silence } from './rules/silence.ts';
import { SilenceStore, type Selection } from './silence.store.ts';

/** Any of these tells of a lost vote. */
const OPENING_EVENTS = CHOSEN_EVENTS.filter((event) => event.endsWith('.opened'));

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
  ) {}

  /** A customer learns nothing about the provider's receivers. */
  async run(session: Session, scope: Scope): Promise<NotificationsState> {
    const silence = scope.kind === 'all' ? await this.silence(session) : null;
    return { hasMailServer: this.mailer.isConfigured, silence };
  }

  private async silence(session: Session): Promise<Silence | null> {
    const general = await this.receivers(session, 'general');
    // Customers may have thousands of receivers, which matter only if the provider's do not work.
    const receivers = general.some(wouldHear) ? general : await this.receivers(session, 'all');
    return silenceOf(await this.store.customersWithVotes(session), receivers, await this.store.ruleSettings(session));
  }

  private async receivers(session: Session, selection: Selection): Promise<Receiver[]> {
    const webhooks = await this.store.subscribers(session, Webhook, selection);
    const recipients = await this.store.subscribers(session, MailRecipient, selection);
    return [
      ...webhooks.map((one) => receiverOf(one, one.name, one.state === 'disabled' ? 'disabled' : null)),
      ...recipients.map((one) => receiverOf(one, one.address, this.mailer.isConfigured ? null : 'no_mail_server')),
    ];
  }
}

const receiverOf = (
  listener: Listener & { readonly isFailing: boolean },
  name: string,
  obstacle: Receiver['problem'],
): Receiver => {
  const { customerId, isFailing } = listener;
  const isSubscribed = OPENING_EVENTS.some((event) => isFor({ event, customerId }, listener));
  return { name, customerId, isSubscribed, problem: obstacle ?? (isFailing ? 'failing' : null) };
};
