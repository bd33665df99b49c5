import { Column, Entity } from 'typeorm';
import type { Language } from '../../kernel/language.ts';
import { flag, word } from '../../platform/database/columns.ts';
import { Subscriber } from './subscriber.entity.ts';

@Entity('mail_recipients')
export class MailRecipient extends Subscriber {
  @Column(word())
  address!: string;

  /** Of mails about incidents; null: English. */
  @Column(word({ nullable: true }))
  language!: Language | null;

  /** A customer's token has added it, so all its mail counts against that customer's limit. */
  @Column(flag({ name: 'by_customer', default: false }))
  byCustomer!: boolean;
}
