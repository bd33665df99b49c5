import { Controller, Get, Param, Post, Query, Res, Injectable } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import type { z } from 'zod';
import type { Caller } from '../kernel/caller.ts';
import { mapPage } from '../platform/database/page.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import {
  deliveryPageSchema,
  deliveryParams,
  deliveryQuery,
  deliverySchema,
  presentDelivery,
} from './deliveries.schema.ts';
import { Deliveries } from './deliveries.ts';
import type { Channel } from './delivery.entity.ts';

type DeliveryParams = z.output<typeof deliveryParams>;

/** Webhooks and mail recipients have the same routes for their deliveries. */
@Injectable()
abstract class DeliveriesOfTarget {
  constructor(private readonly deliveries: Deliveries) {}

  protected abstract readonly path: string;
  protected abstract readonly channel: Channel;

  @Post(':id/test')
  @Operation('test', 'Send a test notice', 'It goes the same way as a real one.')
  @Requires('admin')
  @Answers(202, 'The test delivery. Its log shows the outcome.', deliverySchema)
  async test(@TheCaller() caller: Caller, @Id() id: string, @Res({ passthrough: true }) response: Response) {
    const delivery = await this.deliveries.sendTest(caller, { channel: this.channel, id });
    response.setHeader('Location', `/${this.path}/${id}/deliveries/${delivery.id}`);
    return presentDelivery({ ...delivery, log: [] });
  }

  @Get(':id/deliveries')
  @Operation('deliveries', 'List deliveries', 'A failed delivery is retried for 24 hours.')
  @Requires('admin')
  @Answers(200, 'The deliveries, newest first; kept for 30 days.', deliveryPageSchema)
  async list(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Query({ schema: deliveryQuery }) query: z.output<typeof deliveryQuery>,
  ) {
    const page = await this.deliveries.page(caller, { channel: this.channel, id }, query, pageRequest(query));
    return presentPage(mapPage(page, presentDelivery));
  }

  @Get(':id/deliveries/:deliveryId')
  @Operation('delivery', 'Get a delivery', 'Includes each attempt with its answer.')
  @Requires('admin')
  @Answers(200, 'The delivery.', deliverySchema)
  async one(@TheCaller() caller: Caller, @Param({ schema: deliveryParams }) { id, deliveryId }: DeliveryParams) {
    return presentDelivery(await this.deliveries.get(caller, { channel: this.channel, id }, deliveryId));
  }

  @Post(':id/deliveries/:deliveryId/redeliver')
  @Operation('redeliver', 'Deliver a notice again', 'For a delivery that has ended, or waits for a retry.')
  @Requires('admin')
  @Answers(202, 'The delivery, which is pending again.', deliverySchema)
  async again(@TheCaller() caller: Caller, @Param({ schema: deliveryParams }) { id, deliveryId }: DeliveryParams) {
    return presentDelivery(await this.deliveries.redeliver(caller, { channel: this.channel, id }, deliveryId));
  }
}

@ApiTags('webhooks')
@Controller('v1/webhooks')
export class WebhookDeliveriesController extends DeliveriesOfTarget {
  protected readonly path = 'v1/webhooks';
  protected readonly channel = 'webhook';
}

@ApiTags('mailRecipients')
@Controller('v1/mail-recipients')
export class MailDeliveriesController extends DeliveriesOfTarget {
  protected readonly path = 'v1/mail-recipients';
  protected readonly channel = 'mail';
}
