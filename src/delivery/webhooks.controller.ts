import { Body, Controller, Delete, Get, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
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
import { Deliveries } from './deliveries.ts';
import {
  newWebhook,
  presentWebhook,
  repeatedWebhookSchema,
  secretRotation,
  webhookChange,
  webhookPageSchema,
  webhookSchema,
  webhookWithSecretSchema,
  webhookQuery,
  type NewWebhook,
  type SecretRotation,
  type WebhookChange,
} from './webhooks.schema.ts';
import { Webhooks } from './webhooks.ts';

/** Reading needs admin too, because a webhook's URL is often a secret. */
@Controller('v1/webhooks')
@Requires('admin')
export class WebhooksController {
  constructor(
    private readonly webhooks: Webhooks,
    private readonly deliveries: Deliveries,
  ) {}

  @Post()
  @Operation(
    'webhooks.create',
    'Add a webhook',
    'In the format `umpire`, it gets a signed `WebhookMessage` for each event. A receiver at a private address needs its range in the setting `UMPIRE_WEBHOOK_ALLOW`.',
  )
  @Answers(201, 'The webhook with its signing secret, which is shown only once.', webhookWithSecretSchema)
  @AnswersRepeat('name and customer', repeatedWebhookSchema)
  @LocatedIn('/v1/webhooks')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newWebhook }) body: NewWebhook,
    @Res({ passthrough: true }) response: Response,
  ) {
    const { webhook, secret } = await this.webhooks.create(caller, body);
    response.status(statusOf(webhook));
    return { ...presentWebhook(webhook), secret: secret?.reveal() ?? null };
  }

  @Get()
  @Operation('webhooks.list', 'List webhooks', 'A webhook without a customer gets the notices of all customers.')
  @Answers(200, 'The webhooks, newest first.', webhookPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: webhookQuery }) query: z.output<typeof webhookQuery>) {
    const page = mapPage(await this.webhooks.page(caller, query, pageRequest(query)), presentWebhook);
    return presentPage(await this.deliveries.withLastFailures(page));
  }

  @Get(':id')
  @Operation('webhooks.get', 'Get a webhook', 'If it was disabled automatically, `disabledBy` says why.')
  @Answers(200, 'The webhook, without its secret.', webhookSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return presentWebhook(await this.webhooks.get(caller, id));
  }

  @Patch(':id')
  @Operation('webhooks.update', 'Change a webhook', 'Set `state` to disable it, or to enable it again.')
  @Answers(200, 'The changed webhook.', webhookSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: webhookChange }) change: WebhookChange,
  ) {
    return presentWebhook(await this.webhooks.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation('webhooks.delete', 'Delete a webhook', 'Pending deliveries are not sent.')
  @Answers(204, 'The webhook and its deliveries are deleted.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.webhooks.delete(caller, id, ifMatch);
  }

  @Post(':id/rotate-secret')
  @Operation(
    'webhooks.rotateSecret',
    'Give a webhook a new secret',
    'For a while, requests are signed with both secrets.',
  )
  @Answers(200, 'The webhook with its new secret, which is shown only once.', webhookWithSecretSchema)
  async rotate(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: secretRotation }) { overlapHours }: SecretRotation,
  ) {
    const { webhook, secret } = await this.webhooks.rotateSecret(caller, id, overlapHours);
    return { ...presentWebhook(webhook), secret: secret.reveal() };
  }
}
