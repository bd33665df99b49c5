import { Injectable } from '@nestjs/common';
import { MailRecipient } from './mail-recipient.entity.ts';
import { SubscribersStore } from './subscribers.store.ts';

@Injectable()
export class MailRecipientsStore extends SubscribersStore<MailRecipient> {
  protected readonly entity = MailRecipient;
  protected readonly active = 'TRUE';
}
