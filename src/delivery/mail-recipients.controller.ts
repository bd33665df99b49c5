import { Body, Controller, Delete, Get, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import {
  Answers,
  AnswersRepeat,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  statusOf,
  TheCaller,
} from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  mailRecipientChange,
  mailRecipientPageSchema,
  mailRecipientSchema,
  newMailRecipient,
  presentMailRecipient,
  mailRecipientQuery,
  type MailRecipientChange,
  type NewMailRecipient,
} from './mail-recipients.schema.ts';
import { Deliveries } from './deliveries.ts';
import { MailRecipientsStore } from './mail-recipients.store.ts';
import { MailRecipients } from './mail-recipients.ts';

@Controller('v1/mail-recipients')
@Requires('admin')
export class MailRecipientsController {
  constructor(
    private readonly database: Database,
    private readonly store: MailRecipientsStore,
    private readonly recipients: MailRecipients,
    private readonly deliveries: Deliveries,
  ) {}

  @Post()
  @Operation('mailRecipients.create', 'Add a mail recipient', 'Needs a mail server in `UMPIRE_SMTP_URL`.')
  @Answers(201, 'The recipient.', mailRecipientSchema)
  @AnswersRepeat('address and customer', mailRecipientSchema)
  @LocatedIn('/v1/mail-recipients')
  async add(
    @TheCaller() caller: Caller,
    @Body({ schema: newMailRecipient }) body: NewMailRecipient,
    @Res({ passthrough: true }) response: Response,
  ) {
    const recipient = await this.recipients.create(caller, body);
    response.status(statusOf(recipient));
    return presentMailRecipient(recipient);
  }

  @Get()
  @Operation(
    'mailRecipients.list',
    'List mail recipients',
    'A recipient without a customer gets the notices of all customers.',
  )
  @Answers(200, 'The recipients, newest first.', mailRecipientPageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: mailRecipientQuery }) query: z.output<typeof mailRecipientQuery>,
  ) {
    const page = await this.store.page(this.database.read, scope, query, pageRequest(query));
    return presentPage(await this.deliveries.withLastFailures(mapPage(page, presentMailRecipient)));
  }

  @Get(':id')
  @Operation('mailRecipients.get', 'Get a mail recipient', 'Shows which events are sent to it.')
  @Answers(200, 'The recipient.', mailRecipientSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return presentMailRecipient(await this.recipients.get(caller, id));
  }

  @Patch(':id')
  @Operation('mailRecipients.update', 'Change a mail recipient', 'Fields that you leave out keep their values.')
  @Answers(200, 'The changed recipient.', mailRecipientSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: mailRecipientChange }) change: MailRecipientChange,
  ) {
    return presentMailRecipient(await this.recipients.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation('mailRecipients.delete', 'Delete a mail recipient', 'Pending mails are not sent.')
  @Answers(204, 'The recipient and its deliveries are deleted.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.recipients.delete(caller, id, ifMatch);
  }
}
