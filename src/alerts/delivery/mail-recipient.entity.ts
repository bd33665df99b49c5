import { Column, Entity } from 'typeorm';
import { word } from '../../platform/database/columns.ts';
import { Subscriber } from './subscriber.entity.ts';

@Entity('mail_recipients')
export class MailRecipient extends Subscriber {
  @Column(word())
  address!: string;
}
